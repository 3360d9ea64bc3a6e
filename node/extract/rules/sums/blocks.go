package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// entry is an amount with the text that labels it.
type entry struct {
	page.Candidate
	label string
	// left is the left edge of the amount's cell.
	left int
	// unsigned means that the amount was made negative, although it is printed without a sign.
	unsigned bool
}

// block is a series of amounts that are printed one below the other, or side by side under their headings.
type block []entry

const (
	maxBlockGap = 4  // between two amounts of a block, in text heights
	maxTerms    = 8  // amounts that may add up to another in a summary
	maxDetails  = 40 // amounts that may itemise another
)

// findBlocks returns the document's blocks of amounts. The result is cached.
func (r *Reader) findBlocks() []block {
	if r.blocks != nil {
		return r.blocks
	}
	r.blocks = []block{}
	var open []int // the blocks that the next rows may continue
	for _, rw := range r.page.Layout.Rows {
		entries, height := r.entriesOn(rw), r.page.Layout.Heights[rw.Page]
		last := func(i int) entry { return r.blocks[i][len(r.blocks[i])-1] }
		open = slices.DeleteFunc(open, func(i int) bool { return last(i).Page != rw.Page || rw.Box[1]-last(i).Box[3] > maxBlockGap*height })
		if len(entries) > 2 && len(entries) == len(rw.Cells) && entries[len(entries)-1].label == "" {
			r.blocks = append(r.blocks, r.withHeadings(rw, entries))
		}
		for _, e := range entries {
			k := slices.IndexFunc(open, func(i int) bool {
				return last(i).Row != e.Row && (r.inColumn(last(i).Candidate, e.Candidate) || value.Abs(last(i).left-e.left) <= height/2)
			})
			if k < 0 {
				k, open, r.blocks = len(open), append(open, len(r.blocks)), append(r.blocks, nil)
			}
			r.blocks[open[k]] = append(r.blocks[open[k]], e)
		}
	}
	return r.blocks
}

// entriesOn returns the amounts that end a cell of rw, each with the nearest text to its left.
func (r *Reader) entriesOn(rw *layout.Row) []entry {
	return slices.Clone(r.rowEntries.Get(rw, r.findEntriesOn))
}

// findEntriesOn implements entriesOn without its cache.
func (r *Reader) findEntriesOn(rw *layout.Row) (out []entry) {
	for _, c := range r.page.CandidatesOnRow(rw.Index, doc.Money) {
		cell := rw.CellOf(c.At.To - 1)
		endsCell := strings.Trim(rw.TextOf(layout.Span{From: c.At.To, To: cell.To}), " :|*") == "" // but for a ruling line or a footnote mark
		if !endsCell || c.Decimals != 2 && c.Currency == "" && !r.followsRounding(c) {
			continue
		}
		e := entry{Candidate: c, left: rw.BoxOf(cell)[0]}
		for _, at := range slices.Backward(rw.Cells) {
			at.To = min(at.To, c.At.From)
			if text := rw.TextOf(at); value.HasLetters(text, 3) && !r.isCurrencyCell(text) || taxes.IsFreight(text) {
				e.label = text
				break
			}
		}
		out = append(out, e)
	}
	return out
}

// followsRounding reports whether the row above c is a rounding line, after which a total may have no decimals.
func (r *Reader) followsRounding(c page.Candidate) bool {
	return c.Row > 0 && len(r.page.RoundedBy) > 0 && r.isInvoice() && locale.Has("rounding", r.page.Layout.Rows[c.Row-1].Text)
}

// isCurrencyCell reports whether the only letters in text are those of a currency.
func (r *Reader) isCurrencyCell(text string) bool {
	rest, _ := value.CutCurrency(text, r.page.Hints)
	_, isAmount := value.ParseMoney(text+" 1", r.page.Hints)
	return isAmount || !value.HasLetters(rest, 1)
}

// withHeadings returns a copy of the entries of rw, labelled with the one or two lines of text above each.
func (r *Reader) withHeadings(rw *layout.Row, entries []entry) block {
	out := slices.Clone(entries)
	for i, e := range out {
		for k := rw.Index - 1; k >= max(0, rw.Index-2); k-- {
			above := r.page.Layout.Rows[k]
			at := slices.IndexFunc(above.Cells, func(c layout.Span) bool { return layout.InColumn(above.BoxOf(c), e.Box) })
			if at < 0 || above.Page != rw.Page || len(above.Cells) < 2 || value.HasDigit(above.Text) && k < rw.Index-1 {
				break
			}
			out[i].label = strings.TrimSpace(above.TextOf(above.Cells[at]) + " " + out[i].label)
		}
	}
	return out
}

// candidates returns the amounts of b.
func (b block) candidates() (out []page.Candidate) {
	for _, e := range b {
		out = append(out, e.Candidate)
	}
	return out
}

// sum returns the total of b in hundredths.
func (b block) sum() int64 { return taxes.Sum(b.candidates()) }

// contains reports whether the amount c is an entry of b.
func (b block) contains(c page.Candidate) bool {
	return slices.ContainsFunc(b, func(e entry) bool { return samePosition(e.Candidate, c) })
}

// hasAmount reports whether an entry of b has the given amount, in hundredths.
func (b block) hasAmount(amount int64) bool {
	return slices.ContainsFunc(b, func(e entry) bool { return e.Minor() == amount })
}

// tailWithSum returns the shortest run of at least two entries at the end of b that adds up to amount, or nil.
func (b block) tailWithSum(amount int64) block {
	for k := len(b) - 1; k >= max(0, len(b)-maxDetails); k-- {
		if amount -= b[k].Minor(); amount == 0 && k < len(b)-1 {
			return b[k:]
		}
	}
	return nil
}

// addends returns at least two entries at the end of b that add up to amount, or nil. It passes over the details of
// a subtotal, and over amounts that another includes. A deduction that is printed without a sign is returned negative.
func (b block) addends(amount int64) block {
	return b.extendAddends(amount, make(block, maxTerms), maxTerms)
}

// extendAddends continues addends: buffer[from:] are the entries taken so far, and rest is what they leave of the amount.
func (b block) extendAddends(rest int64, buffer block, from int) block {
	terms := buffer[from:]
	if rest == 0 && len(terms) > 1 && !terms[0].unsigned {
		return terms
	}
	for len(b) > 0 && (b[len(b)-1].Minor() == 0 || b[len(b)-1].isIncluded()) {
		b = b[:len(b)-1]
	}
	if len(b) == 0 || len(terms) == maxTerms {
		return nil
	}
	above, e := b[:len(b)-1], b[len(b)-1]
	from--
	buffer[from] = e
	if details := above.tailWithSum(e.Minor()); details != nil {
		if found := above[:len(above)-len(details)].extendAddends(rest-e.Minor(), buffer, from); found != nil {
			return found
		}
	}
	if found := above.extendAddends(rest-e.Minor(), buffer, from); found != nil || e.Minor() < 0 {
		return found
	}
	buffer[from] = e.negated()
	return above.extendAddends(rest+e.Minor(), buffer, from)
}

// negated returns e as a deduction that is printed without a sign.
func (e entry) negated() entry {
	e.Value, e.unsigned = value.Negate(e.Value), true
	return e
}

// isIncluded reports whether e is the part of another amount that is tax, as in "GST included in new charges".
func (e entry) isIncluded() bool {
	return taxes.HasKeyword(e.label) && locale.Has("thereof", e.label) && !locale.Has("sums", e.label) && !strings.Contains(e.label, "(")
}
