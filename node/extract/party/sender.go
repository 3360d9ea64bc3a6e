package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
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
	r.sender.For = r.page.Site.Named(r.parties().buyer.says("name").Text)
	if by := r.writer(); by != nil {
		if r.sender.For == nil { // else one of ours buys from another
			r.sender.Own = by
		}
		return *r.sender
	}
	ms, at := r.marks()
	r.sender.Sender = r.page.Site.Sender(ms)
	if s := r.sender; s.Supplier != nil {
		s.Name, s.At = s.Supplier.Name, layout.Piece(at[s.By])
		s.Proven = s.Proven && !r.ofAnother(s.Sender, ms)
		r.nameAsPrinted(s, ms, at)
	}
	return *r.sender
}

// nameAsPrinted takes the place where the page names a supplier in full, and its spelling where the list lacks the legal form, or has
// a letter otherwise than several places on the page. These were read beyond doubt. A last word that only the list has is no misspelling,
// but a legal form, known or not.
func (r *Reader) nameAsPrinted(s *Sender, ms []site.Mark, at []piece) {
	listed := s.Supplier.Name
	short := listed[:strings.LastIndexByte(listed, ' ')+1]
	for i, m := range ms {
		if !callsSender(s.Supplier, m) {
			continue
		}
		same := site.SameName(m.Value, listed)
		misspelt := !same && !alike(m.Value, short) && hasForm(m.Value) == hasForm(listed) &&
			!slices.ContainsFunc(s.Also, func(a string) bool { return site.SameName(a, m.Value) }) && len(r.rowsWith(coreOf(m.Value))) > 1
		if at[i].Row.ConfOf(at[i].At) >= value.CertainWord && (misspelt || same && hasForm(m.Value) && !hasForm(listed)) {
			s.Name = withoutBoxes(m.Value)
		} else if !alike(m.Value, listed) {
			continue
		}
		s.At = layout.Piece(at[i])
		return
	}
}

// callsSender says whether a mark is a name of a supplier, outside the buyer's address.
func callsSender(s *site.Supplier, m site.Mark) bool {
	return m.Kind == site.ByName && !m.Buyer && s.Called(m.Value)
}

// markKinds are the types of values by which somebody may be known.
var markKinds = map[doc.FieldType]site.Kind{doc.VATID: site.ByVAT, doc.IBAN: site.ByAccount, doc.Phone: site.ByPhone, doc.Email: site.ByDomain}

// ofAnother says whether the paper may be somebody else's than the supplier's. It names another company in full, and either does not
// name the supplier, so that the list is wrong, or has no number of theirs: a dealer gives the telephone of who made the goods. Or it
// has another's VAT number too, as where a marketplace sends the invoices of its sellers.
func (r *Reader) ofAnother(s site.Sender, ms []site.Mark) bool {
	by := ms[s.By]
	numbered := by.Kind == site.ByVAT || by.Kind == site.ByNumber && by.Captioned
	named := slices.ContainsFunc(ms, func(m site.Mark) bool { return callsSender(s.Supplier, m) })
	if !(numbered && named) && r.otherCompany(s.Name) {
		return true
	}
	own := s.Called(r.parties().seller.says("name").Text)
	return numbered && slices.ContainsFunc(ms, func(m site.Mark) bool {
		if m.Kind != site.ByVAT || m.Buyer || r.page.Site.Ours(m) != nil || slices.Contains(s.VAT, value.Compact(m.Value)) {
			return false
		}
		return !own || slices.ContainsFunc(s.VAT, func(v string) bool { return value.VATCountry(v) == value.VATCountry(m.Value) })
	})
}

// marks gives all by which somebody may be known on the first two pages and the last one, with where each stands.
func (r *Reader) marks() (ms []site.Mark, at []piece) {
	add := func(k site.Kind, p piece) {
		if p.Row != nil {
			captioned := k == site.ByNumber && has(p.Row.Text, "registers", "company numbers", "tax numbers")
			ms = append(ms, site.Mark{Kind: k, Value: p.Text, Buyer: r.IsBuyers(p.Row, p.At), Captioned: captioned})
			at = append(at, pieceAt(p.Row, p.At))
		}
	}
	for _, c := range r.page.Candidates {
		if k := markKinds[c.Type]; k != "" {
			add(k, piece{r.page.Layout.Rows[c.Row], c.At, c.Value})
		}
	}
	for _, c := range r.cells() {
		if !r.outer(c.Row.Page, 2) {
			continue
		}
		for _, m := range linked.FindAllStringSubmatch(c.Text, -1) {
			if m[0][0] != '@' { // mail is among the candidates
				add(site.ByDomain, c.part(m[1]))
			}
		}
		for _, n := range c.numbers() {
			add(site.ByNumber, n)
		}
		if len(c.Text) <= longestName && value.HasLetters(c.Text, 3) {
			add(site.ByName, c.name())
			add(site.ByName, c.company())
		}
	}
	for _, p := range r.parties().list {
		add(site.ByPostcode, p.says("postcode"))
		add(site.ByName, p.name)
	}
	return ms, at
}

// numbers gives what may be numbers of companies in a cell, whose digits may stand in groups: 999 900 012.
func (p piece) numbers() []piece {
	var out []piece
	for from := p.At.From; from < p.At.To; from++ {
		to := from
		for _, t := range p.Row.Tokens[from:p.At.To] {
			if !value.HasDigit(t.Text) || value.HasLetters(t.Text, 4) || strings.HasSuffix(t.Text, ":") {
				break
			}
			to++
		}
		n := pieceAt(p.Row, layout.Span{From: from, To: to})
		if digits, _ := value.Counts(n.Text); digits >= site.LeastDigits {
			out = append(out, n)
		}
		from = to
	}
	return out
}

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

// setOurs makes the company of the site that wrote the paper its seller. Else the companies of the site are buyers, unless a caption
// says who buys, or all addresses are ours.
func (r *Reader) setOurs(ps *parties) {
	if len(r.page.Site.Companies()) == 0 {
		return
	}
	ours := func(p *party) *site.Company { return r.page.Site.Named(p.says("name").Text) }
	by, role, mine, other := r.writer(), "seller", &ps.seller, &ps.buyer
	if by == nil {
		if !slices.ContainsFunc(ps.list, func(p *party) bool { return ours(p) == nil }) || ps.buyer != nil && ours(ps.buyer) == nil {
			return
		}
		role, mine, other = "buyer", other, mine
	}
	meant := func(p *party) bool { return ours(p) != nil && (by == nil || ours(p) == by) }
	for _, p := range ps.list {
		if !meant(p) {
			continue
		}
		if p.role = role; !meant(*mine) {
			*mine = p
		}
		if *other == p {
			*other = nil
		}
	}
}

// namesOurs says whether a text has the name of a company of the site, also behind a caption: "Herrn/Frau/Firma Brise Kontor GmbH".
func (r *Reader) namesOurs(text string) bool {
	return r.page.Site.Named(text) != nil ||
		slices.ContainsFunc(r.page.Site.Companies(), func(c site.Company) bool { return holds(text, c.Name) && len(coreOf(c.Name)) >= leastName })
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
