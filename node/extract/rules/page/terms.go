package page

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// PaymentTerm is the time that an invoice allows for payment in full, and the cell that states it.
type PaymentTerm struct {
	Days int
	// Start is the event from which the days count.
	Start payment.TermStart
	Row   *layout.Row
	At    layout.Span
}

// maxTermDays is the longest plausible payment term.
const maxTermDays = 180

var (
	// netDays matches "Net 30" and "2/10 net 30", but not an amount or a weight.
	netDays = locale.NewPattern(`(?i)(?:^|[:,\d] ?|{terms labels} ){-net days-} ?(\d{1,3})(?:$|[,.;)](?: |$)| (?:days|from|EOM)\b)`)
	// clauseEnd separates the term for a cash discount from the term for the full amount.
	clauseEnd = pattern.New(`[,;.] `)
)

// PaymentTerm returns the days that the payment terms allow. It returns false if the document states no term, several
// terms, or a term that counts from the end of a month or names a date itself.
func (r *Page) PaymentTerm() (PaymentTerm, bool) {
	var net, others []PaymentTerm
	for _, row := range r.Layout.Rows {
		for k, cell := range row.Cells {
			text := row.TextOf(cell)
			days, isNet := r.termsInCell(row, k, text)
			if len(days) > 0 && (locale.Has("month ends", text) || len(value.FindDates(text, r.Hints)) > 0) {
				return PaymentTerm{}, false
			}
			for _, term := range days {
				if term.Row, term.At = row, cell; isNet {
					net = append(net, term)
				} else {
					others = append(others, term)
				}
			}
		}
	}
	if len(net) == 0 {
		net = others
	}
	if len(net) == 0 || slices.ContainsFunc(net, func(t PaymentTerm) bool { return t.Days != net[0].Days || t.Days > maxTermDays }) {
		return PaymentTerm{}, false
	}
	return slices.MaxFunc(net, func(a, b PaymentTerm) int { return cmp.Compare(a.Start, b.Start) }), true // "Net 30" may omit the event
}

// termsInCell returns the payment terms, without their places, in text, which is cell k of row. isNet reports whether the term has
// the unmistakable form "Net 30".
func (r *Page) termsInCell(row *layout.Row, k int, text string) (days []PaymentTerm, isNet bool) {
	if !value.HasLetters(text, 3) {
		return nil, false
	}
	if locale.Has("due at once", text) {
		return []PaymentTerm{{Start: payment.FindTermStart(text, "")}}, false
	}
	if !value.HasDigit(text) {
		return nil, false
	}
	if m := netDays.FindStringSubmatchIndex(text); m != nil {
		rest := strings.TrimPrefix(strings.ToLower(text[m[3]:]), " days")
		return []PaymentTerm{{Days: value.Int(text[m[2]:m[3]]), Start: payment.FindTermStart(text, rest)}}, true
	}
	for clause := range strings.SplitSeq(clauseEnd.ReplaceAllString(text, "\n"), "\n") {
		for _, d := range value.Find(doc.Duration, clause, r.Hints) {
			count, unit, _ := strings.Cut(d.Value, " ")
			if strings.HasPrefix(unit, "day") && !isOtherDeadline(clause) && r.isAboutPayment(row, k, text) {
				days = append(days, PaymentTerm{Days: value.Int(count), Start: payment.FindTermStart(clause, clause[d.End:])})
			}
		}
	}
	return days, false
}

// isOtherDeadline reports whether clause is about a discount or a late payment.
func isOtherDeadline(clause string) bool {
	return strings.Contains(clause, "%") || locale.Has("cash discounts", clause) && !locale.Has("whole sum", clause) ||
		locale.Has("overdue", clause) || locale.Has("late fees", clause)
}

// isAboutPayment reports whether text, which is cell k of row, or its label mentions payment.
func (r *Page) isAboutPayment(row *layout.Row, k int, text string) bool {
	text += "\n" + r.Layout.TextAbove(row, row.Cells[k])
	if k > 0 {
		text += "\n" + row.TextOf(row.Cells[k-1])
	}
	return locale.Has("payment terms", text) || locale.Has("terms labels", text)
}

// HasAmbiguousDate reports whether the document has a date that differs when read day first and month first.
func (r *Page) HasAmbiguousDate() bool {
	return slices.ContainsFunc(r.Candidates, func(c Candidate) bool { return c.Type == doc.Date && value.IsAmbiguousDate(c.Raw) })
}

// withOrderOfDueDate returns a Page with the date order in which the due date follows the invoice date by the
// payment term, if only one order does. Otherwise it returns r.
func (r *Page) withOrderOfDueDate() *Page {
	issueField, dueField := r.FieldWithRole(doc.RoleIssueDate), r.FieldWithRole(doc.RoleDueDate)
	if r.Hints.Order == value.Seen || issueField < 0 || dueField < 0 || !r.HasAmbiguousDate() {
		return r
	}
	issued, due := r.Rank(issueField), r.Rank(dueField)
	if len(issued) == 0 || len(due) == 0 || issued[0].Relation == NoLabel || due[0].Relation == NoLabel {
		return r
	}
	term, ok := r.PaymentTerm()
	fits := func(monthFirst bool) bool {
		h := r.Hints
		h.MonthFirst = monthFirst
		from, _ := value.Canonical(doc.Date, issued[0].Raw, h)
		to, _ := value.Canonical(doc.Date, due[0].Raw, h)
		return to != "" && term.DueDate(from) == to
	}
	if !ok || term.Start != payment.FromInvoice || fits(true) == fits(false) {
		return r
	}
	h := r.Hints
	h.MonthFirst, h.Order = fits(true), value.Seen
	return r.WithHints(h)
}

// DueDate returns the due date of a term that starts on a date, both as YYYY-MM-DD, or "" if start is no such date.
func (t PaymentTerm) DueDate(start string) string {
	date, err := time.Parse(time.DateOnly, start)
	if err != nil {
		return ""
	}
	return date.AddDate(0, 0, t.Days).Format(time.DateOnly)
}
