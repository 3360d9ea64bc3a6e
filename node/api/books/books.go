// Package books holds the pages on which a site says who it is and whom it buys from, and the routes by which
// programs do the same.
//
// It guarantees that a list of suppliers is shown before it is used, changed accounts first, and that all of it works
// without scripts.
package books

import (
	"context"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
)

// Ours is the way to who the site is.
type Ours interface {
	Companies() []site.Company
	SetCompanies(ctx context.Context, all []site.Company) error
	// Proposed gives who the site seems to be, and on how many senders' papers; nil: nobody.
	Proposed(ctx context.Context) (*site.Company, int, error)
	// Decline keeps a company from being proposed again.
	Decline(ctx context.Context, name string) error
}

// Suppliers is the way to the suppliers.
type Suppliers interface {
	Suppliers(text, cursor string) (doc.SupplierPage, error)
	Supplier(id string) (site.Supplier, []doc.ID, error)
	SetSupplier(ctx context.Context, id string, s site.Supplier) (string, error)
	SameSupplier(ctx context.Context, id, as string) error
	Forget(ctx context.Context, id string) error
}

// Lists is the way to lists of suppliers as other programs export them.
type Lists interface {
	// Import says what a list would change, and changes nothing.
	Import(ctx context.Context, name string, raw []byte) (doc.SupplierImport, error)
	// Use takes a list that Import read, or one that was used before.
	Use(ctx context.Context, digest, name, by string) error
}

// Books is what the pages are about.
type Books interface {
	Ours
	Suppliers
	Lists
	// WaitLoaded waits briefly for the suppliers after a start. Errors: Unavailable.
	WaitLoaded(ctx context.Context) error
}

// The bodies and answers of the routes.
type (
	// Using names a list to use.
	Using struct {
		Digest string `json:"digest"`
		Name   string `json:"name,omitempty"` // of its file, as people are to know it
	}
	// SameAs names the supplier that another one is.
	SameAs struct {
		ID string `json:"id"`
	}
	// Entered is a supplier as somebody typed it.
	Entered struct{ site.Supplier }
	// Detail is a supplier, and the documents that taught something of it.
	Detail struct {
		site.Supplier
		ID     string   `json:"id"`
		Papers []doc.ID `json:"papers"`
	}
	// Site is who the site is.
	Site struct {
		Companies []site.Company `json:"companies"`
	}
)

// maxList bounds the file of a list in bytes.
const maxList = 64 << 20

const octets = "application/octet-stream"

type pages struct{ books Books }

// Routes are the pages and routes.
func Routes(b Books) []api.Route {
	p := pages{b}
	const base = "/api/v1/suppliers"
	form := func(path, action, summary string, do func(*api.Request, values) (string, error)) api.Route {
		return forms.Form{Path: path, Perm: auth.Suppliers, Action: action, Summary: summary, Do: do, Again: p.again}.Route()
	}
	routes := []api.Route{
		{Method: "GET", Path: "/api/v1/site", Perm: auth.Read, Summary: "who the site is", Answer: Site{}, Handle: p.site},
		{Method: "PUT", Path: "/api/v1/site", Perm: auth.Suppliers, Action: "site.set", Summary: "say who the site is", Body: Site{}, Answer: Site{}, Handle: p.setSite},
		{Method: "GET", Path: base, Perm: auth.Read, Summary: "suppliers by name, 50 at a time", Query: []api.Query{{Name: "q", About: "words in name, number, VAT number or account"}, {Name: "after", About: "cursor from next"}}, Answer: doc.SupplierPage{}, Handle: p.list},
		{Method: "POST", Path: base + "/import", Perm: auth.Suppliers, Action: "suppliers.import", Summary: "read a list of suppliers as a program exports it, and say what it would change", Query: []api.Query{{Name: "name", About: "name of the file"}}, Upload: octets, Answer: doc.SupplierImport{}, Long: true, Handle: p.read},
		{Method: "POST", Path: base + "/use", Perm: auth.Suppliers, Action: "suppliers.use", Summary: "use a list that was read, or put an earlier one back", Body: Using{}, Status: 204, Long: true, Handle: p.use},
		{Method: "POST", Path: base, Perm: auth.Suppliers, Action: "suppliers.add", Summary: "add a supplier", Body: Entered{}, Answer: Detail{}, Handle: func(r *api.Request) error { return p.put(r, "") }},
		{Method: "GET", Path: base + "/:supplier", Perm: auth.Read, Summary: "one supplier", Answer: Detail{}, Handle: p.get},
		{Method: "PUT", Path: base + "/:supplier", Perm: auth.Suppliers, Action: "suppliers.set", Summary: "change a supplier", Body: Entered{}, Answer: Detail{}, Handle: p.set},
		{Method: "POST", Path: base + "/:supplier/same", Perm: auth.Suppliers, Action: "suppliers.same", Summary: "make a supplier one with another, which stays", Body: SameAs{}, Status: 204, Handle: p.same},
		{Method: "DELETE", Path: base + "/:supplier", Perm: auth.Suppliers, Action: "suppliers.forget", Summary: "forget a supplier, in kept lists too", Status: 204, Long: true, Handle: p.forget},
		{Method: "GET", Path: "/suppliers", Perm: auth.Read, Page: true, Summary: "suppliers, and who the site is", Handle: func(r *api.Request) error { return p.show(r, view{}) }},
		{Method: "POST", Path: "/suppliers/import", Perm: auth.Suppliers, Page: true, Action: "suppliers.import", Summary: "read a list of suppliers", Long: true, Handle: p.readForm},
		{Method: "GET", Path: "/suppliers/import", Perm: auth.Read, Page: true, Summary: "suppliers, where a preview is reloaded", Handle: func(r *api.Request) error { return r.Redirect("/suppliers") }},
		long(form("/suppliers/use", "suppliers.use", "use a list of suppliers", p.useForm)),
		form("/suppliers/us", "site.set", "say who the site is", p.usForm),
		form("/suppliers", "suppliers.add", "add a supplier", p.addForm),
		{Method: "GET", Path: "/suppliers/:supplier", Perm: auth.Read, Page: true, Summary: "one supplier", Handle: func(r *api.Request) error { return p.showOne(r, nil, "") }},
		p.one("", "suppliers.set", "change a supplier", p.changeForm),
		p.one("/trust", "suppliers.set", "vouch for an account", p.trustForm),
		p.one("/same", "suppliers.same", "make two suppliers one", p.sameForm),
		long(p.one("/forget", "suppliers.forget", "forget a supplier", p.forgetForm)),
	}
	for i := range routes {
		routes[i].Of = doc.TypeBooked // what is known of suppliers was read from their invoices
		handle := routes[i].Handle
		routes[i].Handle = func(r *api.Request) error {
			if err := b.WaitLoaded(r.Context()); err != nil {
				return err
			}
			return handle(r)
		}
	}
	return routes
}

// long lifts the time limit of a route that rewrites whole lists.
func long(r api.Route) api.Route {
	r.Long = true
	return r
}

func (p pages) site(r *api.Request) error {
	all := p.books.Companies()
	if all == nil {
		all = []site.Company{}
	}
	return r.JSON(Site{all})
}

func (p pages) setSite(r *api.Request) error {
	if err := p.books.SetCompanies(r.Context(), r.Input().(*Site).Companies); err != nil {
		return err
	}
	return p.site(r)
}

func (p pages) list(r *api.Request) error {
	out, err := p.books.Suppliers(r.Query("q"), r.Query("after"))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

func (p pages) read(r *api.Request) error {
	name, raw, err := r.File(maxList)
	if err != nil {
		return err
	}
	out, err := p.books.Import(r.Context(), name, raw)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

func (p pages) use(r *api.Request) error {
	in := r.Input().(*Using)
	return p.books.Use(r.Context(), in.Digest, in.Name, r.Who().String())
}

func (p pages) get(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return p.detail(r, id)
}

func (p pages) detail(r *api.Request, id string) error {
	s, papers, err := p.books.Supplier(id)
	if err != nil {
		return err
	}
	return r.JSON(Detail{s, id, papers})
}

func (p pages) set(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return p.put(r, id)
}

func (p pages) put(r *api.Request, id string) error {
	id, err := p.books.SetSupplier(r.Context(), id, r.Input().(*Entered).Supplier)
	if err != nil {
		return err
	}
	return p.detail(r, id)
}

func (p pages) same(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return p.books.SameSupplier(r.Context(), id, r.Input().(*SameAs).ID)
}

func (p pages) forget(r *api.Request) error {
	id, err := r.Param("supplier")
	if err != nil {
		return err
	}
	return p.books.Forget(r.Context(), id)
}
