package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// guess is a value whose printed label only resembles the name of its field, or that may be cut or belong to another entry.
type guess struct{ field, value string }

// isGuess reports whether c, the chosen candidate of the field i of t, is a guess.
func (r *reader) isGuess(t doc.Type, i int, c page.Scored) bool {
	spec, form := t.Fields[i], forms.Reader{Page: r.page}
	switch {
	case c.Recalled:
		return false
	case r.lesson.Guessed.HasLabel(spec.Name, c.LabelForm):
		return true
	case len(t.Schema) == 0:
		return false
	}
	if !spec.Repeated && r.hasLongerLabel(spec, c) {
		if _, isBlank := form.BlankEntryDistance(c); isBlank {
			return true
		}
	}
	return form.HasOpenExtent(i, c)
}

// recordGuesses marks, in place, the values and cells in fs that rest on a guessed label alone. Only a type that was
// imported from a schema delivers that status.
func (r *reader) recordGuesses(t doc.Type, fs []doc.Field) {
	if len(t.Schema) == 0 {
		return
	}
	for i := range fs {
		f := &fs[i]
		_, isMappedByHeadings := r.omissions[f.Name]
		switch {
		case isMappedByHeadings: // its cells are marked already
		case r.isExampleGuess(*f) && !accept.Has(*f, accept.LayoutConfirmed):
			accept.Record(f, accept.GuessedLabel)
			accept.ForCells(f, func(cell *doc.Field) { accept.Record(cell, accept.GuessedLabel) })
		case f.Method == ByTemplate || slices.Contains(f.Checks, lesson.FromTemplate) || accept.Has(*f, accept.LayoutConfirmed):
		case f.Type == doc.Table:
			accept.ForCells(f, func(cell *doc.Field) {
				if r.lesson.Guessed.HasColumn(f.Name, cell.Name) {
					accept.Record(cell, accept.GuessedLabel)
				}
			})
		case slices.Contains(r.guesses, guess{f.Name, f.Value}):
			accept.Record(f, accept.GuessedLabel)
		}
	}
}
