// Package drive runs scripts on real brokers, and judges the brokers with the outside view and the audit.
//
//	for _, batch := range drive.Batches(runs) {
//		err := batch.Run(ctx, kafka, dir, progress)
//	}
package drive
