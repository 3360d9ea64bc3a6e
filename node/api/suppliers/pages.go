package suppliers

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

// values holds the fields of a submitted form.
type values = url.Values

// menuSection is the menu entry that these pages belong to.
const menuSection = "suppliers"

// listPageState is what the supplier list page shows in addition to the suppliers: a form error with the user's
// input, or an import preview.
type listPageState struct {
	errorText string
	input     values
	preview   *doc.SupplierImport
}

// renderListWithError renders the supplier list page with the user's input and the error message wrong.
func (p handlers) renderListWithError(r *api.Request, typed values, wrong string) error {
	return p.renderList(r, listPageState{errorText: wrong, input: typed})
}

// renderList renders the page with the suppliers, the organisation's own companies and the imported lists.
func (p handlers) renderList(r *api.Request, x listPageState) error {
	found, err := p.books.Suppliers(r.Query("q"), r.Query("after"))
	if err != nil {
		return err
	}
	v := ui.Suppliers{
		Frame: r.Frame(menuSection), Edit: r.Who().May(auth.Suppliers), Error: x.errorText, Fresh: partyView(parsePartyForm(x.input)), Text: r.Query("q"),
		Total: found.Total, Matched: found.Matched, Unproven: found.Unproven, Next: found.Next, List: supplierRows(found.Suppliers),
		Conflicts: conflictsView(found.Conflicts),
	}
	v.Fresh.At = -1
	for i, c := range p.books.Companies() {
		party := partyView(site.Supplier{Identity: c.Identity})
		party.At, party.Accounts = i, strings.Join(c.Accounts, "\n")
		v.Ours = append(v.Ours, party)
	}
	proposed, senders, err := p.books.Proposed(r.Context())
	if err != nil {
		return err
	}
	if proposed != nil {
		party := partyView(site.Supplier{Identity: proposed.Identity})
		v.Proposed, v.Senders = &party, senders
	}
	for _, l := range found.Lists {
		v.Lists = append(v.Lists, ui.ImportedList{Digest: l.Digest, Name: l.Name, By: l.By, At: l.At, Count: l.Count, Used: l.Used})
	}
	if x.preview != nil {
		v.Import = importPreviewView(*x.preview)
	}
	return r.Render(ui.PageSuppliers, v)
}

// supplierRows converts suppliers to rows of the supplier table.
func supplierRows(all []doc.SupplierLine) []ui.SupplierRow {
	var out []ui.SupplierRow
	for _, s := range all {
		row := ui.SupplierRow{ID: s.ID, Number: s.Number, Name: s.Name, Also: strings.Join(s.Also, ", "), VAT: strings.Join(s.VAT, ", "), Learned: s.Learned, Blocked: s.Blocked}
		for _, a := range s.Accounts {
			row.Accounts = append(row.Accounts, ui.KnownAccount{Groups: accountGroups(a.Account), Trusted: a.Trusted, Expired: a.Expired})
		}
		out = append(out, row)
	}
	return out
}

// importPreviewView converts the preview of a supplier import to its view model.
func importPreviewView(s doc.SupplierImport) *ui.ListImport {
	out := &ui.ListImport{Digest: s.Digest, Name: s.Name, Rows: s.Rows, Count: s.Count, New: s.New, Changed: s.Changed, Missing: s.Missing, First: supplierRows(s.First)}
	out.Conflicts = conflictsView(s.Conflicts)
	for _, a := range s.Accounts {
		out.Accounts = append(out.Accounts, ui.ChangedAccount{Supplier: a.Supplier, Before: formatAccounts(a.Before), Now: formatAccounts(a.Now)})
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

// conflictsView converts the invoices that conflict with supplier data to their view model. It returns nil for
// nil.
func conflictsView(c *doc.SupplierConflicts) *ui.Conflicts {
	if c == nil {
		return nil
	}
	out := &ui.Conflicts{Total: c.Total, More: c.Total - len(c.Invoices)}
	for _, x := range c.Invoices {
		out.Invoices = append(out.Invoices, ui.Conflict{
			ID: string(x.Document), Number: cmp.Or(x.Number, string(x.Document)), Issued: x.Issued, Supplier: x.Supplier, Reason: string(x.Reason), Account: formatAccounts([]string{x.Account}),
		})
	}
	return out
}

// accountGroups splits a bank account number into groups of four characters for display. A number that already
// contains separators is not split.
func accountGroups(s string) []string {
	if strings.ContainsAny(s, " -/.") {
		return []string{s} // a domestic number has its own grouping
	}
	var out []string
	for group := range slices.Chunk([]rune(s), 4) {
		out = append(out, string(group))
	}
	return out
}

// formatAccounts formats bank account numbers in groups of four characters, separated by commas.
func formatAccounts(all []string) string {
	var out []string
	for _, s := range all {
		out = append(out, strings.Join(accountGroups(s), " "))
	}
	return strings.Join(out, ", ")
}

// previewImportForm parses an uploaded supplier list and renders the page with a preview of the changes.
func (p handlers) previewImportForm(r *api.Request) error {
	name, raw, err := r.File(maxListBytes)
	var out doc.SupplierImport
	if err == nil {
		out, err = p.books.Import(r.Context(), name, raw)
	}
	if err != nil {
		wrong, err := r.FormError(err)
		if err != nil {
			return err
		}
		return p.renderListWithError(r, nil, wrong)
	}
	return p.renderList(r, listPageState{preview: &out})
}

// applyListForm applies the supplier list that the form names and returns the URL to redirect to.
func (p handlers) applyListForm(r *api.Request, typed values) (string, error) {
	return "/suppliers", p.books.Use(r.Context(), typed.Get("digest"), typed.Get("name"), r.Who().String())
}

// companyForm adds, changes or removes one of the organisation's own companies, or accepts or declines the
// proposed company. It returns the URL to redirect to.
func (p handlers) companyForm(r *api.Request, typed values) (string, error) {
	all := slices.Clone(p.books.Companies())
	at, err := strconv.Atoi(typed.Get("at"))
	if err != nil || at >= len(all) {
		at = -1
	}
	next := site.Company{Identity: parsePartyForm(typed).Identity, Accounts: splitLines(typed.Get("accounts"))}
	switch do := typed.Get("do"); {
	case do == "decline":
		return "/suppliers", p.books.Decline(r.Context(), typed.Get("name"))
	case do == "remove" && at >= 0:
		return "/suppliers#us", p.books.SetCompanies(r.Context(), slices.Delete(all, at, at+1))
	case do == "proposed":
		c, _, err := p.books.Proposed(r.Context())
		if err != nil || c == nil || c.Name != typed.Get("name") {
			return "/suppliers", err // already answered on another page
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

// addSupplierForm creates a supplier from the form and returns the URL of its page.
func (p handlers) addSupplierForm(r *api.Request, typed values) (string, error) {
	id, err := p.books.SetSupplier(r.Context(), "", parsePartyForm(typed))
	return "/suppliers/" + id, err
}

// supplierFormRoute returns the route of a form on a supplier's page. do receives the supplier's ID and returns
// the URL to redirect to.
func (p handlers) supplierFormRoute(path, action, summary string, do func(*api.Request, string, values) (string, error)) api.Route {
	return forms.Form{
		Path: "/suppliers/:supplier" + path, Perm: auth.Suppliers, Action: action, Summary: summary,
		Do: func(r *api.Request, typed values) (string, error) {
			id, err := r.Param("supplier")
			if err != nil {
				return "", err
			}
			return do(r, id, typed)
		},
		Again: p.renderSupplier,
	}.Route()
}

// updateSupplierForm updates supplier id from the form, keeping the data that the form does not show. It returns
// the URL to redirect to.
func (p handlers) updateSupplierForm(r *api.Request, id string, typed values) (string, error) {
	old, _, err := p.books.Supplier(id)
	if err != nil {
		return "", err
	}
	next := parsePartyForm(typed)
	next.Street, next.Postcode, next.Town, next.Dates, next.Numbers = old.Street, old.Postcode, old.Town, old.Dates, old.Numbers
	for i, a := range next.Accounts { // keep the trust and origin of existing accounts
		if k := slices.IndexFunc(old.Accounts, func(x site.Account) bool { return site.SameAccount(x.Number, a.Number) }); k >= 0 {
			next.Accounts[i] = old.Accounts[k]
			next.Accounts[i].Number = a.Number
		}
	}
	_, err = p.books.SetSupplier(r.Context(), id, next)
	return "/suppliers/" + id, err
}

// trustAccountForm marks as trusted a bank account that was only seen on documents. It returns the URL to redirect
// to.
func (p handlers) trustAccountForm(r *api.Request, id string, typed values) (string, error) {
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

// mergeSupplierForm merges supplier id into the one other supplier that matches the form's search text, and
// returns that supplier's URL.
func (p handlers) mergeSupplierForm(r *api.Request, id string, typed values) (string, error) {
	found, err := p.books.Suppliers(typed.Get("as"), "")
	if err != nil {
		return "", err
	}
	others := slices.DeleteFunc(found.Suppliers, func(s doc.SupplierLine) bool { return s.ID == id })
	if len(others) != 1 {
		return "", doc.Errorf(doc.Invalid, "%d suppliers match %q: enter the supplier number or VAT number to select one", len(others), typed.Get("as"))
	}
	return "/suppliers/" + others[0].ID, p.books.SameSupplier(r.Context(), id, others[0].ID)
}

// deleteSupplierForm deletes supplier id and returns the URL of the supplier list.
func (p handlers) deleteSupplierForm(r *api.Request, id string, _ values) (string, error) {
	return "/suppliers", p.books.Forget(r.Context(), id)
}

// renderSupplier renders the page of the supplier named in the path. After a form error, typed is the user's input
// and wrong is the message.
func (p handlers) renderSupplier(r *api.Request, typed values, wrong string) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	s, papers, err := p.books.Supplier(id)
	if err != nil {
		return err
	}
	v := ui.Supplier{Frame: r.Frame(menuSection), ID: id, Edit: r.Who().May(auth.Suppliers), Error: wrong, Party: partyView(s)}
	if typed.Has("name") {
		v.Party = partyView(parsePartyForm(typed))
	}
	for _, a := range s.Accounts {
		v.Known = append(v.Known, ui.KnownAccount{Groups: accountGroups(a.Number), Trusted: a.Trusted, Expired: a.ExpiredOn(site.Today()), ValidUntil: a.ValidUntil})
	}
	for _, d := range papers[:min(len(papers), maxSourceDocuments)] {
		v.Papers = append(v.Papers, string(d))
	}
	return r.Render(ui.PageSupplier, v)
}

// maxSourceDocuments limits the source documents listed on a supplier's page.
const maxSourceDocuments = 20

// partyView converts a supplier to the values of its edit form.
func partyView(s site.Supplier) ui.Party {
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

// parsePartyForm builds a supplier or company from the submitted form values.
func parsePartyForm(v values) site.Supplier {
	s := site.Supplier{Number: v.Get("number"), Identity: site.Identity{
		Name: v.Get("name"), Also: splitLines(v.Get("also")), VAT: splitLines(v.Get("vat")), Domains: splitLines(v.Get("domains")), Phones: splitLines(v.Get("phones")),
		Country: strings.TrimSpace(v.Get("country")), Currency: strings.ToUpper(strings.TrimSpace(v.Get("currency"))),
	}}
	if v.Has("blocked") { // the form sends an empty value, and "yes" as well if the box is ticked
		blocked := slices.Contains(v["blocked"], "yes")
		s.Blocked = &blocked
	}
	if days := strings.TrimSpace(v.Get("days")); days != "" {
		var err error
		if s.DaysToPay, err = strconv.Atoi(days); err != nil {
			s.DaysToPay = -1 // validation rejects this and explains the format
		}
	}
	for _, a := range splitLines(v.Get("accounts")) {
		s.Accounts = append(s.Accounts, site.Account{Number: a, From: site.FromPerson})
	}
	return s
}

// splitLines splits s at line breaks and semicolons and returns the trimmed, non-empty parts.
func splitLines(s string) []string {
	var out []string
	for _, l := range strings.FieldsFunc(s, func(r rune) bool { return r == '\n' || r == '\r' || r == ';' }) {
		if l = strings.TrimSpace(l); l != "" {
			out = append(out, l)
		}
	}
	return out
}
