package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// findListedSeller returns the known supplier whose name the page prints as a possible seller, and the place of that
// name. It returns nil if there are several, or if the page has a likelier seller: a carrier or a manufacturer may be a
// known supplier too. identifiers and positions are the results of collectIdentifiers.
func (r *Reader) findListedSeller(identifiers []masterdata.Identifier, positions []piece) (found *masterdata.Supplier, at piece) {
	if r.page.FieldWithRole(doc.RoleSellerName) < 0 {
		return nil, piece{}
	}
	var names []piece
	var numbers []masterdata.Identifier // they may contradict a name
	for i, id := range identifiers {
		if id.Kind == masterdata.ByName && !id.Buyer {
			names = append(names, positions[i].withText(id.Value))
		} else if id.Kind == masterdata.ByVAT {
			numbers = append(numbers, id)
		}
	}
	for _, m := range r.findMentions() {
		names = append(names, m.piece)
	}
	for _, name := range names {
		id := masterdata.Identifier{Kind: masterdata.ByName, Value: name.Text}
		match := r.page.Site.Sender(append([]masterdata.Identifier{id}, numbers...))
		switch {
		case match.Supplier == nil || match.By != 0 || hasOtherLegalForm(match.Supplier, name.Text):
		case !r.mayBeListedSeller(name.Text, match.Supplier):
		case found == nil:
			found, at = match.Supplier, name
		case found.Name != match.Name:
			return nil, piece{}
		}
	}
	return found, at
}

// hasOtherLegalForm reports whether the printed name has a legal form that contradicts every name of s.
func hasOtherLegalForm(s *masterdata.Supplier, printed string) bool {
	return isLegalName(printed) && !slices.ContainsFunc(append([]string{s.Name}, s.Also...), func(name string) bool {
		return masterdata.SameName(name, printed) && (!isLegalName(name) || abbreviates(name, printed) || abbreviates(printed, name))
	})
}

// abbreviates reports whether the name short results from leaving out letters of long, as "Ash Ltd" from "Ash Limited".
func abbreviates(short, long string) bool {
	rest, found := value.Squash(long), true
	for _, letter := range value.Squash(short) {
		if _, rest, found = strings.Cut(rest, string(letter)); !found {
			break
		}
	}
	return found
}

// mayBeListedSeller reports whether the page prints name, which belongs to s, where a seller's name may stand, and
// presents no other party more clearly as its issuer.
func (r *Reader) mayBeListedSeller(name string, s *masterdata.Supplier) bool {
	c := r.findName(name)
	own := r.rateStanding(c, name)
	isLikelier := func(o *contender) bool {
		return !s.MatchesName(o.name.Text) && (o.signs&^legalForm).weight() >= (c.signs&^legalForm).weight()
	}
	if own == notASeller || slices.ContainsFunc(r.otherBusinesses(c, name), isLikelier) {
		return false
	}
	isMarked := own == stated || c.signs.has(branding|headsAddress) || slices.ContainsFunc(c.mentions, r.followsSellerLabel)
	return !slices.ContainsFunc(r.contenders(), func(o *contender) bool {
		isOther := o.party() != c.party() && !s.MatchesName(o.name.Text)
		return isOther && (r.isConfirmed(o) || !isMarked && o.signs.has(letterhead) && !o.signs.has(addressee|slogan))
	})
}
