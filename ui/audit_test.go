package ui

import "testing"

func TestAuditDetailIsShownInWords(t *testing.T) {
	t.Parallel()
	words, err := loadMessages("en")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ action, detail, want string }{
		{"user.create", "reviewer", "Reviewer"},
		{"key.sees", "invoice", "invoice"},
		{"export.create", "invoices-0001.xlsx sha256:615b", "invoices-0001.xlsx"},
		{"keeping.set", "invoice=7d,erase", "Invoice: 7 days, then erased automatically"},
		{"keeping.set", "invoice=8 *=1,erase two", "Invoice: 8 years · All other types: 1 year, then erased automatically · Two-person erasure"},
		{"keeping.set", "none", "No retention periods"},
		{"type.put", "two_people_from=5000", "Amount for two-person approval: 5,000"},
		{"type.put", "two_people_from=120000 CZK, 5000 EUR; ", "Amount for two-person approval: 120,000 CZK · 5,000 EUR; Off"},
		{"type.put", "two_people_from=", "Amount for two-person approval: Off"},
		{"suppliers.settings", "review_first_invoice=true", "Review the first invoice of each supplier: On"},
		{"backup", "100%s", "100%s"},
	} {
		if got := words.auditDetail(AuditEvent{Action: c.action, Detail: c.detail}); got != c.want {
			t.Errorf("%s %q is shown as %q, want %q", c.action, c.detail, got, c.want)
		}
	}
}
