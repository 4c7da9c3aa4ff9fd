// Package symptom says what a violation is about, so that no program has to read its sentence. Sentences are for people, and may be
// reworded in any release.
//
//	for _, v := range verdict.Violations {
//		if v.Detail.Symptom == symptom.MissingRecord {
//			fmt.Println(v.Detail.Partition, v.Detail.Offset)
//		}
//	}
//
// The property says which promise is broken, and the [Symptom] says how. Several properties can share a symptom.
package symptom
