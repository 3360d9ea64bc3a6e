package books

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/ui"
)

type values = url.Values

// section is the entry of the menu under which these pages stand.
const section = "suppliers"

// view is what the page of the suppliers shows beside them.
type view struct {
	wrong string
	typed values
	read  *doc.SupplierImport
}

func (p pages) again(r *api.Request, typed values, wrong string) error {
	return p.show(r, view{wrong: wrong, typed: typed})
}

func (p pages) show(r *api.Request, x view) error {
	found, err := p.books.Suppliers(r.Query("q"), r.Query("after"))
	if err != nil {
		return err
	}
	v := ui.Suppliers{
		Frame: r.Frame(section), Edit: r.Who().May(auth.Suppliers), Error: x.wrong, Fresh: partyOf(typedParty(x.typed)), Text: r.Query("q"),
		Total: found.Total, Matched: found.Matched, Unproven: found.Unproven, Next: found.Next, List: rows(found.Suppliers),
		Conflicts: conflictsOf(found.Conflicts),
	}
	v.Fresh.At = -1
	for i, c := range p.books.Companies() {
		party := partyOf(site.Supplier{Identity: c.Identity})
		party.At, party.Accounts = i, strings.Join(c.Accounts, "\n")
		v.Ours = append(v.Ours, party)
	}
	proposed, senders, err := p.books.Proposed(r.Context())
	if err != nil {
		return err
	}
	if proposed != nil {
		party := partyOf(site.Supplier{Identity: proposed.Identity})
		v.Proposed, v.Senders = &party, senders
	}
	for _, l := range found.Lists {
		v.Lists = append(v.Lists, ui.ImportedList{Digest: l.Digest, Name: l.Name, By: l.By, At: l.At, Count: l.Count, Used: l.Used})
	}
	if x.read != nil {
		v.Import = importOf(*x.read)
	}
	return r.Render(ui.PageSuppliers, v)
}

func rows(all []doc.SupplierLine) []ui.SupplierRow {
	var out []ui.SupplierRow
	for _, s := range all {
		row := ui.SupplierRow{ID: s.ID, Number: s.Number, Name: s.Name, Also: strings.Join(s.Also, ", "), VAT: strings.Join(s.VAT, ", "), Learned: s.Learned, Blocked: s.Blocked}
		for _, a := range s.Accounts {
			row.Accounts = append(row.Accounts, ui.KnownAccount{Groups: fours(a.Account), Trusted: a.Trusted, Expired: a.Expired})
		}
		out = append(out, row)
	}
	return out
}

func importOf(s doc.SupplierImport) *ui.ListImport {
	out := &ui.ListImport{Digest: s.Digest, Name: s.Name, Rows: s.Rows, Count: s.Count, New: s.New, Changed: s.Changed, Missing: s.Missing, First: rows(s.First)}
	out.Conflicts = conflictsOf(s.Conflicts)
	for _, a := range s.Accounts {
		out.Accounts = append(out.Accounts, ui.ChangedAccount{Supplier: a.Supplier, Before: grouped(a.Before), Now: grouped(a.Now)})
	}
	for _, c := range s.Columns {
		out.Columns = append(out.Columns, ui.Compared{Own: c.Heading, Title: c.Field, Other: c.Example})
	}
	for _, n := range s.Notes {
		out.Notes = append(out.Notes, ui.ImportNote{Sheet: n.Sheet, Line: n.Line, Value: n.Value, Reason: n.Reason, Row: n.Row})
		out.Doubts = out.Doubts || !n.Row
	}
	for _, n := range s.Left {
		out.Left += n
	}
	return out
}

func conflictsOf(c *doc.SupplierConflicts) *ui.Conflicts {
	if c == nil {
		return nil
	}
	out := &ui.Conflicts{Total: c.Total, More: c.Total - len(c.Invoices)}
	for _, x := range c.Invoices {
		out.Invoices = append(out.Invoices, ui.Conflict{
			ID: string(x.Document), Number: cmp.Or(x.Number, string(x.Document)), Issued: x.Issued, Supplier: x.Supplier, Reason: string(x.Reason), Account: grouped([]string{x.Account}),
		})
	}
	return out
}

// fours parts an account into groups that the eye can compare.
func fours(s string) []string {
	if strings.ContainsAny(s, " -/.") {
		return []string{s} // a domestic number has its own groups
	}
	var out []string
	for group := range slices.Chunk([]rune(s), 4) {
		out = append(out, string(group))
	}
	return out
}

func grouped(all []string) string {
	var out []string
	for _, s := range all {
		out = append(out, strings.Join(fours(s), " "))
	}
	return strings.Join(out, ", ")
}

func (p pages) readForm(r *api.Request) error {
	name, raw, err := r.File(maxList)
	var out doc.SupplierImport
	if err == nil {
		out, err = p.books.Import(r.Context(), name, raw)
	}
	if err != nil {
		wrong, err := r.Explain(err)
		if err != nil {
			return err
		}
		return p.again(r, nil, wrong)
	}
	return p.show(r, view{read: &out})
}

func (p pages) useForm(r *api.Request, typed values) (string, error) {
	return "/suppliers", p.books.Use(r.Context(), typed.Get("digest"), typed.Get("name"), r.Who().String())
}

// usForm changes one of the site's companies, adds one, or answers "Is this you?".
func (p pages) usForm(r *api.Request, typed values) (string, error) {
	all := slices.Clone(p.books.Companies())
	at, err := strconv.Atoi(typed.Get("at"))
	if err != nil || at >= len(all) {
		at = -1
	}
	next := site.Company{Identity: typedParty(typed).Identity, Accounts: lines(typed.Get("accounts"))}
	switch do := typed.Get("do"); {
	case do == "decline":
		return "/suppliers", p.books.Decline(r.Context(), typed.Get("name"))
	case do == "remove" && at >= 0:
		return "/suppliers#us", p.books.SetCompanies(r.Context(), slices.Delete(all, at, at+1))
	case do == "proposed":
		c, _, err := p.books.Proposed(r.Context())
		if err != nil || c == nil || c.Name != typed.Get("name") {
			return "/suppliers", err // answered on another page
		}
		next = *c
	}
	if at < 0 {
		return "/suppliers#us", p.books.SetCompanies(r.Context(), append(all, next))
	}
	next.Domains, next.Phones, next.Street, next.Postcode, next.Town, next.Dates, next.Numbers = all[at].Domains, all[at].Phones, all[at].Street, all[at].Postcode, all[at].Town, all[at].Dates, all[at].Numbers
	all[at] = next
	return "/suppliers#us", p.books.SetCompanies(r.Context(), all)
}

func (p pages) addForm(r *api.Request, typed values) (string, error) {
	id, err := p.books.SetSupplier(r.Context(), "", typedParty(typed))
	return "/suppliers/" + id, err
}

// one is a form on the page of a supplier.
func (p pages) one(path, action, summary string, do func(*api.Request, string, values) (string, error)) api.Route {
	return forms.Form{
		Path: "/suppliers/:supplier" + path, Perm: auth.Suppliers, Action: action, Summary: summary,
		Do: func(r *api.Request, typed values) (string, error) {
			id, err := r.Param("supplier")
			if err != nil {
				return "", err
			}
			return do(r, id, typed)
		},
		Again: p.showOne,
	}.Route()
}

func (p pages) changeForm(r *api.Request, id string, typed values) (string, error) {
	old, _, err := p.books.Supplier(id)
	if err != nil {
		return "", err
	}
	next := typedParty(typed)
	next.Street, next.Postcode, next.Town, next.Dates, next.Numbers = old.Street, old.Postcode, old.Town, old.Dates, old.Numbers
	for i, a := range next.Accounts { // who vouches for an account stays
		if k := slices.IndexFunc(old.Accounts, func(x site.Account) bool { return site.SameAccount(x.Number, a.Number) }); k >= 0 {
			next.Accounts[i] = old.Accounts[k]
			next.Accounts[i].Number = a.Number
		}
	}
	_, err = p.books.SetSupplier(r.Context(), id, next)
	return "/suppliers/" + id, err
}

// trustForm vouches for an account that was only seen on papers.
func (p pages) trustForm(r *api.Request, id string, typed values) (string, error) {
	s, _, err := p.books.Supplier(id)
	if err != nil {
		return "", err
	}
	for i := range s.Accounts {
		if site.SameAccount(s.Accounts[i].Number, typed.Get("account")) {
			s.Accounts[i].Trusted, s.Accounts[i].From = true, site.FromPerson
		}
	}
	_, err = p.books.SetSupplier(r.Context(), id, s)
	return "/suppliers/" + id, err
}

func (p pages) sameForm(r *api.Request, id string, typed values) (string, error) {
	found, err := p.books.Suppliers(typed.Get("as"), "")
	if err != nil {
		return "", err
	}
	others := slices.DeleteFunc(found.Suppliers, func(s doc.SupplierLine) bool { return s.ID == id })
	if len(others) != 1 {
		return "", doc.Errorf(doc.Invalid, "%d suppliers match %q: type the number or the VAT number of the one that is meant", len(others), typed.Get("as"))
	}
	return "/suppliers/" + others[0].ID, p.books.SameSupplier(r.Context(), id, others[0].ID)
}

func (p pages) forgetForm(r *api.Request, id string, _ values) (string, error) {
	return "/suppliers", p.books.Forget(r.Context(), id)
}

func (p pages) showOne(r *api.Request, typed values, wrong string) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	s, papers, err := p.books.Supplier(id)
	if err != nil {
		return err
	}
	v := ui.Supplier{Frame: r.Frame(section), ID: id, Edit: r.Who().May(auth.Suppliers), Error: wrong, Party: partyOf(s)}
	if typed.Has("name") {
		v.Party = partyOf(typedParty(typed))
	}
	for _, a := range s.Accounts {
		v.Known = append(v.Known, ui.KnownAccount{Groups: fours(a.Number), Trusted: a.Trusted, Expired: a.ExpiredOn(site.Today()), ValidUntil: a.ValidUntil})
	}
	for _, d := range papers[:min(len(papers), mostPapers)] {
		v.Papers = append(v.Papers, string(d))
	}
	return r.Render(ui.PageSupplier, v)
}

// mostPapers is how many documents that taught something are listed.
const mostPapers = 20

func partyOf(s site.Supplier) ui.Party {
	var accounts []string
	for _, a := range s.Accounts {
		accounts = append(accounts, a.Number)
	}
	return ui.Party{
		Name: s.Name, Also: strings.Join(s.Also, "\n"), VAT: strings.Join(s.VAT, "\n"), Accounts: strings.Join(accounts, "\n"), Domains: strings.Join(s.Domains, "\n"),
		Phones: strings.Join(s.Phones, "\n"), Street: s.Street, Postcode: s.Postcode, Town: s.Town, Country: s.Country, Currency: s.Currency, Number: s.Number, DaysToPay: s.DaysToPay,
		Blocked: s.IsBlocked(),
	}
}

// typedParty gives what a form says of a company.
func typedParty(v values) site.Supplier {
	s := site.Supplier{Number: v.Get("number"), Identity: site.Identity{
		Name: v.Get("name"), Also: lines(v.Get("also")), VAT: lines(v.Get("vat")), Domains: lines(v.Get("domains")), Phones: lines(v.Get("phones")),
		Country: strings.TrimSpace(v.Get("country")), Currency: strings.ToUpper(strings.TrimSpace(v.Get("currency"))),
	}}
	if v.Has("blocked") { // the form sends an empty value, and "yes" as well if the box is ticked
		blocked := slices.Contains(v["blocked"], "yes")
		s.Blocked = &blocked
	}
	if days := strings.TrimSpace(v.Get("days")); days != "" {
		var err error
		if s.DaysToPay, err = strconv.Atoi(days); err != nil {
			s.DaysToPay = -1 // which is refused with what to write
		}
	}
	for _, a := range lines(v.Get("accounts")) {
		s.Accounts = append(s.Accounts, site.Account{Number: a, From: site.FromPerson})
	}
	return s
}

// lines parts what was typed into its lines.
func lines(s string) []string {
	var out []string
	for _, l := range strings.FieldsFunc(s, func(r rune) bool { return r == '\n' || r == '\r' || r == ';' }) {
		if l = strings.TrimSpace(l); l != "" {
			out = append(out, l)
		}
	}
	return out
}
