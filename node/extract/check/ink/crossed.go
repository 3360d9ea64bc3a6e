package ink

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

// doubtCrossedValues records a doubt on each value, part and cell in fs through whose words a PDF draws a line. It leaves out
// the same types and tables as doubtCrossedRows.
func doubtCrossedValues(t doc.Type, fs []doc.Field, pages []doc.Page) {
	isCrossed := func(w doc.Word) bool { return w.Struck && !isStruckInScan(w) }
	if !types.ReliesOnLayouts(t.Name) || !slices.ContainsFunc(pages, func(p doc.Page) bool { return slices.ContainsFunc(p.Words, isCrossed) }) {
		return
	}
	s := newScan(pages)
	var check func(f *doc.Field)
	check = func(f *doc.Field) {
		switch {
		case !isTranscribed(*f) || accept.IsReadFromImage(*f):
		case f.Type == doc.Table:
			if f.Model != induction.Reader {
				accept.ForCells(f, check)
				inherit(f, slices.Concat(f.Rows...))
			}
		case len(f.Parts) > 0:
			f.Parts = slices.Clone(f.Parts)
			for i := range f.Parts {
				check(&f.Parts[i])
				f.Parts[i] = accept.AsPart(f.Parts[i])
			}
			inherit(f, f.Parts)
		case f.Value != "" && slices.ContainsFunc(s.wordsOf(*f), isCrossed):
			accept.SetInkDoubt(f, accept.StruckOut, true)
		}
	}
	for i := range fs {
		check(&fs[i])
	}
}
