package lesson

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

// FreeArea allows the text to vary in the doc.TextArea with the given ID, in one layout.
type FreeArea struct {
	ID     string
	Layout induction.LayoutKey
}

// FreeAreasOf returns the IDs of the areas that are free in the layout of e.
func (m *Memory) FreeAreasOf(e *induction.Example) (ids []string) {
	for _, a := range m.free {
		if a.Layout.Matches(e) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// WithFreeAreas returns a view of m in which the text of the given areas may vary. Neither m nor the view may be
// changed afterwards.
func WithFreeAreas(m *Memory, areas []FreeArea) *Memory {
	if m == nil || len(areas) == 0 {
		return m
	}
	view := m.view()
	view.free = areas
	return view
}

// view returns a copy of m that shares its contents.
func (m *Memory) view() *Memory {
	return &Memory{
		Vendors: m.Vendors, Wording: m.Wording, Recent: m.Recent, Templates: m.Templates, Examples: m.Examples, Audits: m.Audits,
		Cuts: m.Cuts, confirmed: m.confirmed, free: m.free, shown: m.shown,
	}
}

// ReadByExamples reads the document id of type t by the examples that may take the place of a language model. m may
// be nil.
func (m *Memory) ReadByExamples(t doc.Type, id doc.ID, words doc.Reading) induction.Reading {
	if m == nil {
		m = &Memory{}
	}
	return induction.Read(m.Examples, t, id, words, m.FreeAreasOf)
}

// AllExamples returns the examples of both ReadByExamples and ReadByConfirmed, oldest first. m may be nil.
func (m *Memory) AllExamples() []*induction.Example {
	if m == nil {
		return nil
	}
	all := slices.Concat(m.confirmed, m.Examples)
	slices.SortFunc(all, func(a, b *induction.Example) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID)) })
	return slices.Compact(all)
}
