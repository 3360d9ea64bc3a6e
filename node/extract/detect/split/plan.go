package split

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
)

// Proposal gives the boundaries that a person may want to split at; nil for none.
func (p Plan) Proposal() *doc.Split {
	if len(p.Proposed) == 0 {
		return nil
	}
	return &doc.Split{Documents: []doc.SplitDocument{}, Sheets: []int{}, Proposed: p.Proposed}
}

// Warnings says in a person's words where a file may be several documents.
func (p Plan) Warnings() []doc.Warning {
	var out []doc.Warning
	for _, b := range p.Proposed {
		out = append(out, doc.NewWarning(doc.WarnPossibleSplit, b.Page, 100*b.Confidence))
	}
	return out
}

// ProposeAll returns a plan that proposes each boundary of p, including those at which it splits the file.
func (p Plan) ProposeAll() Plan {
	out := p
	out.Proposed = slices.Clone(p.Proposed)
	for i, d := range p.Documents {
		if i > 0 {
			out.Proposed = append(out.Proposed, doc.Boundary{Page: d.Pages[0], Confidence: d.Confidence})
		}
	}
	out.sortProposals()
	return out
}

// AsOneDocument returns the plan for a file of so many pages that must not be split again. It proposes each boundary of p.
func (p Plan) AsOneDocument(pages int) Plan {
	if len(p.Documents) == 0 {
		return Plan{}
	}
	out, all := p.ProposeAll(), Document{Confidence: 1}
	for n := 1; n <= pages; n++ {
		all.Pages = append(all.Pages, n)
	}
	out.Documents, out.Sheets = []Document{all}, nil
	return out
}

// OnlyAtSheets returns the plan that splits the file only where p does so at a separator sheet. It proposes the other
// boundaries of p.
func (p Plan) OnlyAtSheets() Plan {
	out := p
	out.Documents, out.Proposed = nil, slices.Clone(p.Proposed)
	for i, d := range p.Documents {
		if i == 0 || slices.Contains(p.Sheets, d.Pages[0]-1) {
			out.Documents = append(out.Documents, d)
			continue
		}
		last := &out.Documents[len(out.Documents)-1]
		last.Pages = slices.Concat(last.Pages, d.Pages)
		out.Proposed = append(out.Proposed, doc.Boundary{Page: d.Pages[0], Confidence: d.Confidence})
	}
	out.sortProposals()
	return out
}

// Keeping returns the plan that divides the file as earlier did, so that its documents keep their IDs. It proposes the
// boundaries of p that lie within those documents.
func (p Plan) Keeping(earlier doc.Split) Plan {
	out := Plan{Sheets: earlier.Sheets}
	for _, d := range earlier.Documents {
		out.Documents = append(out.Documents, Document{Pages: d.Pages, Type: d.Type, Confidence: d.Confidence})
	}
	for _, b := range p.ProposeAll().Proposed {
		isInside := func(d Document) bool { return slices.Index(d.Pages, b.Page) > 0 }
		if !slices.Contains(p.Sheets, b.Page-1) && slices.ContainsFunc(out.Documents, isInside) {
			out.Proposed = append(out.Proposed, b)
		}
	}
	return out
}

// sortProposals orders the proposed boundaries by page, and removes repetitions.
func (p *Plan) sortProposals() {
	slices.SortStableFunc(p.Proposed, func(a, b doc.Boundary) int { return a.Page - b.Page })
	p.Proposed = slices.CompactFunc(p.Proposed, func(a, b doc.Boundary) bool { return a.Page == b.Page })
}

// Proposes reports whether p proposes a boundary before the page with the given number.
func (p Plan) Proposes(page int) bool {
	return slices.ContainsFunc(p.Proposed, func(b doc.Boundary) bool { return b.Page == page })
}

// Describe returns the documents of a batch as a result lists them. A document keeps the type that its separator sheet
// asks for only if all has such a type, and otherwise raises a warning.
func (p Plan) Describe(all []doc.Type) (out *doc.Split, warnings []doc.Warning) {
	out = &doc.Split{Sheets: append([]int{}, p.Sheets...), Proposed: p.Proposed}
	for _, d := range p.Documents {
		if _, ok := lookup.Type(all, d.Type); d.Type != "" && !ok {
			warnings = append(warnings, doc.NewWarning(doc.WarnSeparatorTypeUnknown, d.Pages[0], d.Type))
			d.Type = ""
		}
		out.Documents = append(out.Documents, doc.SplitDocument{Pages: d.Pages, Type: d.Type, Confidence: d.Confidence})
	}
	return out, warnings
}
