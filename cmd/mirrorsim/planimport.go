package main

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/plan"
)

func planImportCommand(asJSON *bool) *cobra.Command {
	var o plan.ImportOptions
	c := &cobra.Command{
		Use:   "import --source DIR --mirror DIR",
		Short: "Write a plan from the saved output of Kafka's tools",
		Long: "import prints a plan for two clusters, and lists the facts that it could not learn on standard error.\n" +
			"Save this output for each cluster, the mirror first:\n\n" +
			"  kafka-topics.sh --describe                        > topics.txt\n" +
			"  kafka-get-offsets.sh --time earliest              > earliest.txt\n" +
			"  kafka-get-offsets.sh --time latest                > latest.txt\n" +
			"  kafka-consumer-groups.sh --describe --all-groups  > groups.txt   (optional)\n\n" +
			"Files are recognised by content; those with offsets need \"earliest\" or \"latest\" in their names.\n" +
			"A directory may also hold TOPIC-N/leader-epoch-checkpoint files, as a broker's log directory does.\n\n" +
			"Exit status: 0 a plan was written; 2 bad input; 3 internal error.",
		Example: "  mirrorsim plan import --source east --mirror west --state MIRRORING > mine.yaml",
		Args:    arguments(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			r, err := plan.Import(o)
			if err != nil {
				return err
			}
			if *asJSON {
				printJSON(c.OutOrStdout(), r)
				return nil
			}
			fmt.Fprintln(c.ErrOrStderr(), "Could not learn:")
			for _, fact := range r.Missing {
				fmt.Fprintln(c.ErrOrStderr(), "  -", fact)
			}
			_, err = io.WriteString(c.OutOrStdout(), r.Plan)
			return err
		},
	}
	c.Flags().StringArrayVar(&o.Source, "source", nil, "`PATH` of a directory or file from the source cluster; may be repeated")
	c.Flags().StringArrayVar(&o.Mirror, "mirror", nil, "`PATH` of a directory or file from the destination cluster; may be repeated")
	c.Flags().StringVar(&o.State, "state", "", "`STATE` of the mirror: MIRRORING, PAUSED, or STOPPED to plan a failback")
	return c
}
