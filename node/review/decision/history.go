package decision

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// safeguardsOf returns a copy of the history that approval controls keep on r: its largest amount, former types
// and acknowledged findings.
func safeguardsOf(r doc.Record) doc.Safeguards {
	if r.Safeguards == nil {
		return doc.Safeguards{}
	}
	s := *r.Safeguards
	s.FormerTypes, s.Acknowledged = slices.Clone(s.FormerTypes), slices.Clone(s.Acknowledged)
	s.FormerCurrencies, s.Overruled = slices.Clone(s.FormerCurrencies), slices.Clone(s.Overruled)
	return s
}

// setSafeguards stores the approval control history s on r, or nil if s is empty.
func setSafeguards(r *doc.Record, s doc.Safeguards) {
	r.Safeguards = &s
	entries := len(s.FormerCurrencies) + len(s.FormerTypes) + len(s.Acknowledged) + len(s.Overruled)
	if s.LargestAmount == "" && entries == 0 && !s.Withdrawn {
		r.Safeguards = nil
	}
}

// recordSafeguards keeps the facts that stop a reviewer from bypassing approval rules by editing a document. It
// copies them from the previous revision, prev, to next.Safeguards. If the total was lowered, it keeps the larger
// total. If the document type changed, it keeps the former type and the findings raised under that type. If
// the currency changed, it keeps the former currency.
func (d *Decider) recordSafeguards(ctx context.Context, prev doc.Record, next *doc.Record) error {
	s := safeguardsOf(*next)
	s.LargestAmount = larger(s.LargestAmount, largestTotal(prev))
	if current := largestTotal(*next); larger(current, s.LargestAmount) == current {
		s.LargestAmount = ""
	}
	if former := prev.Result.Facts().Currency; former != "" && !slices.Contains(s.FormerCurrencies, former) {
		s.FormerCurrencies = append(s.FormerCurrencies, former)
	}
	currency := next.Result.Facts().Currency
	if s.FormerCurrencies = slices.DeleteFunc(s.FormerCurrencies, func(c string) bool { return c == currency }); len(s.FormerCurrencies) == 0 {
		s.FormerCurrencies = nil
	}
	if prev.Result != nil && prev.Result.Type != next.Result.Type && !lifecycle.IsContainer(prev) {
		anomalies, err := d.openAnomalies(ctx, prev)
		if err != nil {
			return err
		}
		findings := slices.DeleteFunc(slices.Concat(d.findings(prev), anomalies), func(f doc.ReviewReason) bool {
			return f.Code.Hold().IsClearedBy(doc.ClearedByTypeChange)
		})
		s.FormerTypes = append(withoutType(s.FormerTypes, prev.Result.Type), doc.FormerType{Type: prev.Result.Type, Findings: findings})
	}
	inherited, err := d.typesBeforeSplit(ctx, prev, *next)
	if err != nil {
		return err
	}
	for _, name := range inherited {
		if !slices.ContainsFunc(s.FormerTypes, func(f doc.FormerType) bool { return f.Type == name }) {
			s.FormerTypes = append(s.FormerTypes, doc.FormerType{Type: name})
		}
	}
	s.FormerTypes = withoutType(s.FormerTypes, next.Result.Type)
	setSafeguards(next, s)
	return nil
}

func withoutType(all []doc.FormerType, name string) []doc.FormerType {
	return slices.DeleteFunc(all, func(f doc.FormerType) bool { return f.Type == name })
}

// typesBeforeSplit returns the document types that applied to a document's pages before a reviewer split or joined
// the file. prev and next are the document's previous and new revisions. A reviewer can choose a type for each new
// part, so a split can change the type of pages under a new document ID.
func (d *Decider) typesBeforeSplit(ctx context.Context, prev, next doc.Record) ([]string, error) {
	file := prev
	if prev.Result == nil && next.Parent != "" && next.Type != "" {
		var err error
		if file, err = d.Records.Get(ctx, next.Parent); doc.CodeOf(err) == doc.NotFound {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
	} else if prev.State != doc.StateReading {
		return nil, nil
	}
	if file.Cut == nil {
		return nil, nil
	}
	types := typesOf(file)
	for _, id := range slices.Concat(file.Children, pageedit.Sources(file.ID, file.Cut)) {
		part, err := d.Records.Get(ctx, id)
		if doc.CodeOf(err) == doc.NotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		types = append(types, typesOf(part)...)
	}
	return types, nil
}

// typesOf returns the current type of r, unless r is a container, and its former types.
func typesOf(r doc.Record) []string {
	var types []string
	if r.Result != nil && !lifecycle.IsContainer(r) {
		types = append(types, r.Result.Type)
	}
	for _, f := range safeguardsOf(r).FormerTypes {
		types = append(types, f.Type)
	}
	return types
}
