package ledger

import (
	"slices"
	"strconv"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
)

// AppendText appends the report as text for people: one line a failover and an alignment, then the headings that are
// not empty, with one line a record.
func (r *LossReport) AppendText(dst []byte, names *id.Names) []byte {
	return r.AppendFate(append(dst, "partition "+names.Partition(r.Partition)...), names, spell.Age)
}

// AppendFate appends the part of the text that follows the partition's name. formatTime formats the time for which both clusters were
// writable.
func (r *LossReport) AppendFate(dst []byte, names *id.Names, formatTime func(id.Duration) string) []byte {
	switch {
	case r.Decided && r.Authority == NoCluster:
		dst = append(dst, ": no active cluster, the topic was deleted\n"...)
	case r.Decided:
		dst = append(dst, ": "+names.Cluster(r.Authority)+" is the active cluster\n"...)
	case r.StayedOn != NoCluster:
		dst = append(dst, ": left behind on "+names.Cluster(r.StayedOn)+", although the pattern of a stopped mirror covers it\n"...)
	case r.empty():
		return append(dst, ": no failover completed\n"...)
	case r.Authority == NoCluster:
		dst = append(dst, ": no failover completed\n"...)
	default:
		dst = append(dst, ": no failover completed, "+names.Cluster(r.Authority)+" was the original source\n"...)
	}
	for i := range r.Failovers {
		dst = r.Failovers[i].appendText(dst, names)
	}
	for i := range r.Alignments {
		dst = r.Alignments[i].appendText(dst, names)
	}
	if r.BothWritable > 0 {
		dst = append(dst, "  both clusters were writable for "+formatTime(r.BothWritable)+"\n"...)
	}
	for _, category := range book.Categories {
		records := r.printed(category.Category)
		if len(records) == 0 {
			continue
		}
		dst = append(dst, "  "+category.Heading+": "+strconv.Itoa(len(records))+" "+category.Meaning+"\n"...)
		for i := range records {
			dst = records[i].appendText(dst, names)
		}
	}
	dst = r.appendMissed(dst, names)
	if r.empty() {
		dst = append(dst, "  no records lost\n"...)
	} else {
		dst = r.appendTransactions(dst, names)
	}
	for _, g := range r.Groups {
		group := names.Node(g.Group) + " on " + names.Cluster(g.Cluster)
		counts := spell.Several(g.Again, "record", "records") + " read again, " + spell.Num(g.PassedOver) + " skipped"
		dst = append(dst, "  group "+group+": "+counts+"\n"...)
	}
	return dst
}

// appendMissed appends the records that a group has skipped and never received.
func (r *LossReport) appendMissed(dst []byte, names *id.Names) []byte {
	for i := range r.Missed {
		missed := &r.Missed[i]
		if i == 0 || r.Missed[i-1].Group != missed.Group {
			dst = append(dst, "  never received by "+missed.Reader(names)+":\n"...)
		}
		dst = missed.appendText(dst, names)
	}
	return dst
}

// Reader names the client that has skipped the record, as "group g" or "consumer r".
func (x *MissedRecord) Reader(names *id.Names) string {
	if x.NoGroup {
		return "consumer " + names.Node(x.Group)
	}
	return "group " + names.Node(x.Group)
}

// appendTransactions appends what became of transactions, and what stands twice.
func (r *LossReport) appendTransactions(dst []byte, names *id.Names) []byte {
	dst = r.appendTurned(dst, names)
	if n := len(r.Hanging); n > 0 {
		dst = append(dst, "  hanging: "+spell.Several(n, "transaction", "transactions")+" that no coordinator will end\n"...)
	}
	for _, x := range r.Hanging {
		dst = append(dst, "    "+names.Cluster(x.Cluster)+" "+names.Partition(r.Partition)+" producer "+spell.Num(x.ProducerID)+" epoch "+
			spell.Num(int64(x.Epoch))+" from offset "+spell.Num(x.First)+", open for "+spell.Age(x.Age)+"\n"...)
	}
	if n := len(r.Duplicates); n > 0 {
		dst = append(dst, "  duplicates: "+spell.Several(n, "record", "records")+" stored both before and after a reset marker\n"...)
	}
	for _, x := range r.Duplicates {
		dst = append(dst, "    "+names.Cluster(x.Cluster)+" "+spell.Record(x.Key, x.Value)+
			" at offsets "+spell.Num(x.First)+" and "+spell.Num(x.Second)+"\n"...)
	}
	return dst
}

// appendTurned appends the transactions that stops have turned round: those of the source, then those of the cluster's own.
func (r *LossReport) appendTurned(dst []byte, names *id.Names) []byte {
	own := slices.DeleteFunc(slices.Clone(r.Turned), func(x TurnedTransaction) bool { return x.Source != x.Destination })
	if n := len(r.Turned) - len(own); n > 0 {
		count := spell.Several(n, "transaction", "transactions")
		dst = append(dst, "  reversed: "+count+" committed at the source but aborted by the failover\n"...)
	}
	for _, x := range r.Turned {
		if x.Source != x.Destination {
			dst = append(dst, "    "+clusterName(x.Source, names)+" -> "+x.text(names)+"; at the source it is "+x.AtSource+"\n"...)
		}
	}
	if n := len(own); n > 0 {
		dst = append(dst, "  reversed: "+spell.Several(n, "transaction", "transactions")+
			" committed by this cluster's own coordinator but aborted by the failover\n"...)
	}
	for i := range own {
		dst = append(dst, "    "+own[i].text(names)+"\n"...)
	}
	return dst
}

// text is the transaction as it stands where the stop has aborted it.
func (x *TurnedTransaction) text(names *id.Names) string {
	return names.Cluster(x.Destination) + " producer " + spell.Num(x.ProducerID) + " epoch " + spell.Num(int64(x.Epoch)) + " from offset " +
		spell.Num(x.First) + ": " +
		spell.Several(x.Records, "record", "records") + ", aborted at offset " + spell.Num(x.Abort)
}

// printed returns the records that a verbose report lists under a category. No record is both copied again and not.
func (r *LossReport) printed(c book.Category) []LostRecord {
	if c != book.CopiedAgain {
		return r.Records(Category(c))
	}
	lacking := make(map[LostRecord]bool, len(r.NotCopiedAgain))
	for _, x := range r.NotCopiedAgain {
		lacking[x] = true
	}
	return slices.DeleteFunc(slices.Clone(r.Recopied), func(x LostRecord) bool { return lacking[x] })
}

func (r *LossReport) empty() bool {
	return len(r.Missing)+len(r.Missed)+len(r.Turned)+len(r.Hanging)+len(r.Duplicates) == 0 &&
		!slices.ContainsFunc(r.Categories(), func(c LossCategory) bool { return len(c.Records) > 0 })
}

func (f *Failover) appendText(dst []byte, names *id.Names) []byte {
	dst = append(dst, "  failover "...)
	dst = append(dst, clusterName(f.Source, names)+" -> "+names.Cluster(f.Destination)+" by mirror "+
		names.Mirror(f.Mirror)+": mirrored up to offset "...)
	dst = strconv.AppendInt(dst, f.Common, 10)
	if f.Common != f.Boundary {
		dst = strconv.AppendInt(append(dst, ", destination log end "...), f.Boundary, 10)
	}
	if f.SourceEnd < 0 {
		dst = append(dst, ", source log end unknown"...)
	} else {
		dst = strconv.AppendInt(append(dst, ", source log end "...), f.SourceEnd, 10)
	}
	dst = strconv.AppendInt(append(dst, ", LME "...), int64(f.PositionEpoch), 10)
	if f.SourceDeleted {
		dst = append(dst, ", the source had deleted the topic"...)
	}
	if f.ByDeletion {
		dst = append(dst, ", which made "+names.Cluster(f.Destination)+" the active cluster (source-deleted=stop)"...)
	}
	if f.Undone {
		dst = append(dst, ", undone"...)
	}
	return append(dst, '\n')
}

func (a *Alignment) appendText(dst []byte, names *id.Names) []byte {
	dst = append(dst, "  alignment "+names.Cluster(a.Cluster)+" <- "+clusterName(a.Source, names)+" by mirror "+
		names.Mirror(a.Mirror)+": "...)
	if !a.Found {
		return append(dst, "no LME, so the log is copied from scratch\n"...)
	}
	return append(dst, "LME "+spell.Num(int64(a.Epoch))+"\n"...)
}

func clusterName(c id.Cluster, names *id.Names) string {
	if c == NoCluster {
		return "?"
	}
	return names.Cluster(c)
}

func (x *LostRecord) appendText(dst []byte, names *id.Names) []byte {
	dst = append(dst, "    "+names.Cluster(x.Cluster)+" "...)
	dst = strconv.AppendInt(dst, x.Offset, 10)
	dst = strconv.AppendInt(append(dst, '@'), int64(x.Epoch), 10)
	dst = append(dst, " "+spell.Record(x.Key, x.Value)...)
	if x.Acknowledged {
		return append(dst, ", acknowledged\n"...)
	}
	return append(dst, '\n')
}
