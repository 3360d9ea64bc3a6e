package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// What a page has to say of a name before nobody need look whether it is the sender's.
const (
	sureName  = 0.7 // confidence of a name that two kinds of places vouch for
	knownName = 0.6 // of one with its legal form that more do
	clearName = 0.9 // how surely each word was read of a name that stands in one place
)

// Proven says whether a page proves who sends it: several kinds of places name him, or a caption says that he is the
// seller where another says who the buyer is.
func (r *Reader) Proven(spec doc.FieldSpec, name string, confidence float64) bool {
	legal := value.LegalForm.MatchString(name)
	if locale.Has("factors", name) || looksStreet(name) || webAddress.MatchString(name) || r.goesOnInBrackets(name) || r.goesOnBehind(name) || r.addressedTwice(name) {
		return false
	}
	if !legal && (!r.whole(name) || r.namedInFull(name)) {
		return false
	}
	n := r.Witnesses(name)
	return confidence >= sureName && n > 1 && (legal || r.signed(name) && !r.OtherCompany(spec, name)) ||
		confidence >= knownName && n > 2 && legal ||
		(legal || confidence >= sureName) && r.captioned(name)
}

// hasWordMore says whether a text is a name and one word more, which may be a legal form that is not known: "Ash Hardware Enterprise".
func hasWordMore(text, name string) bool {
	long, short := strings.Fields(text), strings.Fields(name)
	return len(long) == len(short)+1 && value.HasLetters(long[len(short)], 3) && !value.HasDigit(text) && value.Squash(strings.Join(long[:len(short)], " ")) == value.Squash(name)
}

// anyCell says whether a cell of the document is as asked for.
func (r *Reader) anyCell(is func(*layout.Row, layout.Span) bool) bool {
	return slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return is(rw, c) })
	})
}

// goesOnInBrackets says whether the page has a name elsewhere with a word in brackets behind it: "Ash UG (haftungsbeschränkt)".
func (r *Reader) goesOnInBrackets(name string) bool {
	return r.anyCell(func(rw *layout.Row, c layout.Span) bool {
		return strings.HasPrefix(rw.Tokens[c.To-1].Text, "(") && hasWordMore(rw.TextOf(c), name)
	})
}

// goesOnBehind says whether a line has more of a name than was read: "Ash GmbH" & Co KG, or "Ash" NV.
func (r *Reader) goesOnBehind(name string) bool {
	return slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		_, behind, ok := strings.Cut(rw.Text, name+" ")
		if !ok {
			return false
		}
		next, _, _ := strings.Cut(behind, " ")
		return next == "&" || !value.LegalForm.MatchString(name) && value.LegalForm.MatchString(name+" "+next)
	})
}

// sideBySide is how many rows the places of two addresses stand apart at most that one reads together.
const sideBySide = 3

// addressedTwice says whether two addresses beside each other have a name: the invoice goes to one of them, and the goods to the other.
func (r *Reader) addressedTwice(name string) bool {
	var rows []int
	for _, p := range r.Parties().list {
		if !p.footer && !p.oneLine && p.page == 0 && alikeParts(p.Name.Text, name) {
			rows = append(rows, p.row)
		}
	}
	return len(rows) > 1 && slices.Max(rows)-slices.Min(rows) <= sideBySide
}

// namedInFull says whether the page has a name elsewhere with its legal form: this is the brand alone then.
func (r *Reader) namedInFull(name string) bool {
	return r.anyCell(func(rw *layout.Row, c layout.Span) bool {
		full, _ := companyIn(rw, c)
		return full != "" && strings.HasPrefix(value.Squash(full), value.Squash(name)) || hasWordMore(rw.TextOf(c), name)
	})
}

// captioned says whether a name that was read clearly stands in an address under a caption of sellers, and another address
// under one of buyers.
func (r *Reader) captioned(name string) bool {
	s, b := r.Parties().seller, r.Parties().Buyer
	if s == nil || b == nil || s.role != "seller" || b.role != "buyer" || s.Name.Row == nil {
		return false
	}
	said, at := TrimName(Line{Row: s.Name.Row, At: s.Name.At, Text: s.Name.Text})
	return value.Squash(said) == value.Squash(name) && s.Name.Row.ConfOf(at) >= clearName
}

// whole says whether all lines between a name and its street in the seller's address are known not to go on with it.
func (r *Reader) whole(name string) bool {
	s := r.Parties().seller
	if s == nil || !strings.Contains(value.Squash(s.Name.Text), value.Squash(name)) {
		return true
	}
	k := slices.IndexFunc(s.lines, func(l layout.Piece) bool { return l.Row == s.Name.Row })
	return !slices.ContainsFunc(s.lines[min(1, max(k, 0)):max(k, 0)], func(l layout.Piece) bool {
		return !besideName(labelLeft(l)) && !careOf.MatchString(l.Text) && !looksStreet(l.Text) && !strings.Contains(s.street.Text, l.Text)
	})
}
