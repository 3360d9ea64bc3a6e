package doctypes

import (
	"context"
	"net/url"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
)

// twoVersions is a type with one former version, and one document that has a technician.
type twoVersions struct {
	Types
	Updater
	stored, former doc.Type
}

func (v *twoVersions) Get(context.Context, string) (doc.Type, error) { return v.stored, nil }

func (v *twoVersions) Changes(context.Context, string) ([]doc.TypeChange, error) {
	return []doc.TypeChange{{Digest: v.former.Revision(), Type: v.former}}, nil
}

func (v *twoVersions) Revert(ctx context.Context, _, _, by string) error {
	return v.Replace(ctx, v.stored, v.former, by)
}

func (v *twoVersions) Replace(_ context.Context, _, t doc.Type, _ string) error {
	v.stored = t
	return nil
}

func (v *twoVersions) FindLosses(_ context.Context, draft doc.Type) ([]typechange.Loss, error) {
	r := doc.Record{Result: &doc.Result{Fields: []doc.Field{{Name: "technician", Value: "Ann Reed"}}}}
	return typechange.CountLosses(nil, typechange.Risks(v.stored, draft), r), nil
}

func TestRestoreAsksBeforeItLosesAnything(t *testing.T) {
	report := func(field, limit string) doc.Type {
		return doc.Type{Name: "report", TwoFrom: limit, Fields: []doc.FieldSpec{{Name: field, Type: doc.Text}}}
	}
	for name, c := range map[string]struct {
		stored            doc.Type
		decision          string
		confirms, isAsked bool
	}{
		"field without values": {stored: report("site", "")},
		"lost values":          {stored: report("technician", ""), isAsked: true},
		"undecided loss":       {stored: report("technician", ""), confirms: true, isAsked: true},
		"discarded":            {stored: report("technician", ""), confirms: true, decision: discardValues},
		"renamed":              {stored: report("technician", ""), confirms: true, decision: "engineer"},
		"two-person approval":  {stored: report("engineer", "0"), isAsked: true},
		"confirmed limits":     {stored: report("engineer", "0"), confirms: true},
	} {
		v := &twoVersions{stored: c.stored, former: report("engineer", "")}
		form := url.Values{"digest": {v.former.Version()}, "loss.technician": {c.decision}}
		if c.confirms {
			form.Set("version", c.stored.Version())
		}
		page := TypePage{Types: v, Updater: v}
		question, err := page.restoreVersion(t.Context(), "report", form, "user:anna")
		if err != nil || (question != nil) != c.isAsked || (v.stored.Version() == c.stored.Version()) != c.isAsked {
			t.Errorf("%s: question %+v, error %v, stored %+v", name, question, err, v.stored)
		}
		if aliases := v.stored.Fields[0].Aliases; slices.Contains(aliases, "technician") != (c.decision == "engineer") {
			t.Errorf("%s: aliases %v", name, aliases)
		}
	}
}
