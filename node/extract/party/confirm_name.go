package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Thresholds for accepting a name as the sender's without review.
const (
	sureName  = 0.7 // confidence of a name found in two kinds of location
	knownName = 0.6 // confidence of a name with a legal form found in more than two
	clearName = 0.9 // OCR confidence of each word of a name found only once
)

// Proven reports whether the document itself confirms name as its sender. Either the name occurs in several kinds
// of location (header, footer, account holder, web address), or one label marks the name as the seller and another
// label marks the buyer. confidence is the name's extraction confidence, in 0..1.
func (r *Reader) Proven(name string, confidence float64) bool {
	legal := hasLegalForm(name)
	if hasKeyword(name, "factors") || looksLikeStreet(name) || linked.MatchString(name) || r.hasLongerName(name) || r.addressedTwice(name) || !legal && !r.isCompleteName(name) {
		return false
	}
	n := r.countNameLocations(name)
	return confidence >= sureName && n > 1 && (legal || r.appearsOutsideHeader(name) && !r.namesOtherCompany(name)) ||
		confidence >= knownName && n > 2 && legal ||
		(legal || confidence >= sureName) && r.isLabelledAsSeller(name)
}

// hasLongerName reports whether the page has a longer form of name: "Ash GmbH" & Co KG, or "Ash UG"
// (haftungsbeschränkt). A name without a legal form is only the brand if the page also has it with a legal form,
// or with one more word, which may be an unknown legal form.
func (r *Reader) hasLongerName(name string) bool {
	legal, n := hasLegalForm(name), len(strings.Fields(name))
	return slices.ContainsFunc(r.cells(), func(c piece) bool {
		_, after, found := strings.Cut(c.Text, name+" ")
		next, _, _ := strings.Cut(after, " ")
		words := strings.Fields(c.Text)
		oneMore := len(words) == n+1 && value.HasLetters(words[n], 3) && !value.HasDigit(c.Text) && equalNormalised(strings.Join(words[:n], " "), name)
		return next == "&" || oneMore && (!legal || words[n][0] == '(') ||
			!legal && (found && hasLegalForm(name+" "+next) || strings.HasPrefix(value.Squash(c.extractCompanyName().Text), value.Squash(name)))
	})
}

// sideBySide is the maximum distance in rows between the postcode lines of two addresses that count as side by
// side.
const sideBySide = 3

// addressedTwice reports whether name heads two side-by-side addresses on the first page, which are then the
// billing and the delivery address.
func (r *Reader) addressedTwice(name string) bool {
	var rows []int
	for _, p := range r.parties().list {
		if !p.footer && !p.oneLine && p.page == 0 && eitherContainsOther(p.name.Text, name) {
			rows = append(rows, p.row)
		}
	}
	return len(rows) > 1 && slices.Max(rows)-slices.Min(rows) <= sideBySide
}

// isCompleteName reports whether no line between name and the street in the seller's address could be a
// continuation of the name.
func (r *Reader) isCompleteName(name string) bool {
	s := r.parties().seller
	return s == nil || !containsNormalised(s.name.Text, name) || !slices.ContainsFunc(s.linesBelowName(), func(l piece) bool {
		return l != s.lines[0] && !l.isSupplementLine() && !looksLikeStreet(l.Text) && !strings.Contains(s.street.Text, l.Text)
	})
}

// appearsOutsideHeader reports whether name also occurs outside the header, the buyer's address and web addresses.
// The header and web addresses may show only the brand.
func (r *Reader) appearsOutsideHeader(name string) bool {
	own := coreName(name)
	return slices.ContainsFunc(r.rowsWith(own), func(rw *layout.Row) bool {
		return r.nameLocationOf(rw, own) != atHead && !r.onlyInBuyerAddress(rw, own) && containsNormalised(withoutDomains(rw.Text), own)
	})
}

// isLabelledAsSeller reports whether name was read with high confidence in an address under a seller label, while
// another address is under a buyer label. A name that is not the first line of the address needs a legal form, to
// distinguish it from part of the street.
func (r *Reader) isLabelledAsSeller(name string) bool {
	s, b := r.parties().byRole("seller")
	if s == nil || b == nil || s.role != "seller" || b.role != "buyer" || s.name.Row == nil || !s.hasPlace() || !b.hasPlace() {
		return false
	}
	printed := s.name.name()
	return (hasLegalForm(name) || s.nameFirst()) && equalNormalised(printed.Text, name) && printed.Row.ConfOf(printed.At) >= clearName
}

// nameFirst reports whether only labels and their values appear above the name in the address.
func (p *party) nameFirst() bool {
	k := len(p.linesBelowName()) + 1
	return p.labelled || k >= len(p.lines) || isLabelOrContact(p.lines[k].cell().Text) || p.lines[k].label() != "" || containsNormalised(p.name.Text, p.lines[k].Text)
}

// namesOtherCompany reports whether the page names an account holder, or a company with a legal form, that is
// neither name nor the buyer (whom a remittance slip also names). If so, the brand in the header is not the sender
// of the invoice.
func (r *Reader) namesOtherCompany(name string) bool {
	if slices.ContainsFunc(r.accountHolders(doc.FieldSpec{Type: doc.Name}), func(c page.Scored) bool { return !eitherContainsOther(c.Value, name) }) {
		return true
	}
	b := r.parties().buyer
	return slices.ContainsFunc(r.cells(), func(c piece) bool {
		other := c.extractCompanyName().Text
		return len(c.Text) <= longestName && len(coreName(other)) >= leastName && !eitherContainsOther(other, name) && !hasKeyword(other, "banks") &&
			!r.onlyInBuyerAddress(c.Row, coreName(other)) && r.page.Site.Named(other) == nil && !(b != nil && b.role == "buyer" && eitherContainsOther(b.name.Text, other))
	})
}
