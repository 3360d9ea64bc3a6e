package settings_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/api/settings"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/doc"
)

func TestChecklist(t *testing.T) {
	t.Parallel()
	for want, in := range map[string]settings.Installation{
		"":                  {Users: 1, Keys: []auth.Key{{Role: auth.Reader}}, Connections: []doc.Connection{{Kind: "webhook"}}},
		"company suppliers": {Companies: 1, Suppliers: doc.SupplierPage{Suppliers: []doc.SupplierSummary{{Learned: true}, {}}}},
		"company":           {Companies: 1, Suppliers: doc.SupplierPage{Suppliers: []doc.SupplierSummary{{Learned: true}}}},
		"model":             {Connections: []doc.Connection{{Kind: doc.KindModel}}},
		"inputs":            {Keys: []auth.Key{{Role: auth.Station}}},
		"inputs colleagues": {Connections: []doc.Connection{{Kind: "mailbox"}, {Kind: "ldap"}}},
		"colleagues backup": {Users: 2, Connections: []doc.Connection{{Kind: "backups"}}},
	} {
		in.Sections = all.Sections()
		var done []string
		for _, step := range in.Checklist() {
			if step.Done {
				done = append(done, step.Name)
			}
		}
		if got := strings.Join(done, " "); got != want {
			t.Errorf("done: %q, want %q", got, want)
		}
	}
}

func TestChecklist_AsksForMasterDataOnlyIfInvoicesAreExpected(t *testing.T) {
	t.Parallel()
	form, bill := doc.Summary{Type: "service_report"}, doc.Summary{Type: "bill", Payment: &doc.PaymentInstruction{}}
	for name, c := range map[string]struct {
		in        settings.Installation
		firstStep string
	}{
		"no document":          {settings.Installation{}, "company"},
		"a queued document":    {settings.Installation{Documents: []doc.Summary{{}}}, "company"},
		"only forms":           {settings.Installation{Documents: []doc.Summary{{}, form}}, "inputs"},
		"an invoice":           {settings.Installation{Documents: []doc.Summary{form, {Type: "invoice"}}}, "company"},
		"a user's own invoice": {settings.Installation{Documents: []doc.Summary{form, bill}}, "company"},
		"a company":            {settings.Installation{Documents: []doc.Summary{form}, Companies: 1}, "company"},
	} {
		if got := c.in.Checklist()[0].Name; got != c.firstStep {
			t.Errorf("%s: the first step is %q, want %q", name, got, c.firstStep)
		}
	}
}
