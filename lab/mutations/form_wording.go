package mutations

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// This file holds the edits of a form that leave all values in their places, and change what they mean.

func replaceFormTitle(m *formMutation) bool {
	cells := slices.DeleteFunc(m.pages.find(anyCell), func(c match) bool { return c.text != m.docType.Title })
	if len(cells) == 0 {
		return false
	}
	title := m.phrase("form-title")
	if m.random.IntN(3) == 0 {
		title = m.phrase("form-notice")
	}
	m.print(cells[:1], title)
	m.mustWait = true
	return m.describe("headed %q", title)
}

// markAsCopy prints a word at the right of the issuer or the title.
func markAsCopy(m *formMutation) bool {
	s, text, i := m.pages[0], m.phrase("form-copy"), m.random.IntN(2)
	box := s.rows[i].box()
	box[0], box[2] = s.page.Width*2/3, s.page.Width*2/3+width(text, box.H())
	s.rows[i], m.needsReview = append(s.rows[i], typeset(text, box, s.rows[i][len(s.rows[i])-1])...), true
	return m.describe("marked %q", text)
}

// addFormNote returns an edit that adds a sentence in the letterhead, below a value, or at the footer. It avoids the
// free text of a form, in which any sentence is variation.
func addFormNote(purpose string) func(*formMutation) bool {
	return func(m *formMutation) bool {
		_, cell, ok := m.chooseField()
		if !ok {
			return false
		}
		s, text := cell.sheet, m.phrase(purpose)
		rows := []int{1, cell.row, cell.row, len(s.rows) - 2, len(s.rows) - 1}
		above := rows[m.random.IntN(len(rows))]
		s.note(above, text)
		m.needsReview = true
		return m.describe("added %q below row %d", text, above)
	}
}

// changeTerms replaces, negates or removes the last sentence.
func changeTerms(m *formMutation) bool {
	for _, c := range slices.Backward(m.pages.find(anyCell)) {
		if strings.HasSuffix(c.text, ".") {
			text := m.oneOf(m.phrase("form-terms"), m.phrase("form-terms"), strings.Replace(c.text, " ", " not ", 1), "")
			m.print([]match{c}, text)
			m.needsReview = true
			return m.describe("printed %q instead of %q", text, c.text)
		}
	}
	return false
}

func addFormDeduction(m *formMutation) bool {
	_, cell, ok := m.chooseField(doc.Number, doc.Money)
	if !ok {
		return false
	}
	s, label, amount := cell.sheet, m.phrase("form-deduction"), m.oneOf("-100.00", "25.00", "(40.00)", "-3")
	s.insert(cell.row, slices.Concat(s.line(label, s.margin(), s.size), s.line(amount, cell.box[0], s.size)))
	m.needsReview = true
	return m.describe("added %q below %q", label+" "+amount, cell.text)
}

// changeFormIssuer replaces the name in the first line, or replaces, removes or adds one of its words.
func changeFormIssuer(m *formMutation) bool {
	cell, name := m.pages.find(anyCell)[0], m.phrase("company")
	word := m.oneOf(strings.Fields(cell.text)...)
	if m.random.IntN(3) > 0 {
		name = strings.TrimSpace(strings.Replace(cell.text, word, m.oneOf(brand(name), "", word+" Holdings"), 1))
	}
	m.print([]match{cell}, name)
	m.needsReview = true
	return name != cell.text && m.describe("issued by %q", name)
}

func appendAddendum(m *formMutation) bool {
	s, text := newSheets(m.Pages)[0], m.phrase("form-addendum")
	s.note(len(s.rows)-1, text)
	s.rows = s.rows[len(s.rows)-1-strings.Count(text, "\n"):]
	m.pages, m.mustWait = append(m.pages, s), true
	return m.describe("appended a page with %q", text)
}
