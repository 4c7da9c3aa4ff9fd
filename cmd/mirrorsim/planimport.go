package main

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/plan"
)

func planImportCommand(asJSON *bool) *cobra.Command {
	var o plan.ImportOptions
	var sample string
	c := &cobra.Command{
		Use:   "import (--source-bootstrap HOST:PORT | --source DIR) (--mirror-bootstrap HOST:PORT | --mirror DIR)",
		Short: "Write a plan from running clusters, or from the saved output of Kafka's tools",
		Long: "import prints a plan for two clusters, and lists the facts that it could not learn on standard error.\n" +
			"With a bootstrap server it reads a cluster twice, to measure rates, and changes nothing on it.\n" +
			"Otherwise save this output for the cluster, the mirror first:\n\n" +
			"  kafka-topics.sh --describe                                  > topics.txt\n" +
			"  kafka-get-offsets.sh --time earliest                        > earliest.txt\n" +
			"  kafka-get-offsets.sh --time latest                          > latest.txt\n" +
			"  kafka-consumer-groups.sh --describe --all-groups --verbose  > groups.txt   (optional)\n" +
			"  kafka-streams-groups.sh --describe --all-groups --verbose   > streams-groups.txt   (optional)\n\n" +
			"In both cases, pass the output of kafka-cluster-mirrors.sh --describe to --mirror, or give --state.\n" +
			"If topics are also mirrored the other way, pass the source's to --source. The steps leave those alone.\n" +
			"Files are recognised by content; those with offsets need \"earliest\" or \"latest\" in their names.\n" +
			"A directory may also hold TOPIC-N/leader-epoch-checkpoint files, as a broker's log directory does.\n" +
			"The source is taken to be down only if every connection to it is refused, times out or has no route to the host.\n" +
			"docs/plan-import.md lists the supported security settings and the ACLs.\n\n" +
			"Exit status: 0 a plan was written; 2 bad input, a server that cannot be read, or a dead mirror; 3 internal error.",
		Example: "  mirrorsim plan import --source east --mirror west --state MIRRORING > mine.yaml",
		Args:    arguments(0, 0),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if o.Sample, err = time.ParseDuration(sample); err != nil || o.Sample < 0 {
				return wrongValue("sample", sample, "not a duration", "a time such as 90s, or 0s")
			}
			r, err := plan.ImportContext(c.Context(), o)
			if err != nil {
				return err
			}
			// Until here a signal ends the program at once, with nothing printed. Now it waits for the whole plan.
			return interruptible(c, func(_ context.Context, out, diag io.Writer) error {
				if !*asJSON {
					fmt.Fprintln(diag, "Could not learn:\n  -", strings.Join(r.Missing, "\n  - "))
				}
				printReport(out, *asJSON, r, r.Plan)
				return nil
			})
		},
	}
	c.Flags().StringArrayVar(&o.Source, "source", nil, "`PATH` of a directory or file from the source cluster; may be repeated")
	c.Flags().StringArrayVar(&o.Mirror, "mirror", nil, "`PATH` of a directory or file from the destination cluster; may be repeated")
	c.Flags().StringVar(&o.State, "state", "",
		"`STATE` of partitions without a saved one: MIRRORING, PAUSED, FAILED, or STOPPED to plan a failback")
	c.Flags().StringVar(&o.SourceBootstrap, "source-bootstrap", "", "`HOST:PORT` of a broker of the source cluster")
	c.Flags().StringVar(&o.MirrorBootstrap, "mirror-bootstrap", "", "`HOST:PORT` of a broker of the destination cluster")
	accumulate(c, "source-bootstrap", "mirror-bootstrap")
	c.Flags().StringVar(&o.SourceConfig, "source-config", "", "client properties `FILE` with the source's TLS and SASL settings")
	c.Flags().StringVar(&o.MirrorConfig, "mirror-config", "", "client properties `FILE` with the destination's TLS and SASL settings")
	c.Flags().StringVar(&sample, "sample", "15s", "`TIME` between two readings of a running cluster; 0s reads once and gives no rates")
	return c
}
