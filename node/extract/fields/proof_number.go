package fields

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Print does not tell 0 from O, and 1 from I, where letters and digits mix: nor does who reads it.

// Runs of a number in which such a letter may be a digit, or a digit a letter.
var (
	mixed    = regexp.MustCompile(`(?i)[a-z]\d+[a-z]|\d[a-z]+\d`)            // 0B8, A1B
	atEdge   = regexp.MustCompile(`(?i)[a-z][oil]\d|\d[oi]$|\d[oi][^a-z\d]`) // RO12, 12O
	random   = regexp.MustCompile(`(?i)[a-z]{5,}`)                           // OCBPPIHO, unless it is a word
	lookLike = regexp.MustCompile(`(?i)[0o1il]`)
)

// maybeMisread says whether a number that was recognised may be spelled otherwise, and is not printed twice.
func (r *reader) maybeMisread(f doc.Field) bool {
	if f.Source != doc.FromOCR || !lookLike.MatchString(f.Value) {
		return false
	}
	in := func(re *regexp.Regexp) bool {
		for _, run := range re.FindAllString(f.Value, -1) {
			if lookLike.MatchString(run) && !value.Spelled(value.Squash(run)) {
				return true
			}
		}
		return false
	}
	return (in(mixed) || in(atEdge) || in(random)) && r.timesPrinted(f.Value) < 2
}

// timesPrinted counts where a number stands, also within a longer word: in a reference for the payment, or a web address.
func (r *reader) timesPrinted(number string) int {
	n := 0
	for _, rw := range r.page.Layout.Rows {
		n += strings.Count(value.Compact(rw.TextOf(layout.Span{From: 0, To: len(rw.Tokens)})), value.Compact(number))
	}
	return n
}

// overTitleScore is low enough that a person looks.
const overTitleScore = 0.5

// numberOverTitle gives a document that has no number at any caption the one that heads it: large, by itself, and right over what the
// document is, as the print of Polish e-invoices has it.
func (r *reader) numberOverTitle(ranked [][]page.Scored) {
	for i, spec := range r.page.Fields {
		if spec.Type != doc.Identifier || !spec.Required || likelyEnough(spec, ranked[i]) {
			continue
		}
		for k, rw := range r.page.Layout.Rows[:max(0, len(r.page.Layout.Rows)-1)] {
			for _, c := range rw.Cells {
				digits, _ := value.Counts(rw.TextOf(c))
				if rw.Page == 0 && c.To-c.From == 1 && digits >= leastDigits && rw.BoxOf(c).H() > r.page.Layout.Heights[0] && titleUnder(rw.BoxOf(c), r.page.Layout.Rows[k+1]) {
					ranked[i] = append([]page.Scored{r.page.LineValue(spec.Type, rw, c, rw.TextOf(c), overTitleScore)}, ranked[i]...)
					return
				}
			}
		}
	}
}

// titleUnder says whether a row names the kind of an invoice right under a box.
func titleUnder(box doc.Box, rw *layout.Row) bool {
	return slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
		b, text := rw.BoxOf(c), rw.TextOf(c)
		return b[0] < box[2] && b[2] > box[0] && b[1]-box[3] < box.H() && !value.HasDigit(text) && invoiceTitle.MatchString(text)
	})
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
var suffix = regexp.MustCompile(`^(?:[/-] ?)?[A-Z]{1,3}\d?$`)

func restOfCell(rw *layout.Row, at layout.Span) string {
	return rw.TextOf(layout.Span{From: at.To, To: rw.Cells[rw.Tokens[at.To-1].Cell].To})
}

// withSuffix gives the number of a document the code that ends its cell, unless that is a caption.
func (r *reader) withSuffix(ranked [][]page.Scored) {
	for i, spec := range r.page.Fields {
		if spec.Type != doc.Identifier || !spec.Required || spec.Pattern != "" || len(ranked[i]) == 0 || ranked[i][0].At.To == 0 {
			continue
		}
		c := ranked[i][0]
		rw := r.page.Layout.Rows[c.Row]
		rest := restOfCell(rw, c.At)
		if !suffix.MatchString(rest) || slices.ContainsFunc(r.page.OnLabels(rw), func(m page.LabelMatch) bool { return m.At.From == c.At.To }) {
			continue
		}
		c.At.To = rw.Cells[rw.Tokens[c.At.To-1].Cell].To
		c.Raw, c.Value, c.Box = c.Raw+" "+rest, c.Value+" "+rest, rw.BoxOf(c.At)
		ranked[i] = append([]page.Scored{c}, ranked[i][1:]...)
	}
}
