package suitetest_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
)

// The calm F1 run breaks nothing, and every property has occasions in it but those of transactions, of groups and of mirror-wide
// work, of which it has none.
func TestF1Holds(t *testing.T) {
	s := Judge(t, F1().Events)
	for _, v := range s.Verdicts() {
		switch v.Property {
		case property.NoOpenTransaction.String(), property.TransactionIsolation.String(),
			property.GroupOffset.String(), property.MetadataSync.String(),
			property.FailoverAvailable.String(), property.SafeDiscovery.String(), property.PromotedConfigs.String(),
			property.ClientRecords.String(), property.ClientTransactions.String(), property.ClientMetadata.String(),
			property.MirrorComplete.String(), property.ExactlyOnce.String(),
			property.KIPStep.String():
			continue
		}
		if v.Status != property.Holds || v.Occasions == 0 {
			t.Errorf("%s: %v, %d occasions", v.Property, v.Status, v.Occasions)
			for _, x := range v.Violations {
				t.Log(x.Sentence)
			}
		}
	}
	if quiet, why := liveness.Quiet(s.Ledger()); !quiet {
		t.Errorf("the run has ended, but %s", why)
	}
}

func TestUnknownProperty(t *testing.T) {
	_, err := NewSuite(TwoClusters, "durability", "epoch-odour")
	if err == nil {
		t.Fatal("an unknown property was accepted")
	}
	for _, p := range property.Properties() {
		if !strings.Contains(err.Error(), p.ID) {
			t.Errorf("%q does not list %s", err, p.ID)
		}
	}
}
