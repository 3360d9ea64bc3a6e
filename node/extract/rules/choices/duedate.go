package choices

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Patterns for the payment terms that follow a date: "bis 22.11. abzüglich 2 % Skonto, bis 08.12. netto".
var (
	netDueTerms   = locale.NewPattern(`^[\s,(]{0,3}{without discount}|^(?:\S+\s){1,8}{collected}`)
	discountTerms = locale.NewPattern(`(?i)^[^.;\d]{0,25}\d{1,2}(?:[.,]\d+)?\s?%[^.;\d]{0,12}(?:{discounts}|{cash discounts})`)
)

// rankDueDates ranks the dates on the page by how likely each is to be the due date. It considers each date's
// label and the text that follows the date. Deadlines for a cash discount rank lower. field is the due date
// field's index in the document type, and spec is its definition.
func (r *Reader) rankDueDates(field int, spec doc.FieldSpec) []page.Scored {
	out := r.Page.Rank(field)
	textAfter := func(c page.Candidate) string {
		rw := r.Page.Layout.Rows[c.Row]
		cell := rw.Cells[rw.Tokens[c.At.From].Cell]
		if k := rw.Tokens[c.At.From].Cell + 1; c.At.To == cell.To && k < len(rw.Cells) {
			cell.To = rw.Cells[k].To // terms in columns
		}
		text := rw.TextOf(layout.Span{From: c.At.To, To: max(c.At.To, cell.To)})
		if c.At.From > cell.From && c.Row+1 < len(r.Page.Layout.Rows) && r.Page.Layout.Rows[c.Row+1].Page == rw.Page {
			text += " " + r.Page.Layout.Rows[c.Row+1].Text // the sentence may continue on the next row
		}
		return text
	}
	for k := range out {
		if discountTerms.MatchString(textAfter(out[k].Candidate)) {
			out[k].Score = page.MinScore / 2
		}
	}
	for _, c := range r.Page.Candidates {
		if c.Type == doc.Date && netDueTerms.MatchString(textAfter(c)) {
			s := r.Page.Score(spec, c, r.Page.FeaturesOf(c))
			s.Score, s.Method = weight.LastToPay, "label"
			out = append(out, s)
		}
	}
	return r.Page.BestPerValue(slices.DeleteFunc(out, func(s page.Scored) bool { return r.isPartialDeadline(s.Candidate) }))
}

// clauseEnd separates the deadlines within a cell.
var clauseEnd = pattern.New(`[,;] |(?:\pL{4}|%)\. `)

// isPartialDeadline reports whether the date c is that of a cash discount or of an instalment, on which the full
// amount is not due.
func (r *Reader) isPartialDeadline(c page.Candidate) bool {
	row := r.Page.Layout.Rows[c.Row]
	cell, k := row.CellOf(c.At.From), row.Tokens[c.At.From].Cell
	before := row.TextOf(layout.Span{From: cell.From, To: c.At.From})
	if before == "" && k > 0 {
		before = row.TextOf(row.Cells[k-1])
	}
	if locale.Has("instalments", before) || k > 0 && locale.Has("instalments", row.TextOf(row.Cells[k-1])) {
		return true
	}
	if !value.HasLetters(before, 2) {
		before = r.Page.Layout.TextAbove(row, cell)
	}
	before = clauseEnd.ReplaceAllString(before, "\n")
	after, _, _ := strings.Cut(clauseEnd.ReplaceAllString(row.TextOf(layout.Span{From: c.At.To, To: cell.To}), "$0\n"), "\n")
	if last := row.Tokens[c.At.To-1].Text; strings.TrimRight(last, ",;") != last {
		after = ""
	}
	clause := before[strings.LastIndex(before, "\n")+1:] + " " + after
	isDiscount := locale.Has("cash discounts", clause) || locale.Has("discounts", clause)
	return locale.Has("instalments", clause) || isDiscount && !locale.Has("whole sum", clause) && !locale.Has("negations", clause) &&
		len(value.FindDates(clause, r.Page.Hints))+len(value.Find(doc.Duration, clause, r.Page.Hints)) == 0
}
