package failure

import (
	"strings"

	"mirrorsim/scenarios/format"
)

// Words splits a statement of the scenario language into its keywords and operands.
func Words(statement string) []string {
	return strings.FieldsFunc(statement, func(c rune) bool { return strings.ContainsRune(" =<>!,", c) })
}

// PartitionsIn returns the partitions and whole topics among the operands of a statement, without their brokers.
func PartitionsIn(statement string) (list []format.TP) {
	for _, word := range Words(statement) {
		word, _, _ = strings.Cut(word, "@")
		if cluster, all := strings.CutSuffix(word, "/"+format.AllTopics); all {
			list = append(list, format.TP{Cluster: cluster, Topic: format.AllTopics, Partition: format.AllPartitions})
		} else if topic, whole := strings.CutSuffix(word, "-*"); whole {
			if tp, ok := format.ParseTP(topic + "-0"); ok {
				list = append(list, format.TP{Cluster: tp.Cluster, Topic: tp.Topic, Partition: format.AllPartitions})
			}
		} else if tp, ok := format.ParseTP(word); ok {
			list = append(list, tp)
		}
	}
	return list
}
