package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// inHead says whether a number stands above the document's total, wherever that is printed first. Below it come the numbers of
// card slips, deposits and earlier documents, under the same captions. One that was read off a payment slip or the next page
// may stand above as a word, too.
func (r *reader) inHead(f doc.Field) bool {
	number := value.Compact(f.Value)
	return f.Box != nil && r.overTotal(f.Page-1, *f.Box) || slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return slices.ContainsFunc(rw.Tokens, func(w layout.Token) bool { return value.Compact(w.Text) == number && r.overTotal(rw.Page, w.Box) })
	})
}

func (r *reader) overTotal(on int, box doc.Box) bool {
	return !slices.ContainsFunc(r.found, func(o doc.Field) bool {
		if r.specOf(o).Hint != "largest" {
			return false
		}
		above, below, others := false, false, false
		for _, c := range r.page.Candidates {
			is, over := c.Value == o.Value, c.Page < on || c.Page == on && c.Box[1] < box[1]
			if c.Type == doc.Money {
				above, below, others = above || is && over, below || is && !over, others || !is && over && c.Decimals == 2
			}
		}
		return above && (others || !below) // many bills begin with what they come to
	})
}

// ofAnotherInvoice says whether a value belongs to a second invoice in the same file: a page up to its own has another number at the
// caption of the invoice's, which is not printed from there on.
func (r *reader) ofAnotherInvoice(f doc.Field) bool {
	i := slices.IndexFunc(r.page.Fields, isNumber)
	if i < 0 || !r.isInvoice() {
		return false
	}
	own, _ := r.atCaptions(i, r.answer(i).Value, hasDigits)
	if own == nil {
		return false
	}
	last, number := -1, value.Compact(own.Value) // of the pages up to that of the value that have the invoice's number
	for _, rw := range slices.Backward(r.page.Layout.Rows) {
		if rw.Page < f.Page && strings.Contains(value.Compact(rw.Text), number) {
			last = rw.Page
			break
		}
	}
	return slices.ContainsFunc(r.choices.Of(i), func(c page.Scored) bool {
		return c.Strength == own.Strength && c.Relation == own.Relation && hasDigits(c.Value) && last < c.Page && c.Page < f.Page
	})
}

// isVAT says whether a number is one for the tax on sales, with the letters of its country and check digits that hold.
func isVAT(number string) bool {
	holds, known := value.CheckVAT(value.Compact(number))
	return holds && known && value.HasLetters(number[:min(2, len(number))], 2)
}

// captioned says whether a number stands right beside or under a caption that only its field has, as no other does, and is
// whole.
func (r *reader) captioned(f doc.Field) bool {
	i := r.fieldNamed(f.Name)
	if i < 0 || !hasDigits(f.Value) || strings.Contains(f.Value, ":") {
		return false
	}
	c, others := r.atCaptions(i, f.Value, hasDigits)
	return c != nil && !others && endsAt(r.page.Layout.Rows[c.Row], c.At) && !r.otherwiseCaptioned(i, *c)
}

// hasDigits says whether a text has enough of them for the number of a document.
func hasDigits(s string) bool {
	digits, _ := value.Counts(s)
	return digits >= leastDigits
}

// otherwiseCaptioned says whether words between a caption and its value make it the caption of something else: "Number KSeF: …",
// or "Cust. No.: 4711" under "Invoice 08.26".
func (r *reader) otherwiseCaptioned(i int, c page.Scored) bool {
	if c.Relation != page.RightOf {
		return c.Relation == page.Below && c.At.From > r.cellOf(c.Candidate).From
	}
	rw, end := r.page.Layout.Rows[c.Row], -1
	for _, m := range r.page.OnLabels(rw) {
		if m.Field == i && m.At.To <= c.At.From {
			end = max(end, m.At.To)
		}
	}
	if end < 0 {
		return false
	}
	between := rw.TextOf(layout.Span{From: end, To: c.At.From})
	return value.HasLetters(between, 3) && strings.Contains(between, ":")
}

// Print does not tell 0 from O, and 1 from I, where letters and digits mix: nor does who reads it.

// runs are parts of a number in which such a letter may be a digit, or a digit a letter.
var runs = []*pattern.Pattern{
	pattern.New(`(?i)[a-z]\d+[a-z]|\d[a-z]+\d`),            // 0B8, A1B
	pattern.New(`(?i)[a-z][oil]\d|\d[oi]$|\d[oi][^a-z\d]`), // RO12, 12O
	pattern.New(`(?i)[a-z]{5,}`),                           // OCBPPIHO, unless it is a word
}

// maybeMisread says whether a number that was recognised may be spelled otherwise, and is not printed twice.
func (r *reader) maybeMisread(f doc.Field) bool {
	doubtful := func(run string) bool {
		return strings.ContainsAny(run, "0oO1iIlL") && !value.Spelled(value.Squash(run))
	}
	return f.Source == doc.FromOCR && slices.ContainsFunc(runs, func(re *pattern.Pattern) bool { return slices.ContainsFunc(re.FindAllString(f.Value, -1), doubtful) }) &&
		r.timesPrinted(f.Value) < 2
}

// timesPrinted counts where a number stands, also within a longer word: in a reference for the payment, or a web address.
func (r *reader) timesPrinted(number string) int {
	n := 0
	for _, rw := range r.page.Layout.Rows {
		n += strings.Count(value.Compact(rw.TextOf(layout.Span{From: 0, To: len(rw.Tokens)})), value.Compact(number))
	}
	return n
}

// endsAt says whether a number ends where it was thought to: digits, a single letter or a code behind it may belong to it.
func endsAt(rw *layout.Row, at layout.Span) bool {
	if at.To == len(rw.Tokens) || rw.Tokens[at.To].Cell != rw.Tokens[at.To-1].Cell {
		return true
	}
	next := at.To
	if !value.HasAlnum(rw.Tokens[next].Text) && next+1 < len(rw.Tokens) {
		next++ // a dash between two things: "4711 - Page 1"
		if page.BeginsWithDay(rw.TextOf(layout.Span{From: next, To: len(rw.Tokens)})) {
			return true
		}
	}
	digits, letters := value.Counts(rw.Tokens[next].Text)
	return digits == 0 && letters > 1 && !suffix.MatchString(restOfCell(rw, at))
}

// suffix is the code of a branch or series behind a number, with nothing more in its cell: "0418 A", "12/2026 / KR".
var suffix = pattern.New(`^(?:[/-] ?)?[A-Z]{1,3}\d?$`)

func restOfCell(rw *layout.Row, at layout.Span) string {
	return rw.TextOf(layout.Span{From: at.To, To: rw.CellOf(at.To - 1).To})
}
