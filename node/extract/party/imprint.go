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
)

// An imprint is what the law asks for on the papers of a company: its name with the legal
// form and where it is registered, mostly in small print at the foot. It names the seller
// where the head shows a brand or a branch.

var (
	register  = locale.NewPattern(`(?i){registers}`)
	operator  = regexp.MustCompile(`(?i)\b(betreiber(in)?|betrieben von|operated by|owned by|exploité par|exploitant)\b\s*:?\s*`)
	partner   = regexp.MustCompile(`(?i)^(phG|pers\.? ?haft\pL*|persönlich haftende\pL*|Komplementär\pL*|general partner)\b`) // of a company, and a company itself
	court     = regexp.MustCompile(`^AG [^\t]{3,30}? ?HR ?[AB]`)
	entry     = regexp.MustCompile(`HR ?[AB] ?[\d ]+(, ?)?$`) // in the register, which a court keeps: "HRB 4711 AG Kiel"
	bankName  = locale.NewPattern(`(?i){banks}`)
	nameJoins = map[string]bool{"&": true, "+": true, "-": true, "–": true, "und": true, "and": true, "et": true, "e": true, "y": true, "de": true, "of": true, "für": true, "van": true}
)

const (
	imprintRows  = 2    // rows from a name to the word of a register
	imprintFrom  = 60   // where imprints begin, in hundredths of the page's height
	imprintScore = 0.85 // above what a head's line of a company gets
	imprintAside = 0.68 // above what an address gets that nothing says to be the seller's
	senderScore  = 0.82
	operatorMore = 0.05 // where the page says who runs the place
)

// senders gives the names that begin a sender's address on one line, as over the window of
// an envelope.
func (r *Reader) senders(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, p := range r.Parties().list {
		inside := p.row > 0 && r.page.Layout.Rows[p.row-1].Page == p.page && addressScore(r.page.Layout.Rows[p.row-1].Text) >= 2 // of an address over several lines
		if p.oneLine && !p.footer && !inside && p.page == 0 && value.HasLetters(p.Name.Text, 3) && value.HasDigit(p.street.Text) {
			out = append(out, r.page.LineValue(spec.Type, p.Name.Row, p.Name.At, p.Name.Text, senderScore))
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
				s += operatorMore
				c = rw.SpanAt(rw.Starts[c.From]+m[1], rw.Starts[c.From]+len(text))
			} else if !low || !r.registerNear(i) || partner.MatchString(text) {
				continue
			}
			if name, at := companyIn(rw, c); name != "" && !bankName.MatchString(name) {
				out = append(out, r.page.LineValue(spec.Type, rw, at, name, s))
			}
		}
	}
	return out
}

// isLow says whether a row reaches into the lower part of its page, as does what runs up the edge.
func (r *Reader) isLow(rw *layout.Row) bool {
	_, height := r.page.Extent(r.page.Layout.Pages[rw.Page])
	return rw.Box[3] > imprintFrom*height/100
}

// registerNear says whether a word of a register stands on row i or within a few rows of it.
func (r *Reader) registerNear(i int) bool {
	for k := max(0, i-imprintRows); k <= min(len(r.page.Layout.Rows)-1, i+imprintRows); k++ {
		if r.page.Layout.Rows[k].Page == r.page.Layout.Rows[i].Page && register.MatchString(r.page.Layout.Rows[k].Text) {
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
	end := -1
	for i := c.From; i < c.To && end < 0; i++ {
		if legal(i) && i > c.From {
			end = i
		}
	}
	if end < 0 {
		return "", layout.Span{}
	}
	at := layout.Span{From: end, To: end + 1}
	for at.From > c.From && end-at.From < 7 {
		t := rw.Tokens[at.From-1].Text
		first := []rune(strings.TrimLeft(t, `("'„“`))
		if strings.HasSuffix(t, ":") || strings.HasSuffix(t, ";") || strings.HasSuffix(t, "|") || len(first) == 0 {
			break
		}
		if !unicode.IsUpper(first[0]) && !unicode.IsDigit(first[0]) && !nameJoins[t] {
			break
		}
		at.From--
	}
	for at.From < end && nameJoins[rw.Tokens[at.From].Text] {
		at.From++
	}
	for at.To < c.To && at.To-end < 4 && (legal(at.To) || at.To+1 < c.To && nameJoins[rw.Tokens[at.To].Text] && legal(at.To+1)) {
		at.To++ // "& Co. KG"
	}
	if at.From == end {
		return "", layout.Span{}
	}
	name := strings.TrimRight(rw.TextOf(at), ",;:·•-– ")
	if _, l := value.Counts(value.LegalForm.ReplaceAllString(name, "")); l < 3 {
		return "", layout.Span{}
	}
	return name, at
}
