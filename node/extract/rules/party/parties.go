package party

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// party is a postal address found in the document, with the role of its owner.
type party struct {
	role doc.Party // PartyNone if unknown
	// name, street, city and land are the printed texts of the address. city is the postcode line, and land is the
	// country.
	name, street, city, land piece
	lines                    []piece // the text lines above the postcode line, nearest first
	place
	page, row       int     // indexes of the page and row of the postcode line
	box             doc.Box // from the name to the postcode line
	oneLine, headed bool    // oneLine: name and address share one line; headed: the address is one line, under the name
	footer, note    bool    // footer: the address is in the page footer; note: contact details are next to it
	payee           bool    // follows words such as "Remit payment to"
	addressed       bool    // has an attention line, so it is the recipient's
	labelled        bool    // the name is the first line under a label
	entry           bool    // only a name after its label, as in a form; the next line is another entry
	registered      bool    // is a company's registered office
}

// parties holds all addresses of a document and the two chosen as seller and buyer.
type parties struct {
	list          []*party
	seller, buyer *party
	ownIssuer     *masterdata.Company // see issuingOwnCompany
	own           *party              // the own address with the most marks of an issuer, or nil; see countIssuerMarks
	ownMarks      int                 // the number of these marks
	nameOnly      []*party            // the names under a buyer's label that have no address
	stated        statedNames         // see findStatedNames
	marks         []page.LabelMatch   // the address labels found, such as "Bill to"; Field is an index into roles
}

// parties returns the postal addresses of the document with their roles assigned. The result is cached.
func (r *Reader) parties() *parties {
	if r.found != nil {
		return r.found
	}
	r.found = &parties{marks: r.findRoleLabels(), stated: r.findStatedNames()}
	for _, c := range r.cells() {
		if !value.HasDigit(c.Text) {
			continue // no postcode
		}
		p := r.parseSingleCellAddress(c)
		if p == nil {
			p = r.parseAddressEndingAt(c.afterLabel())
		}
		if p != nil {
			r.found.list = append(r.found.list, p)
		}
	}
	r.found.dropStreets()
	r.found.nameOnly = r.readLabelledBlocks(r.found)
	r.applyStatedBuyer(r.found)
	r.assignRoles(r.found)
	if r.found.buyer == nil && len(r.found.nameOnly) > 0 {
		r.found.buyer = r.found.nameOnly[0]
	}
	return r.found
}

// dropStreets removes false addresses from the list. A street line such as "64731 James Branch" can be mistaken
// for a postcode and town, and so for the last line of an address. An address is removed if its postcode line is
// really the street of the address below, and it has no street of its own.
func (ps *parties) dropStreets() {
	streets := map[cellPosition]bool{}
	for _, p := range ps.list {
		if len(p.lines) > 0 && p.lines[0] != p.city && !strings.HasPrefix(p.city.Text, p.postcode) {
			streets[p.lines[0].position()] = true
		}
	}
	ps.list = slices.DeleteFunc(ps.list, func(p *party) bool {
		return streets[p.city.position()] && strings.HasPrefix(p.city.Text, p.postcode) && !looksLikeStreet(p.street.Text)
	})
}

// hasPlace reports whether the address was found by its postcode line and not only by its label.
func (p *party) hasPlace() bool { return p.postcode != "" }

// BuyerCountry returns the country of the buyer's address, or "" if the document does not show it.
func (r *Reader) BuyerCountry() string {
	if b := r.parties().buyer; b != nil {
		return b.country
	}
	return ""
}

// partyAt starts a new postal address from its postcode line, such as "80333 München". line is that text on the
// page, and pl is its parsed postcode, town and country. The name and street are left empty.
func (r *Reader) partyAt(line piece, pl place) *party {
	rw := line.Row
	return &party{place: pl, city: line, page: rw.Page, row: rw.Index, box: line.box(), footer: rw.Box[1] > r.yAtPercent(rw.Page, footerFrom)}
}

// The number of address lines read above and below the postcode line.
const (
	linesAbove = 6
	linesBelow = 5
)

// parseAddressEndingAt parses the multi-line address whose last line is line. It returns nil if there is no such
// address.
func (r *Reader) parseAddressEndingAt(line piece) *party {
	pl, ok := parsePlace(line.Text)
	if !ok && !isCodeAlone(line.Text) {
		return nil
	}
	p, above := r.partyAt(line, pl), r.followColumn(line, up, linesAbove)
	if cells, k := line.Row.Cells, line.Row.Tokens[line.At.From].Cell; len(above) == 0 && k > 1 && looksLikeStreet(line.Row.TextOf(cells[k-1])) {
		above = []piece{pieceAt(line.Row, cells[k-1]), pieceAt(line.Row, cells[k-2])} // side by side, as in a footer
	}
	if !ok && len(above) > 2 && locale.Is("counties", above[0].Text) {
		above = above[1:]
	}
	if !ok && len(above) > 1 {
		both := above[0].Text + " " + line.Text
		if isLabelOrContact(both) { // "Customer" above "ID 60013" is not a town in Idaho
			return nil
		}
		p.place, ok = parsePlace(both)
		p.city, above = above[0], above[1:]
	}
	if len(above) == 0 || !ok {
		return nil
	}
	p.lines, p.street, p.name = above, r.streetFromBlock(above), nameFromBlock(above)
	if p.isBritish() {
		p.street = withBuildingLines(p.street, p.name, above)
	}
	for _, a := range above[:min(len(p.linesBelowName())+1, len(above))] {
		p.box = p.box.Union(a.box())
		p.addressed = p.addressed || beginsWithKeyword(a.cell().Text, "attention")
	}
	toLabel := above[:min(len(p.linesBelowName())+2, len(above))]
	p.payee = slices.ContainsFunc(toLabel, func(l piece) bool { return hasKeyword(l.cell().Text, "cheque payees") })
	for _, b := range r.followColumn(line, down, linesBelow) {
		name, _, _ := strings.Cut(b.Text, " - ") // a region may follow
		if code, ok := value.CanonicalCountry(strings.Trim(name, " .,")); ok && p.land.Row == nil && b.Row.Index <= p.row+2 {
			p.land, p.country = b, cmp.Or(p.country, code)
		}
		// Tax numbers do not count, because they also appear under buyer addresses.
		p.note = p.note || hasKeyword(b.cell().Text, "reached by", "company numbers") || linked.MatchString(b.Text) || isPhone(b.Text)
	}
	return p
}

// isPhone reports whether s is an unlabelled telephone number. It excludes dates, which may also start with a
// zero.
func isPhone(s string) bool {
	return page.BareNumber.MatchString(s) && !slices.ContainsFunc(value.FindDates(s, value.Hints{}), func(d value.DateSpan) bool { return d.End-d.Start == len(s) })
}

var (
	// office matches a company's registered office within a sentence.
	office = locale.NewPattern(`(?i){registered offices}\s*(?:: ?|– |- )*([^:]*?)(?:\.(?:\s|$)|$)`)
	// firstSentence matches the first of several sentences if it ends in a postcode, or in a postcode and town.
	firstSentence = pattern.New(`^(.{12,130}?(?:\d[A-Z]{2}|\d{4,5} \p{Lu}[\p{L}\- ]+))\. +\p{Lu}`)
)

// longestLine is the length limit, in bytes, of a single-line address.
const longestLine = 140

// parseSingleCellAddress parses a postal address that is printed on one line, in a single cell. It returns nil if
// the cell holds no address. The name may be part of the address, as in the return address of an envelope window.
// Otherwise the name is taken from earlier in the cell or from the lines above, as in a letterhead.
func (r *Reader) parseSingleCellAddress(cell piece) *party {
	line, registered := cell, office.FindStringSubmatch(cell.Text)
	if registered != nil {
		line = cell.narrowTo(registered[1])
	}
	a, ok := parseOneLine(line.Text)
	if m := firstSentence.FindStringSubmatch(line.Text); !ok && m != nil { // a footer line may continue with register details
		line = line.narrowTo(m[1])
		a, ok = parseOneLine(line.Text)
	}
	if bare := line.afterLabel(); bare != line && (!ok || isLabelOrContact(a.name)) {
		line = bare
		a, ok = parseOneLine(line.Text)
	}
	if !ok || len(line.Text) >= longestLine || a.name != "" && len(a.name) < 3 {
		return nil
	}
	p := r.partyAt(line, a.place)
	p.street, p.oneLine, p.headed, p.registered = line.withText(a.street), a.name != "", a.name == "", registered != nil
	if p.oneLine {
		role, name := cutBareRoleLabel(a.name)
		p.role, a.name = r.roleOnDocument(strings.TrimSuffix(a.name, name), role), name
		p.name, p.labelled = line.withText(a.name), startsWithRoleLabel(cell.Text)
		return p
	}
	if p.name = pieceAt(cell.Row, layout.Span{From: cell.At.From, To: line.At.From}).extractCompanyName(); p.name.Row != nil {
		return p
	}
	above := r.followColumn(line, up, linesAbove-2)
	if len(above) == 0 {
		above = r.followColumn(cell, up, linesAbove-2)
	}
	p.lines = slices.Insert(above, 0, line)
	if name := nameFromBlock(p.lines); name.Row != cell.Row {
		p.name = name
	}
	return p
}
