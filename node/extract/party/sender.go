package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// Sender is the supplier of the site who sent a document.
type Sender struct {
	site.Sender
	Name string       // of the supplier, whole, as the list or the page has it better
	At   layout.Piece // where the page has this name, or else what proves the supplier
	// Own is the company of the site that wrote the document itself: it buys nothing with it.
	Own *site.Company
	// For is the company of the site that the document names as buyer.
	For *site.Company
}

// Sender says who sent the document, as far as the site knows them.
func (r *Reader) Sender() Sender {
	if r.sender != nil {
		return *r.sender
	}
	r.sender = &Sender{}
	if r.page.Site == nil {
		return *r.sender
	}
	if b := r.Parties().Buyer; b != nil {
		r.sender.For = r.page.Site.Named(b.Name.Text)
	}
	if by := r.writer(); by != nil {
		if r.sender.For == nil { // else one of ours buys from another
			r.sender.Own = by
		}
		return *r.sender
	}
	ms, at := r.marks()
	r.sender.Sender = r.page.Site.Sender(ms)
	if s := r.sender; s.Supplier != nil {
		s.Name, s.At = s.Supplier.Name, at[s.By]
		s.Proven = s.Proven && !r.namesAnother(s.Supplier, ms) && !r.forAnother(s.Sender, ms)
		r.nameAsPrinted(s, ms, at)
	}
	return *r.sender
}

// nameAsPrinted takes the place where the page names a supplier in full, and its spelling where the list lacks the legal form, or has
// a letter otherwise than several places on the page. These were read beyond doubt.
func (r *Reader) nameAsPrinted(s *Sender, ms []site.Mark, at []layout.Piece) {
	legal := value.LegalForm.MatchString
	for i, m := range ms {
		if m.Kind != site.ByName || m.Buyer || !s.Called(m.Value) {
			continue
		}
		same := site.SameName(m.Value, s.Supplier.Name)
		misspelt := !same && !slices.ContainsFunc(s.Also, func(a string) bool { return site.SameName(a, m.Value) }) && legal(m.Value) == legal(s.Supplier.Name)
		clear := at[i].Row.ConfOf(at[i].At) >= value.CertainWord
		if clear && (misspelt && r.rowsWith(coreOf(m.Value)) > 1 || same && legal(m.Value) && !legal(s.Supplier.Name)) {
			s.Name, s.At = m.Value, at[i]
			return
		}
		if value.Squash(m.Value) == value.Squash(s.Supplier.Name) {
			s.At = at[i]
			return
		}
	}
}

// namesAnother says whether the page names a company in full and nowhere the supplier whose number it has: one of the two is
// wrong in the list.
func (r *Reader) namesAnother(s *site.Supplier, ms []site.Mark) bool {
	if slices.ContainsFunc(ms, func(m site.Mark) bool { return m.Kind == site.ByName && !m.Buyer && s.Called(m.Value) }) {
		return false
	}
	return r.OtherCompany(doc.FieldSpec{Type: doc.Name}, s.Name)
}

// markKinds are the types of values by which somebody may be known.
var markKinds = map[doc.FieldType]site.Kind{doc.VATID: site.ByVAT, doc.IBAN: site.ByAccount, doc.Phone: site.ByPhone, doc.Email: site.ByDomain}

// forAnother says whether a supplier may only be named on the paper of somebody else: a marketplace sends the invoices of its
// sellers, whose numbers stand there too, and a dealer gives the telephone of who made the goods.
func (r *Reader) forAnother(s site.Sender, ms []site.Mark) bool {
	if by := ms[s.By]; by.Kind != site.ByVAT && !(by.Kind == site.ByNumber && by.Captioned) {
		return r.OtherCompany(doc.FieldSpec{Type: doc.Name}, s.Name)
	}
	seller := r.Parties().seller
	own := seller != nil && s.Called(seller.Name.Text)
	return slices.ContainsFunc(ms, func(m site.Mark) bool {
		if m.Kind != site.ByVAT || m.Buyer || r.page.Site.Ours(m) != nil || slices.Contains(s.VAT, value.Compact(m.Value)) {
			return false
		}
		return !own || slices.ContainsFunc(s.VAT, func(v string) bool { return value.VATCountry(v) == value.VATCountry(m.Value) })
	})
}

// longestName is how long a cell may be that is nothing but a name.
const longestName = 80

// marks gives all by which somebody may be known on the first two pages and the last one, with where each stands.
func (r *Reader) marks() (ms []site.Mark, at []layout.Piece) {
	add := func(k site.Kind, v string, rw *layout.Row, s layout.Span, captioned bool) {
		ms = append(ms, site.Mark{Kind: k, Value: v, Buyer: r.IsBuyers(rw, s), Captioned: captioned})
		at = append(at, layout.Piece{Row: rw, At: s, Text: rw.TextOf(s)})
	}
	for _, c := range r.page.Candidates {
		if k := markKinds[c.Type]; k != "" {
			add(k, c.Value, r.page.Layout.Rows[c.Row], c.At, false)
		}
	}
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 1 && rw.Page < len(r.page.Layout.Pages)-1 {
			continue
		}
		for _, m := range linked.FindAllStringSubmatchIndex(rw.Text, -1) {
			if domain := rw.Text[m[2]:m[3]]; rw.Text[m[0]] != '@' && strings.Contains(domain, ".") { // mail is among the candidates
				add(site.ByDomain, domain, rw, rw.SpanAt(m[2], m[3]), false)
			}
		}
		for _, n := range numbersOn(rw) {
			add(site.ByNumber, rw.TextOf(n), rw, n, taxed.MatchString(rw.Text))
		}
		for _, c := range rw.Cells {
			text := rw.TextOf(c)
			if len(text) > longestName || !value.HasLetters(text, 3) {
				continue
			}
			name, span := TrimName(lineAt(rw, c))
			add(site.ByName, name, rw, span, false)
			if company, span := companyIn(rw, c); company != "" && company != name {
				add(site.ByName, company, rw, span, false)
			}
		}
	}
	for _, p := range r.Parties().list {
		if p.city.Row == nil {
			continue
		}
		add(site.ByPostcode, p.place.postcode, p.city.Row, p.city.At, false)
		if p.Name.Row != nil {
			add(site.ByName, p.Name.Text, p.Name.Row, p.Name.At, false)
		}
	}
	return ms, at
}

// taxed are words beside numbers of registers and tax offices.
var taxed = locale.NewPattern(`(?i){registers}|{company numbers}|{tax numbers}`)

// leastDigits is how many digits a number has by which a company is known.
const leastDigits = 6

// numbersOn gives what may be numbers of companies on a row, whose digits may stand in groups: 999 900 012.
func numbersOn(rw *layout.Row) []layout.Span {
	var out []layout.Span
	for i := 0; i < len(rw.Tokens); {
		to, n := i, 0
		for ; to < len(rw.Tokens) && rw.Tokens[to].Cell == rw.Tokens[i].Cell; to++ {
			digits, letters := value.Counts(rw.Tokens[to].Text)
			if digits == 0 || letters > 3 || strings.HasSuffix(rw.Tokens[to].Text, ":") {
				break
			}
			n += digits
		}
		if n >= leastDigits {
			out = append(out, layout.Span{From: i, To: to})
		}
		i = max(to, i+1)
	}
	return out
}

// IsBuyers says whether a part of a row stands in the buyer's address, or under it in its column.
func (r *Reader) IsBuyers(rw *layout.Row, at layout.Span) bool {
	b := r.Parties().Buyer
	if b == nil || rw.Page != b.page || b.role != "buyer" && !b.addressed { // a receipt may name a shop and its head office
		return false
	}
	box := rw.BoxOf(at)
	if box[1] < b.box[3] && box[3] > b.box[1] && box[0] < b.box[2] && box[2] > b.box[0] {
		return true
	}
	return rw.Index <= b.row+underBuyer && r.under(b, page.Candidate{Page: rw.Page, Row: rw.Index, Box: box, At: at})
}

// underBuyer is how many rows under the buyer's address may tell more of him.
const underBuyer = 4

// writer gives the company of the site on whose paper a document is: its numbers are the only ones at the foot, and the page
// says how to reach it. nil for others' papers.
func (r *Reader) writer() *site.Company {
	var by *site.Company
	reached := false
	for _, c := range r.page.Candidates {
		kind := markKinds[c.Type]
		own := r.page.Site.Ours(site.Mark{Kind: kind, Value: c.Value})
		switch kind {
		case site.ByPhone, site.ByDomain:
			reached = reached || own != nil
		case site.ByVAT, site.ByAccount:
			if c.Box[1] < r.down(c.Page, footerFrom) {
				continue
			}
			if own == nil {
				return nil
			}
			by = own
		}
	}
	if !reached {
		return nil
	}
	return by
}

// setOurs makes the companies of the site buyers among the addresses, unless they wrote the paper, a caption says who buys, or
// all are ours.
func (r *Reader) setOurs(p *parties) {
	if len(r.page.Site.Companies()) == 0 {
		return
	}
	ours := func(x *party) *site.Company { return r.page.Site.Named(x.Name.Text) }
	by := r.writer()
	others := slices.ContainsFunc(p.list, func(x party) bool { return ours(&x) == nil })
	if by == nil && (!others || p.Buyer != nil && p.Buyer.role == "buyer" && ours(p.Buyer) == nil) {
		return
	}
	for i := range p.list {
		x := &p.list[i]
		switch c := ours(x); {
		case c == nil:
		case by != nil && c == by:
			if x.role = "seller"; p.seller == nil || ours(p.seller) != by {
				p.seller = x
			}
			if p.Buyer == x {
				p.Buyer = nil
			}
		case by == nil:
			if x.role = "buyer"; p.seller == x {
				p.seller = nil
			}
			if p.Buyer == nil || ours(p.Buyer) == nil {
				p.Buyer = x
			}
		}
	}
}

// namesOurs says whether a text has the name of a company of the site, also behind a caption: "Herrn/Frau/Firma Brise Kontor GmbH".
func (r *Reader) namesOurs(text string) bool {
	return r.page.Site.Named(text) != nil || slices.ContainsFunc(r.page.Site.Companies(), func(c site.Company) bool {
		own := coreOf(c.Name)
		return len(own) >= leastVouched && strings.Contains(value.Squash(text), value.Squash(c.Name))
	})
}

// dropOurs takes names and VAT numbers of the site from those that the seller may have, unless the site wrote the paper.
func (r *Reader) dropOurs(ranked [][]page.Scored) {
	if len(r.page.Site.Companies()) == 0 || r.writer() != nil {
		return
	}
	for i, spec := range r.page.Fields {
		switch {
		case spec.Hint == "seller vat":
			ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool { return r.page.Site.Ours(site.Mark{Kind: site.ByVAT, Value: c.Value}) != nil })
		case spec.Type == doc.Name && !spec.Repeated && (spec.Hint == "seller name" || spec.Hint == "top"):
			ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool { return r.namesOurs(c.Value) })
		}
	}
}
