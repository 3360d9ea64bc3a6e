package api

import (
	"github.com/recto-edge/recto/node/doc"
)

// About sets the subject of the request's audit event, for when neither the path nor the form names it.
func (r *Request) About(text string) { r.c.about = text }

// Detail records in the request's audit event what was changed. text must contain no secrets and no document
// content.
func (r *Request) Detail(text string) { r.c.detail = text }

// SetAuditAction overrides the route's action in the audit event, for example when a form that can save only ran a
// test.
func (r *Request) SetAuditAction(action string) { r.c.did = action }

// AuditViews adds a view event for each document whose values the response shows although the URL does not name
// it.
func (r *Request) AuditViews(ids ...doc.ID) {
	for _, id := range ids {
		if _, err := r.c.s.ports.Documents.Get(r.c.ctx, id); err == nil {
			r.c.saw = append(r.c.saw, id)
		}
	}
}

// Refused records for the audit log that a request about several documents failed for document id.
func (r *Request) Refused(id doc.ID, cause error) {
	if r.c.refused == nil {
		r.c.refused = map[doc.ID]int{}
	}
	r.c.refused[id] = fail(cause, r.c.id).status
}

// AuditSignInName makes the account the subject of a sign-in's audit event, so that a failed attempt names it too.
// A name that matches no account is omitted: it may be a password typed into the wrong field.
func (r *Request) AuditSignInName(name string) { r.c.about = r.c.s.auth.UserName(name) }

// AuditSearch adds the results of a search to its audit event. The search terms are omitted, because they
// are document content and the audit log outlives the documents.
func (r *Request) AuditSearch(q doc.Query, list doc.List) {
	if q.Text != "" || q.Vendor != "" {
		r.c.detail = doc.FoundDetail(list)
	}
}
