package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// scanSection reports whether a row is a heading such as "Deposits and additions", and if so starts that section.
// A heading is set apart from the transaction above, or stands at the left edge of the table.
func (s *scanner) scanSection(row *layout.Row, adjacent bool) bool {
	if len(row.Cells) > 2 || adjacent && s.table != nil && row.Box[0] > s.table.Columns[0].Box[2] ||
		len(row.Cells) > 1 && roleOfLabel(row.TextOf(row.Cells[1]), roleAmount, roleCarry) == "" {
		return false
	}
	tokens := row.Tokens[:row.Cells[0].To]
	if i := slices.IndexFunc(tokens, func(t layout.Token) bool { return strings.HasPrefix(t.Text, "(") }); i > 0 {
		tokens = tokens[:i]
	}
	r := s.roleOfSection(tokens)
	switch {
	case r == "", r != roleSummary && value.HasDigit(row.Text), s.isDated(row), r.isMovement() && hasPhrase(row, roleTitle): // "Credit card statement"
		return false
	case s.startsTable(row):
	case adjacent && len(s.lines) > 0 && s.table.roles[0] == roleDescription: // a further line of a description
		return false
	case r.isMovement() && !slices.ContainsFunc(s.text.Below(row, maxRowsToHeader), s.isDated): // a footer or an advertisement
		return false
	}
	s.flush()
	s.section, s.sectionRow, s.above, s.isClosed = r, row.Index, row, r == roleSummary
	if r == roleSummary || r == roleActivity || r.isMovement() && s.ignoresSections {
		s.section = ""
	}
	return true
}

// maxRowsToHeader is the number of rows below the heading of a section in which its table begins.
const maxRowsToHeader = 4

// startsTable reports whether a header follows row closely.
func (s *scanner) startsTable(row *layout.Row) bool {
	return slices.ContainsFunc(s.text.Below(row, maxRowsToHeader), func(r *layout.Row) bool { return parseHeader(s.finder, r) != nil })
}

// roleOfSection returns the role of a section's heading, or "". The word for debits or credits need not come first:
// "Other electronic withdrawals". On a card statement, payments are credits.
func (s *scanner) roleOfSection(tokens []layout.Token) role {
	const maxHeadingWords = 8
	summary, _ := matchPhrase(tokens, roleSummary)
	if len(tokens) > maxHeadingWords || summary == "" && roleOf(tokens[0].Squash, roleFiller, roleTotal) != "" {
		return ""
	}
	var found []role
	for i := 0; i < len(tokens); i++ {
		r, n := matchPhrase(tokens[i:], roleOther, roleSummary, roleActivity, roleRepayment, roleDebit, roleCredit, roleCharge)
		switch {
		case r == "" || n == 1 && isFiller(tokens[i]):
			continue
		case r == roleRepayment && s.isCard:
			r = roleCredit
		case r == roleRepayment, r == roleCharge:
			r = roleDebit
		}
		found, i = append(found, r), i+n-1
	}
	if slices.Contains(found, roleDebit) && slices.Contains(found, roleCredit) {
		return roleActivity
	}
	for _, r := range []role{roleOther, roleSummary, roleDebit, roleCredit, roleActivity} {
		if slices.Contains(found, r) {
			return r
		}
	}
	return ""
}
