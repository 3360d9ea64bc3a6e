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

// ConfirmsSenderName reports whether the document itself confirms that name is the name of its sender. One confirmation is
// that the name appears in several kinds of place: header, footer, account holder or web address. Another is that
// the name is labelled as the seller while another name is labelled as the buyer. confidence is the extraction
// confidence of name, from 0 to 1.
func (r *Reader) ConfirmsSenderName(name string, confidence float64) bool {
	legal := hasLegalForm(name)
	if hasKeyword(name, "factors") || looksLikeStreet(name) || linked.MatchString(name) || r.hasLongerName(name) || r.addressedTwice(name) || !legal && !r.isCompleteName(name) {
		return false
	}
	if mayIncludeAddress(name) || r.contradictsSellerLabel(name) || r.isOnlyPayee(name) || r.mayBeHalfOfName(name) {
		return false
	}
	n := r.countNameLocations(name)
	return confidence >= sureName && n > 1 && (legal || r.appearsOutsideHeader(name) && !r.namesOtherCompany(name)) ||
		confidence >= knownName && n > 2 && legal ||
		(legal || confidence >= sureName) && r.isLabelledAsSeller(name)
}

// hasLongerName reports whether the document shows that the company name is incomplete. For example, "Ash GmbH" is
// incomplete if the page has "Ash GmbH & Co KG". A name without a legal form is incomplete if it also appears with
// one. The same holds if it appears with one more word, which may be an unknown legal form.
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

// isCompleteName reports whether name is the whole name in the seller's address block. It is false if a line
// between the name and the street could be a continuation of the name.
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

// isLabelledAsSeller reports whether name is the name in an address that is labelled as the seller's. Another
// address must be labelled as the buyer's, and OCR must have read the name with high confidence. A name that is
// not the first line of its address must include a legal form, because it could otherwise be part of the street.
func (r *Reader) isLabelledAsSeller(name string) bool {
	hasBuyerLabel := slices.ContainsFunc(r.parties().marks, func(m page.LabelMatch) bool { return roles[m.Field] == doc.PartyBuyer && m.Row.Page == 0 })
	if labelled, ok := r.labelledSellerName(); ok && hasBuyerLabel && equalNormalised(labelled.Text, name) &&
		(isCompany(name) || r.isAboveStreet(labelled)) {
		return labelled.Row.ConfOf(labelled.At) >= clearName
	}
	s, b := r.parties().byRole(doc.PartySeller)
	if s == nil || b == nil || s.role != doc.PartySeller || b.role != doc.PartyBuyer || s.name.Row == nil || !s.hasPlace() || !b.hasPlace() {
		return false
	}
	printed := s.name.name()
	return (hasLegalForm(name) || s.nameFirst()) && equalNormalised(printed.Text, name) && printed.Row.ConfOf(printed.At) >= clearName
}

// isAboveStreet reports whether name is on one line and the next line is a street, so that the name is complete.
func (r *Reader) isAboveStreet(name piece) bool {
	below := r.followColumn(name, down, 1)
	return len(below) > 0 && name.Text == name.Row.TextOf(name.At) && (looksLikeStreet(below[0].Text) || isOneLineAddress(below[0].Text))
}

// nameFirst reports whether only labels and their values appear above the name in the address.
func (p *party) nameFirst() bool {
	k := len(p.linesBelowName()) + 1
	return p.labelled || k >= len(p.lines) || isLabelOrContact(p.lines[k].cell().Text) || p.lines[k].label() != "" || containsNormalised(p.name.Text, p.lines[k].Text)
}

// namesOtherCompany reports whether the document mentions a company other than name and the buyer. Only a bank
// account holder or a name with a legal form counts. If there is such a company, name may be only a brand and not
// the sender of the invoice.
func (r *Reader) namesOtherCompany(name string) bool {
	if slices.ContainsFunc(r.accountHolders(doc.FieldSpec{Type: doc.Name}), func(c page.Scored) bool { return !eitherContainsOther(c.Value, name) }) {
		return true
	}
	b := r.parties().buyer
	return slices.ContainsFunc(r.cells(), func(c piece) bool {
		other := c.extractCompanyName().Text
		return len(c.Text) <= longestName && len(coreName(other)) >= leastName && !eitherContainsOther(other, name) && !hasKeyword(other, "banks") && !c.isSoftwareCredit() &&
			!r.onlyInBuyerAddress(c.Row, coreName(other)) && r.page.Site.CompanyByName(other) == nil &&
			!(b != nil && b.role == doc.PartyBuyer && eitherContainsOther(b.name.Text, other))
	})
}
