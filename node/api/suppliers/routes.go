// Package suppliers serves the pages and API routes that manage the organisation's own companies and its suppliers.
//
// An imported supplier list is always previewed before it is applied, with changed bank accounts first. The pages
// work without JavaScript.
package suppliers

import (
	"cmp"
	"context"
	"slices"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// CompanyStore manages the organisation's own companies.
type CompanyStore interface {
	Companies() []masterdata.Company
	SetCompanies(ctx context.Context, all []masterdata.Company) error
	// Proposed returns the company that appears to be the organisation's own, or nil, and the number of senders
	// whose documents name it.
	Proposed(ctx context.Context) (*masterdata.Company, int, error)
	// DeclineCompany prevents a company from being proposed again.
	DeclineCompany(ctx context.Context, name string) error
}

// Suppliers lists, edits, merges and deletes suppliers.
type Suppliers interface {
	Suppliers(text, cursor string) (doc.SupplierPage, error)
	Supplier(id string) (masterdata.Supplier, []doc.ID, error)
	SetSupplier(ctx context.Context, id string, s masterdata.Supplier) (string, error)
	MergeSupplier(ctx context.Context, id, as string) error
	EraseSupplier(ctx context.Context, id string) error
}

// ListImporter imports supplier lists exported by other software.
type ListImporter interface {
	// ImportWithOptions parses a list and returns the changes that it would make, without applying them.
	ImportWithOptions(ctx context.Context, name string, raw []byte, o doc.SupplierListOptions) (doc.SupplierImport, error)
	// RepeatPreview repeats the preview that has the given digest with other answers.
	RepeatPreview(ctx context.Context, digest, name string, o doc.SupplierListOptions) (doc.SupplierImport, error)
	// Use applies a list that ImportWithOptions parsed, or restores an earlier list.
	Use(ctx context.Context, digest, name, by string) error
}

// Service combines the company and supplier operations that the handlers need.
type Service interface {
	CompanyStore
	Suppliers
	ListImporter
	api.PaymentSettings
	BuyerStore
	FraudMarkStore
	SpendReader
	// WaitLoaded waits briefly for the suppliers after a start. Errors: Unavailable.
	WaitLoaded(ctx context.Context) error
}

// Request and response bodies.
type (
	// Using is the request body that selects a supplier list to apply.
	Using struct {
		Digest string `json:"digest"`
		Name   string `json:"name,omitempty"` // file name shown to users
	}
	// SameAs is the request body that names the supplier to merge into.
	SameAs struct {
		ID string `json:"id"`
	}
	// Entered is the request body with a manually entered supplier.
	Entered struct{ masterdata.Supplier }
	// Detail is a supplier with the documents from which its data was learned.
	Detail struct {
		masterdata.Supplier
		ID     string   `json:"id"`
		Papers []doc.ID `json:"papers"`
	}
	// Site lists the organisation's own companies.
	Site struct {
		Companies []masterdata.Company `json:"companies"`
	}
)

// maxListBytes is the maximum size of an uploaded supplier list.
const maxListBytes = 64 << 20

const octetStream = "application/octet-stream"

// importQuery describes the query parameters of an import preview.
var importQuery = []api.Query{
	{Name: "name", About: "File name of the list."},
	api.EncodingParameter(),
	{Name: "number_column", About: "Heading or number (1 for the first) of the column with the supplier number. Default: detected."},
	{Name: "name_column", About: "Heading or number of the column with the supplier's name. Default: detected."},
	{Name: "status", Schema: openapi3.NewArraySchema().WithItems(openapi3.NewStringSchema()),
		About: "Meaning of a status: its key, an equals sign, and active, blocked or ignored. Repeatable. It also applies to later lists, once this list is used."},
}

// handlers implements the company and supplier routes.
type handlers struct {
	books   Service
	layouts Layouts
}

// Routes returns the pages and API routes for companies and suppliers.
func Routes(service Service, layouts Layouts) []api.Route {
	h := handlers{service, layouts}
	const base = "/api/v1/suppliers"
	form := func(path, action, summary string, do func(*api.Request, values) (string, error)) api.Route {
		return forms.Form{Path: path, Perm: auth.Suppliers, Action: action, Summary: summary, Do: do, Again: h.renderListWithError}.Route()
	}
	routes := []api.Route{
		{Method: "GET", Path: "/api/v1/companies", Perm: auth.Read, Summary: "List your organisation's companies", Answer: Site{}, Handle: h.getCompanies},
		{Method: "PUT", Path: "/api/v1/companies", Perm: auth.Suppliers, Action: "site.set", Summary: "Replace your organisation's companies", Body: Site{}, Answer: Site{}, Handle: h.setCompanies},
		{Method: "GET", Path: base, Perm: auth.Read, Summary: "List suppliers", Query: []api.Query{{Name: "q", About: "Words to find in the name, supplier number, VAT number or bank account."}, {Name: "after", About: "The value of next in the previous page."}}, Answer: doc.SupplierPage{}, Handle: h.listSuppliers},
		{Method: "POST", Path: base + "/import", Perm: auth.Suppliers, Action: "suppliers.import", Summary: "Preview the import of a supplier list", Query: importQuery, Upload: octetStream, Answer: doc.SupplierImport{}, Long: true, Handle: h.previewImport},
		{Method: "POST", Path: base + "/import/apply", Perm: auth.Suppliers, Action: "suppliers.use", Summary: "Apply a supplier list", Body: Using{}, Status: 204, Long: true, Handle: h.applyList},
		{Method: "GET", Path: base + "/payments", Perm: auth.Read, Summary: "Get whether your organisation pays from Recto's results",
			Answer: doc.PaymentSettings{}, Handle: h.getPaymentSettings},
		{Method: "PUT", Path: base + "/payments", Perm: auth.Maintain, Action: "suppliers.payments", Summary: "Set whether your organisation pays from Recto's results",
			Body: PaymentChoice{}, Answer: doc.PaymentSettings{}, Handle: h.setPaymentSettings},
		{Method: "POST", Path: base, Perm: auth.Suppliers, Action: "suppliers.add", Summary: "Add a supplier", Body: Entered{}, Answer: Detail{}, Handle: func(r *api.Request) error { return h.saveSupplier(r, "") }},
		{Method: "GET", Path: base + "/:supplier", Perm: auth.Read, Summary: "Get a supplier", Answer: Detail{}, Handle: h.getSupplier},
		{Method: "PUT", Path: base + "/:supplier", Perm: auth.Suppliers, Action: "suppliers.set", Summary: "Update a supplier", Body: Entered{}, Answer: Detail{}, Handle: h.updateSupplier},
		{Method: "POST", Path: base + "/:supplier/merge", Perm: auth.Suppliers, Action: "suppliers.same", Summary: "Merge a supplier into another", Body: SameAs{}, Status: 204, Handle: h.mergeSupplier},
		{Method: "DELETE", Path: base + "/:supplier", Perm: auth.Suppliers, Action: "suppliers.forget", Summary: "Delete a supplier", Status: 204, Long: true, Handle: h.deleteSupplier},
		{Method: "GET", Path: base + "/:supplier/layouts", Perm: auth.Read, Summary: "List the layouts learned from a supplier's invoices", Answer: LayoutList{}, Handle: h.listLayouts},
		{Method: "DELETE", Path: base + "/:supplier/layouts/:layout", Perm: auth.Suppliers, Action: "suppliers.forget_layout", Summary: "Forget a supplier's layout", Status: 204, Handle: h.deleteLayout},
		{Method: "GET", Path: "/suppliers", Perm: auth.Read, Page: true, Summary: "List suppliers", Handle: func(r *api.Request) error { return h.renderList(r, listPageState{}) }},
		{Method: "POST", Path: "/suppliers/import", Perm: auth.Suppliers, Page: true, Action: "suppliers.import", Summary: "Preview a supplier list", Long: true, Handle: h.previewImportForm},
		{Method: "GET", Path: "/suppliers/import", Perm: auth.Read, Page: true, Summary: "List suppliers when an import preview is reloaded", Handle: func(r *api.Request) error { return r.Redirect("/suppliers") }},
		withoutTimeout(forms.Form{Path: "/suppliers/use", Perm: auth.Suppliers, Action: "suppliers.use", Summary: "Apply a supplier list", Do: h.applyListForm, Again: h.renderRefusedList}.Route()),
		form("/suppliers", "suppliers.add", "Add a supplier", h.addSupplierForm),
		{Method: "GET", Path: "/suppliers/:supplier", Perm: auth.Read, Page: true, Summary: "Show a supplier", Handle: func(r *api.Request) error { return h.renderSupplier(r, nil, "") }},
		h.supplierFormRoute("", "suppliers.set", "Change a supplier", h.updateSupplierForm),
		h.supplierFormRoute("/trust", "suppliers.set", "Trust a bank account", h.trustAccountForm),
		h.supplierFormRoute("/same", "suppliers.same", "Merge two suppliers", h.mergeSupplierForm),
		h.supplierFormRoute("/forget-layout", "suppliers.forget_layout", "Forget a supplier's layout", h.forgetLayoutForm),
		withoutTimeout(h.supplierFormRoute("/forget", "suppliers.forget", "Delete a supplier", h.deleteSupplierForm)),
	}
	routes = slices.Concat(h.companyRoutes(), h.buyerRoutes(), h.fraudMarkRoutes(), h.paymentPageRoutes(), routes)
	for i := range routes {
		routes[i].Of = cmp.Or(routes[i].Of, doc.TypeBooked) // supplier data is derived from invoices
		handle := routes[i].Handle
		routes[i].Handle = func(r *api.Request) error {
			if err := service.WaitLoaded(r.Context()); err != nil {
				return err
			}
			return handle(r)
		}
	}
	return routes
}

// withoutTimeout lifts the time limit of a route that rewrites whole lists.
func withoutTimeout(r api.Route) api.Route {
	r.Long = true
	return r
}

// getCompanies responds with the organisation's own companies as JSON.
func (h handlers) getCompanies(r *api.Request) error {
	companies := h.books.Companies()
	if companies == nil {
		companies = []masterdata.Company{}
	}
	return r.JSON(Site{companies})
}

// setCompanies replaces the organisation's own companies and responds with the new list.
func (h handlers) setCompanies(r *api.Request) error {
	if err := h.books.SetCompanies(r.Context(), r.Input().(*Site).Companies); err != nil {
		return err
	}
	return h.getCompanies(r)
}

// listSuppliers responds with one page of matching suppliers as JSON.
func (h handlers) listSuppliers(r *api.Request) error {
	out, err := h.books.Suppliers(r.Query("q"), r.Query("after"))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// previewImport parses an uploaded supplier list and responds with the changes that it would make.
func (h handlers) previewImport(r *api.Request) error {
	name, raw, err := r.File(maxListBytes)
	if err != nil {
		return err
	}
	options, err := parseListOptions(r.QueryValues())
	if err != nil {
		return err
	}
	out, err := h.books.ImportWithOptions(r.Context(), name, raw, options)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// applyList applies the supplier list that the JSON body identifies by its digest.
func (h handlers) applyList(r *api.Request) error {
	in := r.Input().(*Using)
	return h.books.Use(r.Context(), in.Digest, in.Name, r.Principal().String())
}

// getSupplier responds with the supplier named in the path.
func (h handlers) getSupplier(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return h.sendSupplier(r, id)
}

// sendSupplier responds with supplier id and its source documents as JSON.
func (h handlers) sendSupplier(r *api.Request, id string) error {
	supplier, sourceDocuments, err := h.books.Supplier(id)
	if err != nil {
		return err
	}
	return r.JSON(Detail{supplier, id, sourceDocuments})
}

// updateSupplier replaces the supplier named in the path with the JSON body.
func (h handlers) updateSupplier(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return h.saveSupplier(r, id)
}

// saveSupplier stores the JSON body as supplier id, or as a new supplier if id is empty, and responds with the
// result.
func (h handlers) saveSupplier(r *api.Request, id string) error {
	id, err := h.books.SetSupplier(r.Context(), id, r.Input().(*Entered).Supplier)
	if err != nil {
		return err
	}
	return h.sendSupplier(r, id)
}

// mergeSupplier merges the supplier named in the path into the supplier named in the JSON body.
func (h handlers) mergeSupplier(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return h.books.MergeSupplier(r.Context(), id, r.Input().(*SameAs).ID)
}

// deleteSupplier deletes the supplier named in the URL path. The supplier is also removed from the stored copies
// of imported supplier lists.
func (h handlers) deleteSupplier(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return h.books.EraseSupplier(r.Context(), id)
}
