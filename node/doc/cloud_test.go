package doc_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDisclosureLevel_Within(t *testing.T) {
	t.Parallel()
	for limit, want := range map[doc.DisclosureLevel]string{
		doc.CloudNever:  "never ",
		doc.CloudText:   "never text ",
		doc.CloudMasked: "never text masked ",
		doc.CloudCrop:   "never text crop ",
		doc.CloudPage:   "never text masked crop page ",
		doc.CloudImage:  "never text masked crop page image ",
	} {
		got := ""
		for _, form := range doc.CloudForms {
			if form.Within(limit) {
				got += string(form) + " "
			}
		}
		if got != want {
			t.Errorf("%s allows %q, want %q", limit, got, want)
		}
	}
}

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
		if got := p.MaxDisclosure(c.docType, c.field, doc.DocumentSource{c.source}); got != c.want {
			t.Errorf("%s of %s by %s: %s, want %s", c.field, c.docType, c.source, got, c.want)
		}
	}
	if (doc.EgressPolicy{}).MaxDisclosure("invoice", "total_gross", doc.DocumentSource{"http"}) != doc.CloudNever {
		t.Error("without a rule something may leave")
	}
	bad := doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: "all"}, {Allow: doc.CloudPage}}}
	if got := bad.MaxDisclosure("invoice", "date", doc.DocumentSource{"http"}); got.Within(doc.CloudPage) && got != doc.CloudNever {
		t.Errorf("an unknown form lets %s leave", got)
	}
}
