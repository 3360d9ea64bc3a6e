package accessscope

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestTypeOf(t *testing.T) {
	t.Parallel()
	cut := func(documents ...doc.SplitDocument) *doc.Cut { return &doc.Cut{Documents: documents} }
	first, rest, all := doc.SplitDocument{Pages: []int{1}}, doc.SplitDocument{Pages: []int{2, 3, 4}}, doc.SplitDocument{Pages: []int{1, 2, 3, 4}}
	for name, c := range map[string]struct {
		proposed []string
		record   doc.Record
		want     string
	}{
		"other types":           {[]string{"referral", "generic", "referral"}, doc.Record{}, "invoice+generic+referral"},
		"its own type":          {[]string{"invoice"}, doc.Record{}, "invoice"},
		"not examined":          {[]string{""}, doc.Record{}, "invoice"},
		"rejected":              {[]string{"referral"}, doc.Record{State: doc.StateFailed}, "invoice+referral"},
		"only corrected":        {[]string{"referral"}, doc.Record{Review: &doc.Review{Type: "invoice", Unapproved: true}}, "invoice+referral"},
		"approved as a receipt": {[]string{"referral"}, doc.Record{Review: &doc.Review{Type: "receipt"}}, "invoice+referral"},
		"being split":           {[]string{"referral"}, doc.Record{Cut: cut(first, rest)}, "invoice+referral"},
		"approved":              {[]string{"referral"}, doc.Record{Review: &doc.Review{Type: "invoice"}}, "invoice"},
		"one document":          {[]string{"referral"}, doc.Record{Cut: cut(all)}, "invoice"},
	} {
		r := c.record
		r.Sender, r.Result = "key:k7", &doc.Result{Type: "invoice", Pages: 4, Split: &doc.Split{}}
		for i, typeName := range c.proposed {
			r.Result.Split.Proposed = append(r.Result.Split.Proposed, doc.Boundary{Page: i + 2, Type: typeName})
		}
		allows := func(s Scope) bool { return s.AllowsRecord(r, nil) }
		if got := TypeOf(r); got != c.want || allows(Scope{Types: []string{"invoice"}}) != (got == "invoice") {
			t.Errorf("%s: the access type is %s, want %s; or the scope invoice disagrees", name, got, c.want)
		}
		if !allows(Scope{Types: []string{"generic", "invoice", "referral"}}) || !allows(Scope{Sources: []string{"key:k7"}}) ||
			allows(Scope{Types: []string{"generic", "referral"}}) || allows(Nobody) {
			t.Errorf("%s: access needs all types, or the sender", name)
		}
	}
}
