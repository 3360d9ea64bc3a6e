package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// preferExactLabel puts the candidate beside "Rent" before a best candidate beside "Previous rent", unless the title of
// the type or the description of spec has the additional word. Totals are exempt, because any sum may be called "Total".
// If a blank "Rent:" stands nearby, it removes the candidates beside the longer label.
func (r *reader) preferExactLabel(spec doc.FieldSpec, list []page.Scored) []page.Scored {
	if len(list) == 0 || !r.hasLongerLabel(spec, list[0]) {
		return list
	}
	best := list[0]
	for k, c := range list {
		if c.LabelForm != best.LabelForm || !c.Edge || c.Page != best.Page || c.Score < nearlyAsGood*best.Score {
			continue
		}
		if words, found := r.wordsBeforeLabel(c); found && len(words) == 0 {
			return inFront(list, k)
		}
	}
	if rows, ok := (forms.Reader{Page: r.page}).BlankEntryDistance(best); ok && rows <= maxBlankEntryRows {
		return slices.DeleteFunc(slices.Clone(list), func(c page.Scored) bool { return r.hasLongerLabel(spec, c) })
	}
	return list
}

// maxBlankEntryRows is the distance up to which a blank entry excludes the value of a longer label. Further away, as in a
// signature block, it only makes that value a guess.
const maxBlankEntryRows = 3

// hasLongerLabel reports whether the label of c has an additional word that spec does not ask for.
func (r *reader) hasLongerLabel(spec doc.FieldSpec, c page.Scored) bool {
	if c.Recalled || locale.Has("sums", strings.ReplaceAll(spec.Name, "_", " ")) {
		return false
	}
	words, _ := r.wordsBeforeLabel(c)
	return len(words) > 0 && !strings.Contains(value.Squash(r.page.Type.Title+spec.Name+spec.Description), words[len(words)-1].Squash)
}

// wordsBeforeLabel returns the words that precede the label of c in its cell, and false if c is not beside a label.
func (r *reader) wordsBeforeLabel(c page.Scored) (words []layout.Token, found bool) {
	if c.Relation != page.RightOf {
		return nil, false
	}
	row, from := r.page.Layout.Rows[c.Row], -1
	for _, m := range r.page.LabelsOnRow(row) {
		if m.Form == c.LabelForm && m.At.To <= c.At.From {
			from = max(from, m.At.From)
		}
	}
	if from < 0 {
		return nil, false
	}
	words = slices.Clone(row.Tokens[row.CellOf(from).From:from])
	return slices.DeleteFunc(words, func(t layout.Token) bool { return !value.HasLetters(t.Text, 2) }), true
}
