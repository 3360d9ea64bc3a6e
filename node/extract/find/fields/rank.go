package fields

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// otherDay stands before a date that is not that of the document: of a card, a stay, an offer, a person.
var otherDay = locale.NewPattern(`(?i){other days}[^\d]*$`)

// capital stands before the capital of a company, which is often the largest amount on its invoices.
var capital = locale.NewPattern(`(?i){stated capital}[^\d\t]{0,15}$`)

// rankDays removes from the candidates for the document's date those of other events, such as the expiry of a card. It removes
// the dates of table rows and of cited documents if another date is left, and then orders the rest by their roles.
func (r *reader) rankDays(i int, list []page.Scored) []page.Scored {
	roles := r.dateRoles(i)
	list = slices.DeleteFunc(list, r.onlyWhere(doc.Date, r.speaksOfOther))
	list = butNotAll(list, func(c page.Scored) bool { return roles[c.Value] == dateInTable || roles[c.Value] == dateCited })
	return r.preferByRole(roles, butNotAll(list, r.longAgo(roles)))
}

// butNotAll leaves out some candidates, where others are left.
func butNotAll(list []page.Scored, wrong func(page.Scored) bool) []page.Scored {
	if rest := slices.DeleteFunc(slices.Clone(list), wrong); len(rest) > 0 {
		return rest
	}
	return list
}

// inFront puts candidate k first, with the score of the one that was.
func inFront(list []page.Scored, k int) []page.Scored {
	out := slices.Concat(list[k:k+1], list[:k], list[k+1:])
	out[0].Score = list[0].Score
	return out
}

const (
	nearlyAsGood = 0.75 // share of the best score that a day needs by which its place may decide
	wholeYear    = 4    // digits of the year of such a day: "DISC 10.00" is hardly one in December
)

// preferByRole puts the date with the best role first, if its role outweighs the score of the first in list.
func (r *reader) preferByRole(roles map[string]dateRole, list []page.Scored) []page.Scored {
	if len(list) < 2 || list[0].Recalled {
		return list
	}
	first, best := roles[list[0].Value], 0
	for k, c := range list {
		role, outweighs := roles[c.Value], false
		switch {
		case role == dateNamed, role == dateLabelled && (first == dateSubstitute || r.isInvoice() && first < dateUnknownLabel):
			outweighs = true
		case r.isInvoice() && (first.isOutsideHeader() || first == dateOfOtherEvent && c.Value < list[0].Value):
			outweighs = role >= dateUnknownLabel && c.Decimals > 1
		case first.support() == 0:
			outweighs = role.support() > 0 && c.Decimals == wholeYear && byRules(c) >= nearlyAsGood*byRules(list[0])
		}
		if outweighs && role > roles[list[best].Value] {
			best = k
		}
	}
	return inFront(list, best)
}

// byRules is the score of a candidate before anything learned has scored it.
func byRules(c page.Scored) float64 {
	if c.Method == page.ByScorer {
		return c.Rule
	}
	return c.Score
}

// age is by how many years a day lies before another one whose place says that it may be the document's: somebody was born then, or a
// firm founded.
const age = 14

// longAgo tells such days. Only years that are printed whole say so: "12/48" may be a size.
func (r *reader) longAgo(roles map[string]dateRole) func(page.Scored) bool {
	year := func(c page.Candidate) int {
		t, err := time.Parse(time.DateOnly, c.Value)
		if err != nil || c.Decimals != wholeYear {
			return 0
		}
		return t.Year()
	}
	last := 0
	for _, c := range r.page.Candidates {
		if c.Type == doc.Date && year(c) > last && roles[c.Value].support() > 0 {
			last = year(c)
		}
	}
	return func(c page.Scored) bool { return year(c.Candidate) > 0 && last-year(c.Candidate) >= age }
}

// onlyWhere tells the values of which each place is one of others.
func (r *reader) onlyWhere(ft doc.FieldType, other func(page.Candidate) bool) func(page.Scored) bool {
	own := map[string]bool{}
	for _, c := range r.page.Candidates {
		if c.Type == ft {
			own[c.Value] = own[c.Value] || !other(c)
		}
	}
	return func(c page.Scored) bool {
		is, seen := own[c.Value]
		return seen && !is
	}
}

// speaksOfOther says whether the words beside a day or an amount tell of something else than the document: what somebody may win or save, too.
func (r *reader) speaksOfOther(c page.Candidate) bool {
	rw := r.page.Layout.Rows[c.Row]
	before := rw.Text[:rw.Starts[c.At.From]]
	return locale.Has("prizes", rw.Text) || c.Type == doc.Date && otherDay.MatchString(before) || c.Type == doc.Money && r.isInvoice() && capital.MatchString(before)
}

// refersBack says whether a value stands on a line of an invoice that is about another one: it has a number at a caption of invoices,
// and stands under the total.
func (r *reader) refersBack(at page.Candidate) bool {
	rw, total := r.page.Layout.Rows[at.Row], r.page.FieldWithRole(doc.RoleTotal)
	if !r.isInvoice() || total < 0 || len(r.choices.Candidates(total)) == 0 {
		return false
	}
	sums := r.page.Places(doc.Money, r.choices.Candidates(total)[0].Value)
	return len(sums) > 0 && sums[len(sums)-1].Row < at.Row && slices.ContainsFunc(r.page.LabelsOnRow(rw), func(m page.LabelMatch) bool {
		return isNumber(r.page.Fields[m.Field]) && hasEnoughDigits(rw.TextOf(layout.Span{From: m.At.To, To: len(rw.Tokens)}))
	})
}

// rankNumbers takes from the numbers of an invoice those for the tax, and those of other invoices where one is left. The first
// gets the code that ends its cell, unless that is a caption.
func (r *reader) rankNumbers(spec doc.FieldSpec, list []page.Scored) []page.Scored {
	list = r.rankByLabel(r.fieldIndex(spec.Name), list)
	if r.page.FieldWithRole(doc.RoleSellerVAT) >= 0 {
		list = slices.DeleteFunc(list, func(c page.Scored) bool { return isVAT(c.Value) })
		list = butNotAll(list, func(c page.Scored) bool { return r.refersBack(c.Candidate) })
		list = slices.DeleteFunc(list, func(c page.Scored) bool { return !value.HasDigit(c.Value) && !c.Recalled })
		if !likelyEnough(spec, list) {
			list = slices.Concat(r.findNumberBesideTitle(), list)
		}
	}
	if !likelyEnough(spec, list) || r.isWeaklyLabelled(spec, list) {
		list = slices.Concat(r.findNumberInHeading(), list)
	}
	if !likelyEnough(spec, list) {
		list = slices.Concat(r.overTitle(), r.referenceAsNumber(), r.orderAsNumber(), r.findHashNumber(), list)
	}
	if spec.Pattern != "" || len(list) == 0 || list[0].At.To == 0 {
		return list
	}
	c, rw := &list[0], r.page.Layout.Rows[list[0].Row]
	if isWrapped(c.Value) && restOfCell(rw, c.At) == "" {
		r.joinWrappedNumber(c)
		return list
	}
	if rest := restOfCell(rw, c.At); numberSuffix.MatchString(rest) && !slices.ContainsFunc(r.page.LabelsOnRow(rw), func(m page.LabelMatch) bool { return m.At.From == c.At.To }) {
		c.At.To = rw.CellOf(c.At.To - 1).To
		c.Raw, c.Value, c.Box = c.Raw+" "+rest, c.Value+" "+rest, rw.BoxOf(c.At)
	}
	return list
}

// overTitleScore is low enough that a person looks.
const overTitleScore = 0.5

// overTitle gives the number that heads a document: large, by itself, and right over what the document is, as the print of Polish
// e-invoices has it.
func (r *reader) overTitle() []page.Scored {
	rows := r.page.Layout.Rows
	for k := 0; k+1 < len(rows) && rows[k].Page == 0; k++ {
		for _, c := range rows[k].Cells {
			box, text := rows[k].BoxOf(c), rows[k].TextOf(c)
			if c.To-c.From == 1 && hasEnoughDigits(text) && box.H() > r.page.Layout.Heights[0] && slices.ContainsFunc(rows[k+1].Cells, func(under layout.Span) bool {
				b, title := rows[k+1].BoxOf(under), rows[k+1].TextOf(under)
				return layout.InColumn(b, box) && b[1]-box[3] < box.H() && !value.HasDigit(title) && isInvoiceTitle(title)
			}) {
				return []page.Scored{r.page.LineValue(doc.Identifier, rows[k], c, text, overTitleScore)}
			}
		}
	}
	return nil
}

// apart is how many words stand at most between the two dates of a period: "3 May 2025 to and with 2 June 2025".
const apart = 4

// shareDates gives the second of two dates to the second of two fields that have one caption: "Billing period 1 May to 31 May".
func (r *reader) shareDates(before, list []page.Scored) []page.Scored {
	if len(list) == 0 || len(before) == 0 || list[0].Row != before[0].Row || list[0].At != before[0].At {
		return list
	}
	for _, c := range r.page.CandidatesOnRow(list[0].Row, doc.Date) {
		if second := list[0]; c.At.From >= second.At.To && c.At.From-second.At.To <= apart {
			second.Candidate = c
			return append([]page.Scored{second}, list...)
		}
	}
	return list
}
