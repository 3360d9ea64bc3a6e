package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// What a page has to say of a name before nobody need look whether it is the sender's.
const (
	sureName  = 0.7 // confidence of a name that two kinds of places vouch for
	knownName = 0.6 // of one with its legal form that more do
	clearName = 0.9 // how surely each word was read of a name that stands in one place
)

// Proven says whether a page proves who sends it: several kinds of places name them, or a caption says that they are the
// seller where another says who the buyer is.
func (r *Reader) Proven(name string, confidence float64) bool {
	legal := hasForm(name)
	if has(name, "factors") || looksStreet(name) || linked.MatchString(name) || r.hasMore(name) || r.addressedTwice(name) || !legal && !r.whole(name) {
		return false
	}
	n := r.witnesses(name)
	return confidence >= sureName && n > 1 && (legal || r.signed(name) && !r.otherCompany(name)) ||
		confidence >= knownName && n > 2 && legal ||
		(legal || confidence >= sureName) && r.captioned(name)
}

// hasMore says whether the page has more of a name than was read: "Ash GmbH" & Co KG, or "Ash UG" (haftungsbeschränkt). A name without
// a legal form is only the brand where the page has it with one, or with one word more, which may be a form that is not known.
func (r *Reader) hasMore(name string) bool {
	legal, n := hasForm(name), len(strings.Fields(name))
	return slices.ContainsFunc(r.cells(), func(c piece) bool {
		_, behind, found := strings.Cut(c.Text, name+" ")
		next, _, _ := strings.Cut(behind, " ")
		words := strings.Fields(c.Text)
		oneMore := len(words) == n+1 && value.HasLetters(words[n], 3) && !value.HasDigit(c.Text) && alike(strings.Join(words[:n], " "), name)
		return next == "&" || oneMore && (!legal || words[n][0] == '(') ||
			!legal && (found && hasForm(name+" "+next) || strings.HasPrefix(value.Squash(c.company().Text), value.Squash(name)))
	})
}

// sideBySide is how many rows the places of two addresses stand apart at most that one reads together.
const sideBySide = 3

// addressedTwice says whether two addresses beside each other have a name: the invoice goes to one of them, and the goods to the other.
func (r *Reader) addressedTwice(name string) bool {
	var rows []int
	for _, p := range r.parties().list {
		if !p.footer && !p.oneLine && p.page == 0 && alikeParts(p.name.Text, name) {
			rows = append(rows, p.row)
		}
	}
	return len(rows) > 1 && slices.Max(rows)-slices.Min(rows) <= sideBySide
}

// whole says whether all lines between a name and its street in the seller's address are known not to go on with it.
func (r *Reader) whole(name string) bool {
	s := r.parties().seller
	return s == nil || !holds(s.name.Text, name) || !slices.ContainsFunc(s.underName(), func(l piece) bool {
		return l != s.lines[0] && !l.between() && !looksStreet(l.Text) && !strings.Contains(s.street.Text, l.Text)
	})
}

// signed says whether a firm names itself so where it says who it is: its head and its web address have its brand.
func (r *Reader) signed(name string) bool {
	own := coreOf(name)
	return slices.ContainsFunc(r.rowsWith(own), func(rw *layout.Row) bool {
		return r.placeOf(rw, own) != atHead && !r.inBuyer(rw, own) && holds(withoutSites(rw.Text), own)
	})
}

// captioned says whether a name that was read clearly stands in an address under a caption of sellers, and another address
// under one of buyers. Only its legal form tells a name that is not the first line there from a part of the street.
func (r *Reader) captioned(name string) bool {
	s, b := r.parties().of("seller")
	if s == nil || b == nil || s.role != "seller" || b.role != "buyer" || s.name.Row == nil || !s.hasPlace() || !b.hasPlace() {
		return false
	}
	said := s.name.name()
	return (hasForm(name) || s.nameFirst()) && alike(said.Text, name) && said.Row.ConfOf(said.At) >= clearName
}

// nameFirst says whether nothing stands over the name of an address but captions and what they lead to.
func (p *party) nameFirst() bool {
	k := len(p.underName()) + 1
	return p.labelled || k >= len(p.lines) || isCaption(p.lines[k].cell().Text) || p.lines[k].label() != "" || holds(p.name.Text, p.lines[k].Text)
}

// otherCompany says whether the page names a company by its legal form, or the holder of an account, that is neither this one
// nor the buyer, whom a slip to be sent back names as well: the brand at the head is not who sends the bill then.
func (r *Reader) otherCompany(name string) bool {
	if slices.ContainsFunc(r.accountHolders(doc.FieldSpec{Type: doc.Name}), func(c page.Scored) bool { return !alikeParts(c.Value, name) }) {
		return true
	}
	b := r.parties().buyer
	return slices.ContainsFunc(r.cells(), func(c piece) bool {
		other := c.company().Text
		return len(c.Text) <= longestName && len(coreOf(other)) >= leastName && !alikeParts(other, name) && !has(other, "banks") &&
			!r.inBuyer(c.Row, coreOf(other)) && r.page.Site.Named(other) == nil && !(b != nil && b.role == "buyer" && alikeParts(b.name.Text, other))
	})
}
