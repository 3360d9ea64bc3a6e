// Package doctypes serves the pages and API routes that manage document types: editing, dry runs on existing
// documents, history and reverting.
package doctypes

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes"
	"github.com/recto-edge/recto/ui"
)

// menuSection is the menu entry that these pages belong to.
const menuSection = "types"

// dryRunTimeout limits a dry run. The results obtained by then are shown.
const dryRunTimeout = 20 * time.Second

// Types stores document types and their history.
type Types interface {
	List(ctx context.Context) ([]doc.Type, error)
	Get(ctx context.Context, name string) (doc.Type, error)
	Put(ctx context.Context, t doc.Type, by string) error
	// Replace is like Put, but returns a Conflict error unless the type is still before, which is zero for a new type.
	Replace(ctx context.Context, before, t doc.Type, by string) error
	Delete(ctx context.Context, name, by string) error
	// SetEnabled switches a built-in type on or off, and reports whether that was a change.
	SetEnabled(ctx context.Context, name string, isEnabled bool) (bool, error)
	// Uses returns what prevents the deletion of a type.
	Uses(ctx context.Context, name string) ([]doctypes.Use, error)
	// Changes returns a type's history, newest first. The oldest entry of a built-in type has no time.
	Changes(ctx context.Context, name string) ([]doc.TypeChange, error)
	// Revert reverts a type to the version with the given digest.
	Revert(ctx context.Context, name, digest, by string) error
}

// DryRunner tests draft document types on existing documents.
type DryRunner interface {
	// DryRun compares the current extraction with the extraction under draft, on documents of the type or, for a new
	// type, of the type like. When ctx ends, it returns the results so far.
	DryRun(ctx context.Context, draft doc.Type, like string, examples ...doc.ID) (doc.TypeDryRun, error)
}

// handlers implements the document type routes.
type handlers struct {
	types     Types
	dryRunner DryRunner
}

// TrialRequest is the request body for a dry run of a document type.
type TrialRequest struct {
	Type doc.Type `json:"type"`
	Like string   `json:"like,omitempty"` // for a new type: run on documents of this type
	// Examples are documents for which every extracted value is returned.
	Examples []doc.ID `json:"examples,omitempty"`
}

// Routes returns the routes for the page, the history and dry runs of types.
func Routes(page *TypePage, dryRunner DryRunner) []api.Route {
	h := handlers{page.Types, dryRunner}
	const base = "/api/v1/types/:type"
	return slices.Concat(page.switchRoutes(), page.rulesRoutes(), []api.Route{
		{Method: "GET", Path: "/types/:type", Perm: auth.TypesRead, Page: true, Summary: "Show a document type", Handle: page.show},
		{Method: "GET", Path: "/types/:type/changes", Perm: auth.TypesRead, Page: true, Summary: "Show a document type's history", Handle: RedirectToTab(ui.TabFields)},
		{Method: "POST", Path: "/types/:type/changes", Perm: auth.TypesWrite, Page: true, Long: true, Action: "type.put_back", Summary: "Revert a document type", Handle: page.restore},
		{Method: "POST", Path: "/types/:type/delete", Perm: auth.TypesWrite, Page: true, Action: "type.delete", Summary: "Delete a document type", Handle: page.delete},
		{Method: "GET", Path: base + "/changes", Perm: auth.TypesRead, Summary: "List the changes to a document type", Answer: []doc.TypeChange{}, Handle: h.listChanges},
		{Method: "POST", Path: base + "/dry-run", Perm: auth.TypesWrite, Action: "type.try", Summary: "Dry-run a document type", Body: TrialRequest{}, Answer: doc.TypeDryRun{}, Handle: h.dryRunJSON},
	})
}

// listChanges responds with the history of the type named in the path as JSON.
func (h handlers) listChanges(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	changes, err := h.types.Changes(r.Context(), name)
	if err != nil {
		return err
	}
	return r.JSON(changes)
}

// dryRunJSON runs a dry run of the type in the JSON body and responds with the result.
func (h handlers) dryRunJSON(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	in := r.Input().(*TrialRequest)
	if in.Type.Name != name {
		return doc.Errorf(doc.Invalid, "the type is named %q in the body but %q in the URL", in.Type.Name, name)
	}
	if len(in.Examples) > maxExamplesPerType || slices.ContainsFunc(in.Examples, func(id doc.ID) bool { return !id.Valid() }) {
		return doc.Errorf(doc.Invalid, "give at most %d examples, each the ID of a document", maxExamplesPerType)
	}
	ctx, cancel := context.WithTimeout(r.Context(), dryRunTimeout)
	defer cancel()
	out, err := h.dryRunner.DryRun(ctx, in.Type, in.Like, in.Examples...)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// typeTitle returns the title of docType, or else one derived from its name.
func typeTitle(docType doc.Type) string {
	if docType.Title != "" {
		return docType.Title
	}
	return titleFromName(docType.Name)
}

// titleFromName derives a title from a name: gross_total becomes Gross total.
func titleFromName(name string) string {
	s := strings.ReplaceAll(name, "_", " ")
	if s == "" {
		return ""
	}
	return strings.ToUpper(s[:1]) + s[1:]
}
