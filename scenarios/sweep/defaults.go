package sweep

import (
	"fmt"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

// resolve validates the options and fills in the default design.
func (o *SweepOptions) resolve() (err error) {
	if o.Count < 1 {
		return fmt.Errorf("sweep: Count is %d, want at least 1", o.Count)
	}
	if int(o.Level) >= len(faults.Levels()) {
		return fmt.Errorf("sweep: unknown fault level %d", o.Level)
	}
	o.Designs = slices.Clone(o.Designs)
	if len(o.Designs) == 0 {
		o.Designs = []*runner.Design{nil}
	}
	for i, d := range o.Designs {
		if o.Designs[i], err = d.Resolve(nil); err != nil {
			return err
		}
	}
	return nil
}

// resolve validates the options and fills in the defaults of each column's design.
func (o *CompareDesignsOptions) resolve() (err error) {
	if o.Count < 1 || len(o.Columns) == 0 {
		return fmt.Errorf("compare: %d seeds and %d columns, want at least 1 of each", o.Count, len(o.Columns))
	}
	o.Columns = slices.Clone(o.Columns)
	for i, c := range o.Columns {
		if o.Columns[i].Design, err = c.Design.Resolve(nil); err != nil {
			return err
		}
	}
	return nil
}
