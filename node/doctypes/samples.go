package doctypes

import (
	"cmp"
	"context"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// maxSamples is the number of documents for which a dry run shows all extracted values.
const maxSamples = 5

// extractSamples previews an unsaved document type, draft, by extracting its fields from up to maxSamples
// documents. The documents in examples are used first. A document in candidates is used only if at least half of
// the fields are found on it. That threshold is needed because no documents are assigned to a new type yet.
func (t DryRunner) extractSamples(ctx context.Context, draft doc.Type, examples []doc.ID, candidates []doc.Summary) []doc.DryRunDocument {
	var out []doc.DryRunDocument
	seen := map[doc.ID]bool{}
	add := func(id doc.ID, minFound int) {
		if seen[id] || len(out) == maxSamples || ctx.Err() != nil {
			return
		}
		seen[id] = true
		r, err := t.Documents.Get(ctx, id)
		if err != nil || r.Result == nil || lifecycle.IsContainer(r) {
			return
		}
		res, err := t.Reader.ExtractWithType(ctx, r, draft)
		if err != nil {
			return
		}
		d := doc.DryRunDocument{ID: id, Name: r.Name, Verdict: doc.SameAsBefore}
		found := 0
		for _, spec := range draft.Fields {
			f := doc.DryRunField{Name: spec.Name, Now: displayValue(res, spec), Verdict: doc.SameAsBefore}
			switch {
			case f.Now == "" && spec.Required:
				f.Verdict = doc.Worse
			case isAccepted(res, spec.Name):
				f.Verdict = doc.Better
			}
			if f.Now != "" {
				found++
			}
			d.Fields = append(d.Fields, f)
		}
		if found >= minFound {
			out = append(out, d)
		}
	}
	for _, id := range examples {
		add(id, 0)
	}
	for _, row := range candidates {
		add(row.ID, (len(draft.Fields)+1)/2)
	}
	return out
}

// displayValue formats a field's values for display, one per line, with unit or currency. A table is shown as one
// line per row.
func displayValue(r doc.Result, spec doc.FieldSpec) string {
	var out []string
	for _, f := range r.Fields {
		if f.Name != spec.Name {
			continue
		}
		for _, row := range f.Rows {
			cells := make([]string, len(row))
			for i, c := range row {
				cells[i] = withUnit(c)
			}
			out = append(out, strings.Join(cells, " · "))
		}
		if f.Type != doc.Table {
			out = append(out, withUnit(f))
		}
	}
	return strings.Join(out, "\n")
}

// withUnit returns a field's value followed by its unit or currency, if any.
func withUnit(f doc.Field) string {
	return strings.TrimSpace(f.Value + " " + cmp.Or(f.Unit, f.Currency))
}
