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
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/ui"
)

// values holds the fields of a submitted form.
type values = url.Values

// menuSection is the menu entry that these pages belong to.
const menuSection = "suppliers"

// listPageState holds the optional extras of the supplier list page. After a failed form submission, errorText is
// the message and input is what the user typed. After a file upload, preview shows what the import would change.
type listPageState struct {
	errorText string
	input     values
	preview   *doc.SupplierImport
}

// renderListWithError renders the supplier list page with the user's input and errorMessage.
func (h handlers) renderListWithError(r *api.Request, form values, errorMessage string) error {
	return h.renderList(r, listPageState{errorText: errorMessage, input: form})
}

// renderList renders the page with the suppliers and the imported lists.
func (h handlers) renderList(r *api.Request, state listPageState) error {
	found, err := h.books.Suppliers(r.Query("q"), r.Query("after"))
	if err != nil {
		return err
	}
	view := ui.Suppliers{
		Frame: r.Frame(menuSection), Edit: r.Principal().May(auth.Suppliers), Error: state.errorText, Fresh: partyView(parsePartyForm(state.input)), Text: r.Query("q"),
		Total: found.Total, Matched: found.Matched, Unproven: found.Unproven, Next: found.Next, List: supplierRows(found.Suppliers),
		Conflicts: conflictsView(found.Conflicts),
	}
	for i := range view.List {
		view.List[i].Spend = h.spendView(view.List[i].ID)
	}
	for _, m := range h.books.FraudMarks() {
		view.FraudMarks = append(view.FraudMarks, ui.FraudMark{Document: string(m.Document), ErasedAt: m.ErasedAt})
	}
	view.MayRemoveMarks = r.Principal().May(auth.Maintain)
	for _, l := range found.Lists {
		view.Lists = append(view.Lists, ui.ImportedList{Digest: l.Digest, Name: l.Name, By: l.By, At: l.At, Count: l.Count, Used: l.Used})
	}
	if state.preview != nil {
		view.Import = importPreviewView(*state.preview)
	}
	return r.Render(ui.PageSuppliers, view)
}

// supplierRows converts suppliers to rows of the supplier table.
func supplierRows(suppliers []doc.SupplierSummary) []ui.SupplierRow {
	var out []ui.SupplierRow
	for _, s := range suppliers {
		row := ui.SupplierRow{ID: s.ID, Number: s.Number, Name: s.Name, Also: strings.Join(s.Also, ", "), VAT: strings.Join(s.VAT, ", "), Learned: s.Learned, Blocked: s.Blocked}
		for _, a := range s.Accounts {
			row.Accounts = append(row.Accounts, ui.KnownAccount{Groups: accountGroups(a.Account), Trusted: a.Trusted, Expired: a.Expired})
		}
		out = append(out, row)
	}
	return out
}

// importPreviewView converts the preview of a supplier import to its view model.
func importPreviewView(preview doc.SupplierImport) *ui.ListImport {
	out := &ui.ListImport{Digest: preview.Digest, Name: preview.Name, Rows: preview.Rows, Count: preview.Count, New: preview.New, Changed: preview.Changed, Missing: preview.Missing, First: supplierRows(preview.First)}
	out.Conflicts = conflictsView(preview.Conflicts)
	for _, a := range preview.Accounts {
		out.Accounts = append(out.Accounts, ui.ChangedAccount{Supplier: a.Supplier, Before: formatAccounts(a.Before), Now: formatAccounts(a.Now)})
	}
	for _, c := range preview.Columns {
		out.Columns = append(out.Columns, ui.ComparisonRow{Own: c.Heading, Title: c.Field, Other: c.Example})
		if c.Field == "" && c.Heading != "" {
			out.Unused = append(out.Unused, c.Heading)
		}
	}
	for _, c := range preview.Choices {
		choice := ui.ColumnChoice{Field: c.Field}
		for _, o := range c.Options {
			choice.Options = append(choice.Options, ui.ColumnOption(o))
		}
		out.Choices, out.Undecided = append(out.Choices, choice), out.Undecided || !c.Chosen
	}
	for _, n := range preview.Notes {
		out.Notes = append(out.Notes, ui.ImportNote{Sheet: n.Sheet, Line: n.Line, Value: n.Value, Reason: n.Reason, Row: n.Row})
		out.Doubts = out.Doubts || !n.Row
	}
	for _, n := range preview.Left {
		out.Left += n
	}
	addStatusesView(out, preview)
	return out
}

// conflictsView converts the list of invoices that contradict the supplier data to the form that the page
// displays. It returns nil if c is nil.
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
func accountGroups(number string) []string {
	if strings.ContainsAny(number, " -/.") {
		return []string{number} // a domestic number has its own grouping
	}
	var out []string
	for group := range slices.Chunk([]rune(number), 4) {
		out = append(out, string(group))
	}
	return out
}

// formatAccounts formats bank account numbers in groups of four characters, separated by commas.
func formatAccounts(accounts []string) string {
	var out []string
	for _, s := range accounts {
		out = append(out, strings.Join(accountGroups(s), " "))
	}
	return strings.Join(out, ", ")
}

// previewImportForm parses an uploaded supplier list and renders the page with a preview of the changes.
func (h handlers) previewImportForm(r *api.Request) error {
	out, err := h.importFromForm(r)
	if r.Audit(err) != nil {
		errorMessage, err := r.FormError(err)
		if err != nil {
			return err
		}
		state := listPageState{errorText: errorMessage}
		if digest := r.Query("digest"); digest != "" {
			form, _ := r.Form() // importFromForm has reported any error
			state.preview = h.previewWithoutAnswers(r, digest, form)
		}
		return h.renderList(r, state)
	}
	return h.renderList(r, listPageState{preview: &out})
}

// importFromForm previews the uploaded file or, if the URL has a digest, repeats that preview with the answers in
// the form.
func (h handlers) importFromForm(r *api.Request) (doc.SupplierImport, error) {
	if digest := r.Query("digest"); digest != "" {
		form, err := r.Form()
		if err != nil {
			return doc.SupplierImport{}, err
		}
		return h.repeatPreview(r, digest, form)
	}
	name, raw, err := r.File(maxListBytes)
	if err != nil {
		return doc.SupplierImport{}, err
	}
	return h.books.ImportWithOptions(r.Context(), name, raw, doc.SupplierListOptions{})
}

// addSupplierForm creates a supplier from the form and returns the URL of its page.
func (h handlers) addSupplierForm(r *api.Request, form values) (string, error) {
	id, err := h.books.SetSupplier(r.Context(), "", parsePartyForm(form))
	return "/suppliers/" + id, err
}

// supplierFormRoute builds the route that handles a form on a supplier's page. path is appended to
// "/suppliers/:supplier". action is the name in the audit log, and summary describes the route. do receives the
// supplier's ID and the form values, and returns the URL to redirect to.
func (h handlers) supplierFormRoute(path, action, summary string, do func(*api.Request, string, values) (string, error)) api.Route {
	return forms.Form{
		Path: "/suppliers/:supplier" + path, Perm: auth.Suppliers, Action: action, Summary: summary,
		Do: func(r *api.Request, form values) (string, error) {
			id, err := r.Param("supplier")
			if err != nil {
				return "", err
			}
			return do(r, id, form)
		},
		Again: h.renderSupplier,
	}.Route()
}

// updateSupplierForm updates supplier id from the form, keeping the data that the form does not show. It returns
// the URL to redirect to.
func (h handlers) updateSupplierForm(r *api.Request, id string, form values) (string, error) {
	old, _, err := h.books.Supplier(id)
	if err != nil {
		return "", err
	}
	next := parsePartyForm(form)
	next.Street, next.Postcode, next.Town, next.Dates, next.Numbers = old.Street, old.Postcode, old.Town, old.Dates, old.Numbers
	for i, a := range next.Accounts { // keep the trust and origin of existing accounts
		if k := slices.IndexFunc(old.Accounts, func(x masterdata.Account) bool { return masterdata.SameAccount(x.Number, a.Number) }); k >= 0 {
			next.Accounts[i] = old.Accounts[k]
			next.Accounts[i].Number = a.Number
		}
	}
	_, err = h.books.SetSupplier(r.Context(), id, next)
	return "/suppliers/" + id, err
}

// trustAccountForm confirms a bank account of supplier id as trusted. Until then, the account was known only from
// the supplier's documents. It returns the URL to redirect to.
func (h handlers) trustAccountForm(r *api.Request, id string, form values) (string, error) {
	supplier, _, err := h.books.Supplier(id)
	if err != nil {
		return "", err
	}
	for i := range supplier.Accounts {
		if masterdata.SameAccount(supplier.Accounts[i].Number, form.Get("account")) {
			supplier.Accounts[i].Trusted, supplier.Accounts[i].From = true, masterdata.FromPerson
		}
	}
	_, err = h.books.SetSupplier(r.Context(), id, supplier)
	return "/suppliers/" + id, err
}

// mergeSupplierForm merges supplier id into another supplier. The form's search text must match exactly one other
// supplier. It returns the URL of that supplier's page.
func (h handlers) mergeSupplierForm(r *api.Request, id string, form values) (string, error) {
	found, err := h.books.Suppliers(form.Get("as"), "")
	if err != nil {
		return "", err
	}
	others := slices.DeleteFunc(found.Suppliers, func(s doc.SupplierSummary) bool { return s.ID == id })
	if len(others) != 1 {
		return "", doc.Errorf(doc.Invalid, "%d suppliers match %q: enter the supplier number or VAT number to select one", len(others), form.Get("as"))
	}
	return "/suppliers/" + others[0].ID, h.books.MergeSupplier(r.Context(), id, others[0].ID)
}

// deleteSupplierForm deletes supplier id and returns the URL of the supplier list.
func (h handlers) deleteSupplierForm(r *api.Request, id string, _ values) (string, error) {
	return "/suppliers", h.books.EraseSupplier(r.Context(), id)
}

// renderSupplier renders the page of the supplier named in the path. After a form error, form is the user's input
// and errorMessage describes the error.
func (h handlers) renderSupplier(r *api.Request, form values, errorMessage string) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	supplier, sourceDocuments, err := h.books.Supplier(id)
	if err != nil {
		return err
	}
	view := ui.Supplier{Frame: r.Frame(menuSection), ID: id, Edit: r.Principal().May(auth.Suppliers), Error: errorMessage, Party: partyView(supplier)}
	view.Spend, view.DocumentFilter = h.spendView(id), strings.Join(append([]string{supplier.Name}, supplier.Also...), doc.VendorSeparator)
	if form.Has("name") {
		view.Party = partyView(parsePartyForm(form))
	}
	for _, a := range supplier.Accounts {
		view.Known = append(view.Known, ui.KnownAccount{Groups: accountGroups(a.Number), Trusted: a.Trusted, Expired: a.ExpiredOn(masterdata.Today()), ValidUntil: a.ValidUntil})
	}
	for _, d := range sourceDocuments[:min(len(sourceDocuments), maxSourceDocuments)] {
		if record, err := h.layouts.Record(r.Context(), d); err == nil && record.Name != "" { // otherwise erased, or outside the access scope
			view.Papers = append(view.Papers, ui.Link{ID: string(d), Name: record.Name})
		}
	}
	if err := h.addLayouts(r, &view); err != nil {
		return err
	}
	return r.Render(ui.PageSupplier, view)
}

// maxSourceDocuments limits the source documents listed on a supplier's page.
const maxSourceDocuments = 20

// partyView converts a supplier to the values of its edit form.
func partyView(supplier masterdata.Supplier) ui.Party {
	var accounts []string
	for _, a := range supplier.Accounts {
		accounts = append(accounts, a.Number)
	}
	return ui.Party{
		Name: supplier.Name, Also: strings.Join(supplier.Also, "\n"), VAT: strings.Join(supplier.VAT, "\n"), Accounts: strings.Join(accounts, "\n"), Domains: strings.Join(supplier.Domains, "\n"),
		Phones: strings.Join(supplier.Phones, "\n"), Street: supplier.Street, Postcode: supplier.Postcode, Town: supplier.Town, Country: supplier.Country, Currency: supplier.Currency, Number: supplier.Number, DaysToPay: supplier.DaysToPay,
		Blocked: supplier.IsBlocked(), ExpenseAccount: supplier.Expense(),
	}
}

// parsePartyForm builds a supplier or company from the submitted form values.
func parsePartyForm(form values) masterdata.Supplier {
	s := masterdata.Supplier{Number: form.Get("number"), Identity: masterdata.Identity{
		Name: form.Get("name"), Also: splitLines(form.Get("also")), VAT: splitLines(form.Get("vat")), Domains: splitLines(form.Get("domains")), Phones: splitLines(form.Get("phones")),
		Country: strings.TrimSpace(form.Get("country")), Currency: strings.ToUpper(strings.TrimSpace(form.Get("currency"))),
	}}
	if form.Has("blocked") { // the form sends an empty value, and "yes" as well if the box is ticked
		blocked := slices.Contains(form["blocked"], "yes")
		s.Blocked = &blocked
	}
	if form.Has("expense_account") {
		account := strings.TrimSpace(form.Get("expense_account"))
		s.ExpenseAccount = &account
	}
	if days := strings.TrimSpace(form.Get("days")); days != "" {
		var err error
		if s.DaysToPay, err = strconv.Atoi(days); err != nil {
			s.DaysToPay = -1 // validation rejects this and explains the format
		}
	}
	for _, a := range splitLines(form.Get("accounts")) {
		s.Accounts = append(s.Accounts, masterdata.Account{Number: a, From: masterdata.FromPerson})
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
