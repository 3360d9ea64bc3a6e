package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
	"github.com/recto-edge/recto/node/extract/value"
)

// A document names its sender several times: in the header, in the footer, as account holder, and in web and
// e-mail addresses. Each kind of location counts as one confirmation of a name. A logo, a slogan or a guest's name
// has none.

// crossCheckedNames is the number of top-ranked names that are cross-checked.
const crossCheckedNames = 6

// nameLocation is a kind of location in which a document names a company.
type nameLocation int

const (
	atHead     nameLocation = iota
	atFoot                  // or anywhere else below the header
	ofAccount               // as account holder
	overWindow              // in a single-line return address, as above an envelope window
	inRegister              // next to register details in the lower part of a page
	inSite                  // a web or e-mail domain contains the name, or the reverse
	isSite                  // a domain equals the name exactly
)

// countNameLocations returns the number of different kinds of location in which the document has name, such as
// header, footer, account holder and web address.
func (r *Reader) countNameLocations(name string) int {
	core := coreName(name)
	if len(core) < leastName {
		return 0
	}
	locations := map[nameLocation]bool{}
	for _, domain := range r.domainNames() {
		if eitherContainsOther(core, domain) {
			locations[inSite] = true
		}
		if domain == core {
			locations[isSite] = true
		}
	}
	for _, rw := range r.rowsWith(core) {
		if r.onlyInBuyerAddress(rw, core) || r.onlyInSoftwareCredit(rw, core) {
			continue
		}
		if locations[r.nameLocationOf(rw, core)] = true; r.inImprint(rw) {
			locations[inRegister] = true
		}
	}
	return len(locations)
}

// nameLocationOf classifies where the row rw, which contains the normalised company name, is: at an account holder
// label, in a return address, in the header or elsewhere.
func (r *Reader) nameLocationOf(rw *layout.Row, name string) nameLocation {
	switch {
	case accountHolder.MatchString(rw.Text):
		return ofAccount
	case slices.ContainsFunc(r.parties().list, func(p *party) bool {
		return p.oneLine && !p.footer && p.name.Row == rw && containsNormalised(p.name.Text, name)
	}):
		return overWindow
	case rw.Page == 0 && rw.Box[3] < r.yAtPercent(0, headTo):
		return atHead
	}
	return atFoot
}

// rowsWith returns the rows whose normalised text contains name, which must be normalised too.
func (r *Reader) rowsWith(name string) []*layout.Row {
	var out []*layout.Row
	for i, rw := range r.page.Layout.Rows {
		if i == len(r.forms) {
			r.forms = append(r.forms, value.Squash(rw.Text))
		}
		if strings.Contains(r.forms[i], name) {
			out = append(out, rw)
		}
	}
	return out
}

// onlyInBuyerAddress reports whether rw crosses the buyer's address and has name in no cell outside that address.
func (r *Reader) onlyInBuyerAddress(rw *layout.Row, name string) bool {
	b := r.parties().buyer
	return b != nil && rw.Page == b.page && inRow(rw.Box, b.box) &&
		!slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			return !inColumn(rw.BoxOf(c), b.box) && containsNormalised(rw.TextOf(c), name)
		})
}

// onlyInSoftwareCredit reports whether rw has the normalised name only in the credit of the invoicing software.
func (r *Reader) onlyInSoftwareCredit(rw *layout.Row, name string) bool {
	return hasKeyword(rw.Text, "software credits") && !slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
		cell := pieceAt(rw, c)
		return containsNormalised(cell.Text, name) && !cell.isSoftwareCredit()
	})
}

// RerankByEvidence re-ranks the candidates for the sender's name by how widely each appears in the document. It counts the
// kinds of place that show the name: header, footer, account holder and web address. The best-supported name is
// expanded to its full form and moved to the front. It returns the new ranking.
func (r *Reader) RerankByEvidence(ranked []page.Scored) []page.Scored {
	if len(ranked) == 0 {
		return ranked
	}
	best, locations := r.mostConfirmedName(ranked)
	first := r.refineName(ranked[best], locations, ranked)
	if first.Value == ranked[0].Value {
		return ranked
	}
	first.Score = max(first.Score, ranked[0].Score)
	return append([]page.Scored{first}, slices.DeleteFunc(slices.Clone(ranked), func(c page.Scored) bool { return c.Value == first.Value })...)
}

// mostConfirmedName picks the candidate for the sender's name that appears most widely in the document. It counts
// the kinds of place that show each name: header, footer, account holder and web address. best is the winner's
// index in ranked, and locations is its count. best is 0 unless another name clearly beats ranked[0].
func (r *Reader) mostConfirmedName(ranked []page.Scored) (best, locations int) {
	top := ranked[0]
	locations, topLegal := r.countNameLocations(top.Value), hasLegalForm(top.Value)
	for k := 1; k < min(len(ranked), crossCheckedNames) && ranked[k].Score >= weight.OutvotedFrom*top.Score; k++ {
		c, legal := ranked[k], hasLegalForm(ranked[k].Value)
		// A bank's full name appears next to the account, and a brand occurs more often than the company behind
		// it.
		if hasKeyword(c.Value, "banks") && !hasKeyword(top.Value, "banks") || topLegal && !legal {
			continue
		}
		fuller := best == 0 && c.Score >= weight.VouchedFrom*top.Score && legal && !topLegal
		if n := r.countNameLocations(c.Value); n > locations+1 || fuller && n > max(locations, 1) {
			best, locations = k, n
		}
	}
	return best, locations
}
