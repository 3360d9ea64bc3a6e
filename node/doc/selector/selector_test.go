package selector

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

var known = Catalogue{
	Types: func(context.Context) ([]doc.Type, error) {
		return []doc.Type{{Name: "invoice", Fields: []doc.FieldSpec{{Name: "iban"}}}, {Name: "pay_slip", Fields: []doc.FieldSpec{{Name: "net_pay"}}}}, nil
	},
	Sources:      func() []string { return []string{"key:4k2m", "bucket:acme", "folder:/srv/in"} },
	HasDocuments: func(_ context.Context, source string) bool { return source == "key:removed" },
}

func TestChecksListTheValidValues(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	for i, c := range []struct {
		err  error
		want string
	}{
		{known.CheckType(ctx, "pay_slip"), ""},
		{known.CheckType(ctx, "payslip"), `there is no document type "payslip": use one of invoice, pay_slip`},
		{known.CheckField(ctx, "", "net_pay"), ""},
		{known.CheckField(ctx, "invoice", TypeField), ""},
		{known.CheckField(ctx, "invoice", "net_pay"), "use one of iban, type"},
		{known.CheckRuleSource("http"), ""},
		{known.CheckRuleSource("bucket:acme"), ""},
		{known.CheckRuleSource("key:4k2m/anna"), ""},
		{known.CheckRuleSource("folder:/srv"), ""},
		{known.CheckRuleSource("folder:/srv/in/done"), "folder:/srv/in,"},
		{known.CheckRuleSource("acme"), "bucket, bucket:acme, email"},
		{known.CheckRuleSource("bucket:acm"), "there is no source"},
		{known.CheckRuleSource("key:removed"), "there is no source"},
		{known.CheckScopeSource(ctx, "key:removed"), ""},
		{known.CheckScopeSource(ctx, "http"), "use one of bucket:acme, folder:/srv/in, key:4k2m"},
	} {
		if IsMissing(c.err) != (c.want != "") || c.err != nil && !strings.Contains(c.err.Error(), c.want) {
			t.Errorf("case %d: got %v, want %q", i, c.err, c.want)
		}
	}
}

func TestStoredEntryPreventsNoOtherChange(t *testing.T) {
	t.Parallel()
	stored := accessscope.Scope{Types: []string{"gone"}, Sources: []string{"bucket:gone"}}
	next := accessscope.Scope{Types: []string{"gone", "invoice"}, Sources: []string{"bucket:gone", "bucket:acme"}}
	if err := known.CheckScope(t.Context(), next, stored); err != nil {
		t.Error(err)
	}
	if err := known.CheckScope(t.Context(), next, accessscope.Scope{}); !IsMissing(err) {
		t.Errorf("a new scope: %v", err)
	}
	if got := known.FindMissing(t.Context(), next); !slices.Equal(got, []string{"gone", "bucket:gone"}) {
		t.Errorf("missing: %v", got)
	}
}
