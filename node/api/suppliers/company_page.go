package suppliers

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/ui"
)

const companyPath = "/settings/company"

// companyRoutes returns the settings page for the organisation's own companies, and its form.
func (h handlers) companyRoutes() []api.Route {
	return []api.Route{
		{Method: "GET", Path: companyPath, Perm: auth.Suppliers, Of: api.ScopeAll, Page: true, Summary: "Show your organisation's companies", Handle: func(r *api.Request) error { return h.renderCompanies(r, nil, "") }},
		forms.Form{Path: "/suppliers/us", Perm: auth.Suppliers, Action: "site.set", Summary: "Save one of your organisation's companies", Do: h.companyForm, Again: h.renderCompanies}.Route(),
	}
}

// renderCompanies renders the company page. After a failed submission, form holds the user's input.
func (h handlers) renderCompanies(r *api.Request, form values, errorMessage string) error {
	view := ui.Company{Frame: r.Frame("settings"), Error: errorMessage, New: ui.Party{At: -1}}
	for i, c := range h.books.Companies() {
		party := partyView(masterdata.Supplier{Identity: c.Identity})
		party.At, party.Accounts = i, strings.Join(c.Accounts, "\n")
		party.Numbers = strings.Join(c.Numbers, "\n")
		view.List = append(view.List, party)
	}
	if at, err := strconv.Atoi(form.Get("at")); err == nil && form.Get("do") != "proposed" && form.Get("do") != "decline" {
		entered := partyView(parsePartyForm(form))
		entered.Numbers = form.Get("numbers")
		if at >= 0 && at < len(view.List) {
			view.List[at] = entered
			view.List[at].At, view.Rejected = at, &view.List[at]
		} else {
			view.New = entered
			view.New.At, view.Rejected = -1, &view.New
		}
	}
	for _, b := range h.books.RememberedBuyers() {
		view.Buyers = append(view.Buyers, ui.RememberedBuyer{
			Document: string(b.Document), Name: b.Name, VATID: b.VATID, Company: b.Company,
			Supplier: b.Supplier, SupplierName: b.SupplierName, At: b.At,
		})
	}
	proposed, senders, err := h.books.Proposed(r.Context())
	if err != nil {
		return err
	}
	if proposed != nil {
		party := partyView(masterdata.Supplier{Identity: proposed.Identity})
		view.Proposed, view.Senders = &party, senders
	}
	return r.Render(ui.PageCompany, view)
}

// companyForm adds, changes or removes one of the organisation's own companies, or accepts or declines the
// proposed company. It returns the URL to redirect to.
func (h handlers) companyForm(r *api.Request, form values) (string, error) {
	companies := slices.Clone(h.books.Companies())
	at, err := strconv.Atoi(form.Get("at"))
	if err != nil || at >= len(companies) {
		at = -1
	}
	next := masterdata.Company{Identity: parsePartyForm(form).Identity, Accounts: splitLines(form.Get("accounts"))}
	next.Numbers = splitLines(form.Get("numbers"))
	switch do := form.Get("do"); {
	case do == "decline":
		return companyPath, h.books.DeclineCompany(r.Context(), form.Get("name"))
	case do == "remove" && at >= 0:
		return companyPath, h.books.SetCompanies(r.Context(), slices.Delete(companies, at, at+1))
	case do == "proposed":
		c, _, err := h.books.Proposed(r.Context())
		if err != nil {
			return "", err
		}
		if c == nil || c.Name != form.Get("name") { // already answered on another page
			r.AuditUnchanged()
			return companyPath, nil
		}
		next = *c
	}
	if at < 0 {
		return companyPath, h.books.SetCompanies(r.Context(), append(companies, next))
	}
	next.Domains, next.Phones, next.Street, next.Postcode, next.Town, next.Dates = companies[at].Domains, companies[at].Phones, companies[at].Street, companies[at].Postcode, companies[at].Town, companies[at].Dates
	if !form.Has("numbers") {
		next.Numbers = companies[at].Numbers
	}
	companies[at] = next
	return companyPath, h.books.SetCompanies(r.Context(), companies)
}
