// Package lists serves the pages and API routes that manage reference lists.
package lists

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/lists"
)

// Handlers holds the dependencies of the routes.
type Handlers struct {
	Store    *lists.Store
	Types    func(context.Context) ([]doc.Type, error)
	Document func(context.Context, doc.ID) (doc.Record, error)
}

// Audit actions.
const (
	actionView    = "list.view"
	actionPreview = "list.preview"
	actionImport  = "list.import"
	actionAccess  = "list.access"
	actionDelete  = "list.delete"
)

// Numbers of entries in one response.
const (
	defaultLimit = 20
	maxLimit     = 1000
)

// Routes returns the pages and API routes of reference lists.
func (h Handlers) Routes() []api.Route {
	const path = "/api/v1/lists/:list"
	return append(h.pageRoutes(), []api.Route{
		{Method: "GET", Path: "/api/v1/lists", Perm: auth.TypesWrite, Summary: "List the reference lists", Answer: reflist.Infos{}, Handle: h.listLists},
		{Method: "GET", Path: path, Perm: auth.TypesWrite, Sees: actionView, Summary: "Get entries of a reference list",
			Answer: reflist.Entries{}, Handle: h.getList,
			Query: []api.Query{
				{Name: "offset", About: "Number of entries to skip.", Schema: openapi3.NewIntegerSchema().WithMin(0)},
				{Name: "limit", About: "Maximum number of entries. Default: 20.", Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(maxLimit)},
			}},
		{Method: "PUT", Path: path, Perm: auth.TypesWrite, Action: actionImport, Summary: "Import a reference list", Upload: "application/octet-stream",
			Answer: reflist.Import{}, Long: true, Handle: h.importList,
			Query: []api.Query{
				{Name: "name", About: "File name of the list."},
				{Name: "key_column", About: "Name or heading of the key column. Default: that of the replaced list, or else the first column."},
				api.EncodingParameter(),
				{Name: "column_formats", About: "Formats of columns, such as born=day-first,fee=decimal-comma. A format is text, decimal-point, " +
					"decimal-comma, day-first, month-first or yes-no. Default: as the cells show, or else as in the last import."},
				{Name: "force", About: "Import the file even if that removes more than a fifth of the list's entries.", Schema: openapi3.NewBoolSchema()},
				{Name: "dry_run", About: "Check and describe the file, but store nothing.", Schema: openapi3.NewBoolSchema()},
			}},
		{Method: "PUT", Path: path + "/access", Perm: auth.TypesWrite, Action: actionAccess, Summary: "Set which access scopes see a reference list",
			Body: reflist.Access{}, Status: 204, Handle: func(r *api.Request) error { return h.setAccess(r, r.Input().(*reflist.Access).VisibleTo) }},
		{Method: "DELETE", Path: path, Perm: auth.TypesWrite, Action: actionDelete, Summary: "Delete a reference list", Status: 204,
			Query:  []api.Query{{Name: "force", About: "Delete the list even if rules use it. Those rules then fail.", Schema: openapi3.NewBoolSchema()}},
			Handle: func(r *api.Request) error { return h.Store.Delete(r.Context(), listName(r), r.QueryBool("force")) }},
		{Method: "GET", Path: "/api/v1/documents/:id/nearest-entries", Perm: auth.Review, Sees: "document.view",
			Summary: "Get the list entries that are nearest to a document's unknown keys", Answer: reflist.Suggestions{}, Handle: h.suggestEntries},
	}...)
}

// listName returns the name in the path. It is a copy, because the server reuses the request's memory.
func listName(r *api.Request) string { return strings.Clone(r.RawParam("list")) }

func (h Handlers) listLists(r *api.Request) error {
	infos, err := h.Store.Infos(r.Context())
	if err != nil {
		return err
	}
	return r.JSON(reflist.Infos{Lists: infos})
}

func (h Handlers) getList(r *api.Request) error {
	l, info, err := h.Store.Open(r.Context(), listName(r))
	if err != nil {
		return err
	}
	r.SetAuditDetail(info.Name)
	rows := l.Rows()[min(max(0, r.QueryInt("offset")), l.Len()):]
	return r.JSON(reflist.Entries{List: info, Rows: rows[:min(len(rows), cmp.Or(max(0, r.QueryInt("limit")), defaultLimit))]})
}

func (h Handlers) importList(r *api.Request) error {
	file, content, err := readUpload(r)
	if err != nil {
		return err
	}
	o := reflist.ImportOptions{
		File: file, Key: r.Query("key_column"), Encoding: r.Query("encoding"), Formats: reflist.Formats{},
		DryRun: r.QueryBool("dry_run"), Force: r.QueryBool("force"),
	}
	if err := o.Formats.Set(strings.Clone(r.Query("column_formats"))); err != nil {
		return err
	}
	out, err := h.runImport(r, listName(r), content, o)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// readUpload returns the name and content of the uploaded file. It refuses a file that is too large before reading it.
func readUpload(r *api.Request) (name string, content []byte, err error) {
	const formOverhead = 4096
	if r.ContentLength() > lists.MaxBytes+formOverhead {
		return "", nil, api.FileTooLarge(lists.MaxBytes)
	}
	name, content, err = r.File(lists.MaxBytes)
	return strings.Clone(name), content, err
}

// runImport imports or previews a list, and describes that in the audit event.
func (h Handlers) runImport(r *api.Request, name string, content []byte, o reflist.ImportOptions) (reflist.Import, error) {
	out, err := h.Store.Import(r.Context(), name, content, o, r.Principal().String())
	r.SetAuditSubject(name)
	if o.DryRun {
		r.SetAuditAction(actionPreview)
	} else if err == nil {
		r.SetAuditDetail(fmt.Sprintf("entries=%d replaced=%d removed=%d", out.List.Count, out.Replaces, out.Removes))
	}
	return out, err
}

func (h Handlers) setAccess(r *api.Request, typeNames []string) error {
	scope := accessscope.Scope{Types: typeNames}.Clean()
	if err := r.ValidateScope(scope, accessscope.Scope{}); err != nil {
		return err
	}
	r.SetAuditDetail("visible_to=" + strings.Join(scope.Types, ","))
	return h.Store.SetAccess(r.Context(), listName(r), scope.Types)
}

func (h Handlers) suggestEntries(r *api.Request) error {
	rec, err := h.Document(r.Context(), r.DocumentID())
	if err != nil {
		return err
	}
	types, err := h.Types(r.Context())
	if err != nil {
		return err
	}
	out := reflist.Suggestions{Suggestions: []reflist.Suggestion{}}
	for _, t := range types {
		if t.Name == rec.Kind() {
			out.Suggestions = h.Store.Suggest(r.Context(), t, rec)
		}
	}
	return r.JSON(out)
}
