package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// guess is a value whose printed label only resembles the name of its field, or that may be cut or belong to another entry.
type guess struct{ field, value string }

// isGuess reports whether the first of ranked, the candidates of the field i of t, is a guess.
func (r *reader) isGuess(t doc.Type, i int, ranked []page.Scored) bool {
	spec, form, c := t.Fields[i], forms.Reader{Page: r.page}, ranked[0]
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
	return form.HasOpenExtent(i, c) || r.isLabelShared(spec, ranked)
}

// isLabelShared reports whether the label of the first of ranked also introduces another value, such as the telephone number
// of another party. A role, a trained model, a pattern or a further word in one of the labels decides between the values.
func (r *reader) isLabelShared(spec doc.FieldSpec, ranked []page.Scored) bool {
	c := ranked[0]
	if spec.Repeated || spec.Role() != doc.RoleNone || c.Method == page.ByScorer || c.Relation == page.NoLabel {
		return false
	}
	isLonger := r.hasLongerLabel(spec, c)
	if words, _ := r.wordsBeforeLabel(c); len(words) > 0 && !isLonger {
		return false
	}
	return slices.ContainsFunc(ranked[1:], func(o page.Scored) bool {
		isAlike := o.LabelForm == c.LabelForm && o.Relation == c.Relation && o.Edge == c.Edge && o.Between == 0 && o.Unfit == c.Unfit
		isVariant := o.Row == c.Row && o.At.Overlaps(c.At) || value.Equal(spec.Type, o.Value, c.Value)
		hasOtherLabel := !isLonger && r.hasLongerLabel(spec, o) || r.mayContinueLabel(o) && !r.mayContinueLabel(c)
		return isAlike && !isVariant && !hasOtherLabel && o.Score >= nearlyAsGood*c.Score
	})
}

// mayContinueLabel reports whether c may be the rest of a longer label, as "Code" is in "Customer Code".
func (r *reader) mayContinueLabel(c page.Scored) bool {
	isInCell := c.Relation == page.RightOf && c.At.From > r.cellOf(c.Candidate).From
	return isInCell && !strings.HasSuffix(r.page.Layout.Rows[c.Row].Tokens[c.At.From-1].Text, ":") && !value.HasDigit(c.Raw)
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
