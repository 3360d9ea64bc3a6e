package egress

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// checkedSettings returns the stored settings of a node that has the type invoice and the buckets acme and bolt.
func checkedSettings(stored string) Settings {
	state := settingtest.New()
	state.Seed(stateKind, keySettings, []byte(stored))
	return Settings{state, selector.Catalogue{
		Types:   func(context.Context) ([]doc.Type, error) { return []doc.Type{{Name: "invoice"}}, nil },
		Sources: func() []string { return []string{"bucket:acme", "bucket:bolt"} },
	}}
}

func TestPolicyOfSources(t *testing.T) {
	t.Parallel()
	const all = `{"allow":"page"},`
	acme, bolt, unknown := doc.DocumentSource{"archive", "bucket", "bucket:acme"}, doc.DocumentSource{"bucket", "bucket:bolt"}, doc.DocumentSource(nil)
	type from = []doc.DocumentSource
	for name, c := range map[string]struct {
		rules string
		from  from
		want  doc.DisclosureLevel
	}{
		"its bucket":                  {all + `{"source":"bucket:acme","allow":"never"}`, from{acme}, doc.CloudNever},
		"another bucket":              {all + `{"source":"bucket:acme","allow":"never"}`, from{bolt}, doc.CloudPage},
		"one of two sources":          {all + `{"source":"bucket:acme","allow":"masked"}`, from{bolt, acme}, doc.CloudMasked},
		"the channel of its file":     {`{"source":"bucket","allow":"page"}`, from{acme}, doc.CloudPage},
		"a permission for one of two": {`{"source":"bucket:bolt","allow":"page"}`, from{bolt, acme}, doc.CloudNever},
		"an unknown source":           {all + `{"source":"bucket:acme","allow":"never"}`, from{bolt, unknown}, doc.CloudNever},
		"a dead source":               {all + `{"source":"acme","allow":"never"}`, from{bolt}, doc.CloudNever},
		"a dead type":                 {all + `{"type":"payslip","allow":"masked"}`, from{bolt}, doc.CloudMasked},
		"a dead field":                {all + `{"field":"ibann","allow":"never"}`, from{bolt}, doc.CloudNever},
		"a dead permission":           {`{"type":"payslip","allow":"page"}`, from{bolt}, doc.CloudNever},
		"a dead permission, matching": {`{"source":"key:removed","allow":"page"}`, from{{"http", "key:removed"}}, doc.CloudNever},
	} {
		s, err := checkedSettings(`{"policy":{"rules":[` + c.rules + `]}}`).Get()
		if got := s.Policy.For("far").MaxDisclosure("invoice", "total", c.from...); err != nil || got != c.want {
			t.Errorf("%s: got %s, want %s: %v", name, got, c.want, err)
		}
	}
}

func TestDeadLimitAppliesToEverything(t *testing.T) {
	t.Parallel()
	s, err := checkedSettings(`{"caps":[{"per":"month","source":"bucket:gone"},{"per":"month","source":"bucket:acme"}]}`).Get()
	request := budget.Scope{Type: "invoice", Sources: []doc.DocumentSource{{"bucket", "bucket:bolt"}}}
	if err != nil || !request.IsUnder(s.Caps[0]) || request.IsUnder(s.Caps[1]) || budget.IsOverall(s.Caps[0]) {
		t.Errorf("limits %+v, error %v", s.Caps, err)
	}
}

func TestOnlyNewSelectorsAreRefused(t *testing.T) {
	t.Parallel()
	s := checkedSettings(`{"providers":[{"name":"far","kind":"compatible","url":"http://127.0.0.1:1/v1","model":"m"}],
		"policy":{"rules":[{"type":"payslip","allow":"never"}]},"caps":[{"per":"day","source":"acme"}]}`)
	change := func(edit func(*doc.LLMSettings)) (doc.LLMSettings, error) {
		return s.Change(t.Context(), 0, func(c *doc.LLMSettings) error { edit(c); return nil })
	}
	for name, edit := range map[string]func(*doc.LLMSettings){
		"policy":   func(c *doc.LLMSettings) { SetRule(c, doc.EgressRule{Source: "bucket:acm", Allow: doc.CloudNever}) },
		"limit":    func(c *doc.LLMSettings) { c.Caps = append(c.Caps, doc.SpendingLimit{Per: doc.CapDay, Type: "payslip"}) },
		"deferral": func(c *doc.LLMSettings) { c.Wait = []doc.DeferralRule{{Source: "mail", From: "20:00", Due: "07:00"}} },
		"route":    func(c *doc.LLMSettings) { c.Routes = []doc.ModelRoute{{Type: "payslip", Models: []string{"far"}}} },
	} {
		if _, err := change(edit); !selector.IsMissing(err) || !strings.Contains(err.Error(), "use one of") {
			t.Errorf("%s: %v", name, err)
		}
	}
	saved, err := change(func(c *doc.LLMSettings) { c.MaxPages = 3 })
	want := []string{`"policy payslip"`, `"limits day@acme"`}
	if warnings := s.deadRuleWarnings(saved); err != nil || !slices.EqualFunc(warnings, want, strings.Contains) {
		t.Fatalf("after another change: %q, %v", warnings, err)
	}
	saved, err = change(func(c *doc.LLMSettings) {
		SetRule(c, doc.EgressRule{Type: "payslip"})
		RemoveLimit(c, doc.SpendingLimit{Per: doc.CapDay, Source: "acme"})
	})
	if dead := s.DeadRules(t.Context(), saved); err != nil || len(dead) > 0 {
		t.Errorf("after the removal: %v, %v", dead, err)
	}
}
