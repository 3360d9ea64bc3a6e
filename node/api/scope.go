package api

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// The values of Route.Of besides the name of a document type.
const (
	ScopeAny      = ""      // open to every scope: the handler returns only what the scope includes
	ScopeAll      = "*"     // needs an unlimited scope
	ScopePathType = ":type" // needs the document type that the path names
)

// filteredPaths are the paths whose handlers apply the caller's scope themselves, or show nothing about documents. An
// entry that ends in "/" includes all paths below it.
var filteredPaths = []string{
	"/", "/api/v1/me", "/api/v1/overview", "/api/v1/dashboard", "/api/v1/events", "/api/v1/changes",
	"/status", "/api/v1/status", "/api/v1/connections",
	"/documents", "/documents/", "/api/v1/documents", "/api/v1/documents/", "/many/", "/review", "/review/", "/api/v1/review/claims",
	"/api/v1/review/documents",
	"/api/v1/extract", "/try", "/new-type", "/new-type/preview", "/upload", "/scan", "/scan/", "/station", "/station/",
	"/api/v1/export", "/api/v1/export/datev", "/api/v1/export/datev/omissions", "/reports", "/reports.csv", "/api/v1/reports",
	"/download", "/api/v1/export/omissions", "/api/v1/export/sources", "/api/v1/export/templates", "/api/v1/export/templates/",
	"/exports", "/exports/", "/api/v1/export/batches", "/api/v1/export/batches/",
	"/download/files", "/api/v1/export/files",
	"/audit", "/audit.csv", "/audit/check", "/api/v1/audit/entries", "/api/v1/audit/check",
	"/retention", "/retention/find", "/retention/hold", "/retention/withdraw", "/api/v1/retention",
	"/retention/preview", "/api/v1/retention/preview",
	"/settings", "/manual/", "/logout",
	"/types", "/types/:type", "/api/v1/types", "/api/v1/types/:type",
}

// scopedPermissions are those that a caller with a limited scope can use. Changing a document type is not among them:
// the keywords of one type decide how the documents of all types are classified.
var scopedPermissions = []auth.Permission{
	auth.Known, auth.Submit, auth.Read, auth.Retry, auth.Review, auth.Erase, auth.Keeping, auth.TypesRead, auth.StatusRead, auth.Audit,
}

// requiredScope returns which documents a caller must have access to in order to use the route. The result is a
// document type's name, ScopeAny (no requirement), ScopePathType (the type in the URL) or ScopeAll (all
// documents). For safety, the default is ScopeAll.
func (r route) requiredScope() string {
	filtered := slices.ContainsFunc(filteredPaths, func(p string) bool {
		return r.path == p || p != "/" && strings.HasSuffix(p, "/") && strings.HasPrefix(r.path, p)
	})
	switch {
	case r.action == "site.set": // the organisation's companies apply to documents of every type
		return ScopeAll
	case r.of != "":
		return r.of
	case r.perm == auth.Public, r.perm == auth.Account:
		return ScopeAny
	case !slices.Contains(scopedPermissions, r.perm):
		return ScopeAll
	case filtered, r.action == "bucket.event": // a bucket notification only triggers an import
		return ScopeAny
	case r.perm == auth.TypesRead && strings.Contains(r.path, "/:type/"):
		return ScopePathType
	}
	return ScopeAll
}

var errOutOfScope = &doc.Error{Code: doc.Forbidden, Message: "this requires access to all of the documents concerned"}

// checkScope returns an error if the route needs access to document types that the caller may not see. This
// protects the settings and statistics of those types.
func (c *call) checkScope() error {
	scope, need := accessscope.FromContext(c.ctx), c.route.of
	switch {
	case need == ScopeAny, !scope.IsRestricted():
		return nil
	case need == ScopeAll:
		return errOutOfScope
	case need == ScopePathType:
		need = c.Params("type")
	}
	if !scope.CoversType(need) {
		return errOutOfScope
	}
	return nil
}

// limited reports whether some documents may be outside the caller's scope.
func (c *call) limited() bool { return accessscope.FromContext(c.ctx).IsRestricted() }

// relative returns a UI link to a related document, such as a parent or a duplicate. It returns nil if id is empty
// or the caller may not see the document. If the lookup fails for another reason, the link shows the ID instead of
// the name.
func (c *call) relative(id doc.ID) *ui.Link {
	if id == "" {
		return nil
	}
	link := &ui.Link{ID: string(id), Name: string(id)}
	rec, err := c.s.ports.Documents.Get(c.ctx, id)
	if doc.CodeOf(err) == doc.NotFound && accessscope.FromContext(c.ctx).IsRestricted() {
		return nil
	}
	if err == nil {
		link.Name, link.State = rec.Name, string(rec.State)
	}
	return link
}

// ScopeLimited reports whether some documents may be outside the caller's access scope.
func (r *Request) ScopeLimited() bool { return r.c.limited() }

// DocumentLink returns a link to document id, or nil if id is empty or outside the caller's access scope.
func (r *Request) DocumentLink(id doc.ID) *ui.Link { return r.c.relative(id) }

// CanSeeParts reports whether the caller may see all documents contained in rec's file, such as the attachments of
// an email.
func (r *Request) CanSeeParts(rec doc.Record) bool {
	return accessscope.FromContext(r.c.ctx).AllowsParts(rec, func(id doc.ID) (doc.Record, bool) {
		part, err := r.c.s.ports.Documents.Get(r.c.ctx, id)
		return part, err == nil
	})
}

// CheckOriginal checks that the caller may download the original file of the document in the URL. It returns a
// Forbidden error if the file contains attachments that the caller may not see.
func (r *Request) CheckOriginal() error {
	if !r.c.limited() {
		return nil
	}
	rec, err := r.c.s.ports.Documents.Get(r.c.ctx, r.DocumentID())
	if err == nil && !r.CanSeeParts(rec) {
		return doc.Errorf(doc.Forbidden, "the file contains documents outside your access scope: ask a colleague who has access to all of them")
	}
	return err
}

// ResolveFormer returns rec for display, with the text of earlier documents as far as the caller may read them.
func (r *Request) ResolveFormer(rec doc.Record) doc.Record { return r.c.resolveFormer(rec) }

func (c *call) resolveFormer(rec doc.Record) doc.Record {
	if c.s.ports.ResolveFormer == nil || !c.who.May(auth.Read) {
		return rec
	}
	return c.s.ports.ResolveFormer(c.ctx, rec)
}
