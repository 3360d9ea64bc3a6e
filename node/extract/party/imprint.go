package party

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// An imprint is what the law asks for on the papers of a company: its name with the legal
// form and where it is registered, mostly in small print at the foot. It names the seller
// where the head shows a brand or a branch.

var (
	operator = locale.NewPattern(`(?i){operators}\s*:?\s*`)
	// A German register is kept by a court, an "AG" that is no company: "AG Kiel HRB 4711", "HRB 4711 AG Kiel".
	court = regexp.MustCompile(`^AG [^\t]{3,30}? ?HR ?[AB]`)
	entry = regexp.MustCompile(`HR ?[AB] ?[\d ]+(, ?)?$`)
)

// imprintRows is how many rows lie between a name and the word of a register at most.
const imprintRows = 2

// joins says whether a word stands between the parts of a name in a sentence.
func joins(word string) bool {
	return isJoint(word) || locale.Exactly("conjunctions", word) || locale.Exactly("name joints", word)
}

// senders gives the names that begin a sender's address on one line, as over the window of
// an envelope.
func (r *Reader) senders(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, p := range r.Parties().list {
		inside := p.row > 0 && r.page.Layout.Rows[p.row-1].Page == p.page && addressScore(r.page.Layout.Rows[p.row-1].Text) >= 2 // of an address over several lines
		if p.oneLine && !p.footer && !inside && p.page == 0 && value.HasLetters(p.Name.Text, 3) && value.HasDigit(p.street.Text) {
			out = append(out, r.page.LineValue(spec.Type, p.Name.Row, p.Name.At, p.Name.Text, weight.SenderLine))
		}
	}
	return out
}

// imprints gives the names of companies that stand beside words of a register in the lower
// part of a page, or behind a word for who runs a place; the former have this score.
func (r *Reader) imprints(spec doc.FieldSpec, score float64) []page.Scored {
	var out []page.Scored
	for i, rw := range r.page.Layout.Rows {
		if rw.Page > 0 && rw.Page < len(r.page.Layout.Pages)-1 {
			continue
		}
		low := r.isLow(rw)
		for _, c := range rw.Cells {
			s, text := score, rw.TextOf(c)
			if m := operator.FindStringIndex(text); m != nil {
				s += weight.Operator
				c = rw.SpanAt(rw.Starts[c.From]+m[1], rw.Starts[c.From]+len(text))
			} else if !low || !r.registerNear(i) || locale.Begins("partners", text) {
				continue
			}
			if name, at := companyIn(rw, c); name != "" && !locale.Has("banks", name) {
				out = append(out, r.page.LineValue(spec.Type, rw, at, name, s))
			}
		}
	}
	return out
}

// isLow says whether a row reaches into the lower part of its page, as does what runs up the edge.
func (r *Reader) isLow(rw *layout.Row) bool { return rw.Box[3] > r.down(rw.Page, imprintFrom) }

// registerNear says whether a word of a register stands on row i or within a few rows of it.
func (r *Reader) registerNear(i int) bool {
	for k := max(0, i-imprintRows); k <= min(len(r.page.Layout.Rows)-1, i+imprintRows); k++ {
		if r.page.Layout.Rows[k].Page == r.page.Layout.Rows[i].Page && locale.Has("registers", r.page.Layout.Rows[k].Text) {
			return true
		}
	}
	return false
}

// companyIn takes out of a cell the name that ends in a legal form: the words in capitals
// before it, and what hangs on it.
func companyIn(rw *layout.Row, c layout.Span) (string, layout.Span) {
	legal := func(i int) bool { // and not "sa" or "se" in a sentence, "t.n.v." before a name, nor the court of a register
		t := rw.Tokens[i].Text
		return value.LegalForm.MatchString(t) && (strings.ContainsFunc(t, unicode.IsUpper) || strings.Contains(t, ".")) && value.Squash(t) != "tnv" &&
			!court.MatchString(rw.TextOf(layout.Span{From: i, To: c.To})) && !entry.MatchString(rw.TextOf(layout.Span{From: c.From, To: i}))
	}
	end := c.From + 1
	for end < c.To && !legal(end) {
		end++
	}
	if end >= c.To {
		return "", layout.Span{}
	}
	at := layout.Span{From: end, To: end + 1}
	for at.From > c.From && end-at.From < 7 {
		t := rw.Tokens[at.From-1].Text
		first := []rune(strings.TrimLeft(t, `("'„“`))
		if strings.HasSuffix(t, ":") || strings.HasSuffix(t, ";") || strings.HasSuffix(t, "|") || len(first) == 0 {
			break
		}
		if !unicode.IsUpper(first[0]) && !unicode.IsDigit(first[0]) && !joins(t) {
			break
		}
		at.From--
	}
	for at.From < end && joins(rw.Tokens[at.From].Text) {
		at.From++
	}
	for at.To < c.To && at.To-end < 4 && (legal(at.To) || at.To+1 < c.To && joins(rw.Tokens[at.To].Text) && legal(at.To+1)) {
		at.To++ // "& Co. KG"
	}
	name := strings.TrimRight(rw.TextOf(at), ",;:·•-– ")
	if at.From == end || !value.HasLetters(value.LegalForm.ReplaceAllString(name, ""), 3) {
		return "", layout.Span{}
	}
	return name, at
}
