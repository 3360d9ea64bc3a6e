package fields

import (
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	// otherDay stands before a date that is not that of the document: of a card, a stay, an offer, a person.
	otherDay = locale.NewPattern(`(?i){other days}[^\d]*$`)
	// prize is said of money and days that somebody may win or save.
	prize = locale.NewPattern(`(?i){prizes}`)
)

// dropElsewhere takes from the day and the total of a document what stands only where others are told: when a card
// expires, when a guest arrived, what may be won. The days of single items and of other invoices go where another one is left.
func (r *reader) dropElsewhere(ranked [][]page.Scored) {
	for i, spec := range r.page.Fields {
		if !(spec.Type == doc.Date && spec.Hint == "first") && !(spec.Type == doc.Money && spec.Hint == "largest") {
			continue
		}
		ranked[i] = r.without(ranked[i], spec.Type, r.speaksOfOther)
		if spec.Type == doc.Date {
			days := r.itemDays()
			if rest := r.without(ranked[i], spec.Type, func(c page.Candidate) bool {
				return days[c.Row] || r.speaksOfOther(c) || r.refersBack(r.page.Layout.Rows[c.Row])
			}); len(rest) > 0 {
				ranked[i] = rest
			}
			if rest := slices.DeleteFunc(slices.Clone(ranked[i]), r.longAgo(i)); len(rest) > 0 {
				ranked[i] = rest
			}
		}
	}
}

// age is by how many years a day lies before another one whose place says that it may be the document's: somebody was born then, or a
// firm founded.
const age = 14

// longAgo tells such days. Only years that are printed whole say so: "12/48" may be a size.
func (r *reader) longAgo(i int) func(page.Scored) bool {
	year := func(c page.Candidate) int {
		t, err := time.Parse(time.DateOnly, c.Value)
		if err != nil || c.Decimals != wholeYear {
			return 0
		}
		return t.Year()
	}
	last := 0
	for _, c := range r.page.Candidates {
		if c.Type == doc.Date && year(c) > last && r.standingOf(i, c) > otherwise {
			last = year(c)
		}
	}
	return func(c page.Scored) bool { return year(c.Candidate) > 0 && last-year(c.Candidate) >= age }
}

// without leaves out the values of which each place is one of others.
func (r *reader) without(list []page.Scored, ft doc.FieldType, other func(page.Candidate) bool) []page.Scored {
	own, seen := map[string]bool{}, map[string]bool{}
	for _, c := range r.page.Candidates {
		if c.Type == ft {
			seen[c.Value] = true
			own[c.Value] = own[c.Value] || !other(c)
		}
	}
	return slices.DeleteFunc(slices.Clone(list), func(c page.Scored) bool { return seen[c.Value] && !own[c.Value] })
}

// itemDays gives the rows that begin with a day and end in an amount, as the nights of a hotel bill; nil
// where a single one may be the line of the document's own day.
func (r *reader) itemDays() map[int]bool {
	out := map[int]bool{}
	for _, c := range r.page.Candidates {
		if c.Type == doc.Date && c.At.From == 0 && r.page.AmountsOn(r.page.Layout.Rows[c.Row]) > 0 {
			out[c.Row] = true
		}
	}
	if len(out) > 1 || len(out) == 1 && r.datedAbove(slices.Collect(maps.Keys(out))[0]) {
		return out
	}
	return nil
}

// datedAbove says whether a caption that is more than the word for a day has one beside it over a row: then that is the document's, and the
// row one of a table, though its only one.
func (r *reader) datedAbove(row int) bool {
	return slices.ContainsFunc(r.page.Matches, func(m page.LabelMatch) bool {
		return m.Row.Index < row && m.Sim == 1 && len(m.Form) > anyDay && r.page.Fields[m.Field].Type == doc.Date && r.page.Fields[m.Field].Hint == "first" &&
			slices.ContainsFunc(r.page.OnRow(m.Row.Index, doc.Date), func(c page.Candidate) bool { return c.At.From >= m.At.To })
	})
}

func (r *reader) speaksOfOther(c page.Candidate) bool {
	rw := r.page.Layout.Rows[c.Row]
	return prize.MatchString(rw.Text) || c.Type == doc.Date && otherDay.MatchString(rw.Text[:rw.Starts[c.At.From]])
}

// refersBack says whether a line of an invoice is about another one: it has a number at a caption of invoices, and stands under the total.
func (r *reader) refersBack(rw *layout.Row) bool {
	total := r.page.FieldHinted("largest")
	if r.page.FieldHinted("payable") < 0 || total < 0 || len(r.choices.Of(total)) == 0 {
		return false
	}
	sum := r.choices.Of(total)[0]
	return slices.ContainsFunc(r.page.OnLabels(rw), func(m page.LabelMatch) bool {
		digits, _ := value.Counts(rw.TextOf(layout.Span{From: m.At.To, To: len(rw.Tokens)}))
		return digits >= leastDigits && r.page.Fields[m.Field].Required && r.page.Fields[m.Field].Type == doc.Identifier
	}) && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && c.Value == sum.Value && c.Row < rw.Index }) &&
		!slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Money && c.Value == sum.Value && c.Row >= rw.Index })
}

// dropOthersNumbers takes from the numbers of an invoice those for the tax, and those of other invoices where one is left.
func (r *reader) dropOthersNumbers(ranked [][]page.Scored) {
	for i, spec := range r.page.Fields {
		if spec.Type != doc.Identifier || !spec.Required || r.page.FieldHinted("seller vat") < 0 {
			continue
		}
		ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool { return isVAT(c.Value) })
		if own := slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool { return r.refersBack(r.page.Layout.Rows[c.Row]) }); len(own) > 0 {
			ranked[i] = own
		}
	}
}

// issuedBeforeDue takes for the day of a document another one than that on which it is to be paid, where an earlier day
// is printed as well and the later one only once.
func (r *reader) issuedBeforeDue(ranked [][]page.Scored) {
	first, due := r.page.FieldHinted("first"), r.page.FieldHinted("payable")
	if first < 0 || due < 0 || len(ranked[first]) < 2 || len(ranked[due]) == 0 {
		return
	}
	d, last := ranked[due][0], ranked[first][0]
	if d.Relation == page.NoLabel || d.Value != last.Value || r.page.Repeats[string(doc.Date)+d.Value] > 1 {
		return
	}
	k := slices.IndexFunc(ranked[first], func(c page.Scored) bool {
		return c.Value < d.Value && c.Page == last.Page && c.Row >= last.Row-1 && c.Row <= last.Row+1
	})
	if k < 0 {
		return
	}
	issued := ranked[first][k]
	issued.Score = last.Score
	ranked[first] = append([]page.Scored{issued}, slices.Delete(slices.Clone(ranked[first]), k, k+1)...)
}
