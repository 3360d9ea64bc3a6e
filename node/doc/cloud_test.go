package doc_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCloudPolicy_StrictestRuleDecides(t *testing.T) {
	t.Parallel()
	p := doc.EgressPolicy{Rules: []doc.EgressRule{
		{Type: "invoice", Allow: doc.CloudCrop},
		{Type: "invoice", Source: "mail", Allow: doc.CloudText},
		{Field: "iban", Allow: doc.CloudNever},
	}}
	for _, c := range []struct {
		docType, field, source string
		want                   doc.DisclosureLevel
	}{
		{"invoice", "total_gross", "http", doc.CloudCrop},
		{"invoice", "total_gross", "mail", doc.CloudText},
		{"invoice", "iban", "http", doc.CloudNever},
		{"receipt", "total_gross", "http", doc.CloudNever}, // no rule matches
	} {
		if got := p.MaxDisclosure(c.docType, c.field, c.source); got != c.want {
			t.Errorf("%s of %s by %s: %s, want %s", c.field, c.docType, c.source, got, c.want)
		}
	}
	if (doc.EgressPolicy{}).MaxDisclosure("invoice", "total_gross", "http") != doc.CloudNever {
		t.Error("without a rule something may leave")
	}
	bad := doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: "all"}, {Allow: doc.CloudPage}}}
	if got := bad.MaxDisclosure("invoice", "date", "http"); got.Within(doc.CloudPage) && got != doc.CloudNever {
		t.Errorf("an unknown form lets %s leave", got)
	}
}
