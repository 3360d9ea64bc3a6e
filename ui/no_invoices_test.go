package ui

import (
	"strings"
	"testing"
)

func TestPagesWithoutInvoices(t *testing.T) {
	t.Parallel()
	frame := Frame{User: "anna", May: May{Read: true, Status: true, Review: true}}
	table := DocumentTable{Rows: []Row{{ID: "a", Name: "01.pdf", State: "review", Type: "Other document"}}}
	for _, c := range []struct {
		page string
		view any
		want string
	}{
		{PageOverview, Overview{Frame: frame, Total: 3, Latest: table, Dashboard: &Dashboard{Succeeded: 3, Unrecognised: 2}}, "1 of 3 ·"},
		{PageQueue, Queue{Frame: frame, Waiting: 1, Table: table}, `data-live="suppliers" hidden`},
		{PageQueue, Queue{Frame: frame, Options: InboxOptions{Suppliers: []Option{{Value: "Apex"}}}}, `data-live="suppliers" >`},
		{PageReports, Reports{Frame: frame, All: ReportLine{Read: 3}}, "Reviewed"},
	} {
		page := renderExample(t, c.page, c.view)
		if !strings.Contains(page, c.want) {
			t.Errorf("page %s lacks %q", c.page, c.want)
		}
		for _, text := range []string{"col-due", "col-amount", "Spend", "Amounts due", "most corrections"} {
			if strings.Contains(page, text) {
				t.Errorf("page %s has %q", c.page, text)
			}
		}
	}
}
