package result

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/wording"
)

// Transaction is a transaction that a failover has broken. It is readable in part, or its commit was refused, or both.
type Transaction struct {
	Client   string  `json:"client"`
	Cluster  string  `json:"cluster"`            // on which it was written
	Readable []Piece `json:"readable,omitempty"` // the records that production serves
	Missing  []Piece `json:"missing"`            // the acknowledged records that it does not

	RefusedOn string `json:"refused_on,omitempty"` // the cluster on which its producer tried to commit it after the failover
	Error     string `json:"error,omitempty"`      // the result of that commit
}

// Piece is some records of one partition.
type Piece struct {
	Cluster   string  `json:"cluster"` // in production for the partition
	Partition string  `json:"partition"`
	Offsets   []int64 `json:"offsets"`
}

func brokenTransactions(names *id.Names, broken []ledger.BrokenTransaction) (list []Transaction) {
	for _, b := range broken {
		x := Transaction{Client: names.Node(b.Client), Cluster: names.Cluster(b.Cluster)}
		for _, p := range b.Readable {
			x.Readable = append(x.Readable, Piece{names.Cluster(p.Cluster), names.Partition(p.Partition), p.Offsets})
		}
		for _, p := range b.Missing {
			x.Missing = append(x.Missing, Piece{names.Cluster(p.Cluster), names.Partition(p.Partition), p.Offsets})
		}
		if b.Refused {
			x.RefusedOn, x.Error = names.Cluster(b.RefusedOn), b.Code.String()
		}
		list = append(list, x)
	}
	return list
}

// transactionNotes returns one note on the transactions that are readable in part, and one on the refused commits, if there are any.
func transactionNotes(all []Transaction) (notes []string) {
	if list := slices.DeleteFunc(slices.Clone(all), func(x Transaction) bool { return len(x.Readable) == 0 }); len(list) > 0 {
		notes = append(notes, partialNote(list))
	}
	if list := slices.DeleteFunc(slices.Clone(all), func(x Transaction) bool { return x.RefusedOn == "" }); len(list) > 0 {
		notes = append(notes, refusedNote(list))
	}
	return notes
}

func partialNote(list []Transaction) string {
	var readable []Piece
	for _, x := range list {
		readable = append(readable, x.Readable...)
	}
	return fmt.Sprintf("Readable in part on %s: %s of %s. A read_committed consumer gets %s, but not %s.",
		wording.Few(readable, clusterOfPiece), spell.Several(len(list), "transaction", "transactions"), wording.Few(list, clientOf),
		describePieces(readable), describeMissing(list))
}

func refusedNote(list []Transaction) string {
	return fmt.Sprintf("Acknowledged, but their commit was refused on %s: %s. The commit of %s returned %s. "+
		"They are gone unless the application writes them again, and `expect no-loss` does not count them.",
		wording.Few(list, func(x Transaction) string { return x.RefusedOn }), describeMissing(list),
		wording.Few(list, clientOf), wording.Few(list, func(x Transaction) string { return x.Error }))
}

func clientOf(x Transaction) string { return x.Client }

func clusterOfPiece(p Piece) string { return p.Cluster }

// describeMissing names the missing records by the cluster that wrote them, because production can have others at their offsets.
func describeMissing(list []Transaction) string {
	var missing, written []Piece
	for _, x := range list {
		for _, p := range x.Missing {
			missing, written = append(missing, p), append(written, Piece{x.Cluster, p.Partition, p.Offsets})
		}
	}
	return describePieces(written) + ", missing from " + wording.Few(missing, clusterOfPiece)
}

// describePieces counts the records of some pieces, and gives their offsets by partition.
func describePieces(pieces []Piece) string {
	total := 0
	var places []string
	for _, same := range lists.Group(pieces, func(a, b Piece) bool { return a.Cluster == b.Cluster && a.Partition == b.Partition }) {
		var offsets []int64
		for _, p := range same {
			offsets = append(offsets, p.Offsets...)
		}
		total += len(slices.Compact(slices.Sorted(slices.Values(offsets))))
		places = append(places, placeOfOffsets(same[0].Cluster, same[0].Partition, offsets))
	}
	return records(total) + " of " + wording.Few(places, strings.Clone)
}

func placeOfOffsets(cluster, partition string, offsets []int64) string {
	return fmt.Sprintf("%s/%s (%s)", cluster, partition, narrate.Offsets(offsets))
}
