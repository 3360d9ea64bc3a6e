package fill

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/citation"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file finds the values that a built-in type leaves out: those that are neither printed nor supported by a passage
// or an image. That covers placeholders such as "Not specified" in any language.

// isInvented reports whether answer a for field s is left out. cited is the passage that the model cites, or "".
func (m *merger) isInvented(s doc.FieldSpec, a answer, cited string) bool {
	switch {
	case m.isCustom || m.sawImages() || a.support == printedSame:
		return false
	case s.Type == doc.Currency && m.document.Type.RequiresPresent(s):
		return false // the request asks to infer the currency, whose decimals may put the amounts in doubt
	case a.support == notOnPage:
		return true
	case s.Type == doc.Money || m.document.Type.RequiresVerified(s.Name):
		return false // the passage may change what to pay, so a reviewer must see it
	case s.Type == doc.Date || pages.IsNumeric(s.Type):
		passage, isPrinted := m.pages.Value(doc.FieldSpec{Type: doc.Text}, pages.Citation{Text: cited})
		return cited != "" && !m.statesValue(s, a.Value, a.Raw) && (!isPrinted || !slices.Contains([]citation.Bearing{citation.Supports, citation.IsUnrelated}, m.weighPassage(s, a.Value, passage.Raw)))
	}
	isCopied := s.Type != doc.Currency && s.Type != doc.Country && s.Type != doc.Duration && !hasOptions(s)
	isMissing := func(word string) bool { return !strings.Contains(value.Squash(a.Raw), value.Squash(word)) }
	return isCopied && a.support == inPassage && slices.ContainsFunc(strings.Fields(a.Value), isMissing)
}

// dropInventedCells removes the cells that are printed nowhere from the model's tables. Such a table takes over their
// failed check, so that the removal cannot make it pass. A table without any other cell is removed.
func (m *merger) dropInventedCells() {
	if m.isCustom || m.sawImages() {
		return
	}
	for i := len(m.out.Fields) - 1; i >= 0; i-- {
		table := &m.out.Fields[i]
		if !isFromModel(*table) || table.Model != m.model || len(table.Rows) == 0 {
			continue
		}
		var rows [][]doc.Field
		for _, row := range table.Rows {
			kept := slices.DeleteFunc(slices.Clone(row), m.isInventedCell)
			if len(kept) < len(row) {
				accept.Check(table, accept.FoundOnPage, false)
			}
			if len(kept) > 0 {
				rows = append(rows, kept)
			}
		}
		if table.Rows = rows; rows == nil {
			m.out.Fields = slices.Delete(m.out.Fields, i, i+1)
		}
	}
}

func (m *merger) isInventedCell(cell doc.Field) bool {
	if !slices.Contains(cell.FailedChecks, accept.FoundOnPage) {
		return false
	}
	if pages.IsNumeric(cell.Type) {
		cell.Value = m.inNotation(cell.Value)
	}
	_, isPrinted := m.pages.Next(cell.Type, cell.Value, 0)
	return !isPrinted
}
