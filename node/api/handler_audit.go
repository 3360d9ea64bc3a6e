package api

import (
	"log/slog"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// LogWarning writes to the node's log that a part of the request failed with err, although the request goes on.
func (r *Request) LogWarning(part string, err error) {
	r.c.s.log.Warn("part of a request failed", slog.String("part", part), slog.String("request_id", r.c.id), slog.Any("error", err))
}

// SetAuditSubject sets the subject of the request's audit event to text. The subject is the thing acted on, such as a user's
// name. Call About when the subject is in neither the URL path nor the form.
func (r *Request) SetAuditSubject(text string) { r.c.about = text }

// SetAuditDetail records in the request's audit event what was changed. text must contain no secrets and no document
// content.
func (r *Request) SetAuditDetail(text string) { r.c.detail = text }

// SetAuditAction overrides the route's action in the audit event, for example when a form that can save only ran a
// test.
func (r *Request) SetAuditAction(action string) { r.c.did = action }

// AuditViews records in the audit log that the caller viewed the documents in ids. Use it when a response shows
// values from documents that are not named in the URL.
func (r *Request) AuditViews(ids ...doc.ID) {
	for _, id := range ids {
		if _, err := r.c.s.ports.Documents.Get(r.c.ctx, id); err == nil {
			r.c.saw = append(r.c.saw, id)
		}
	}
}

// AuditFailure records for the audit log that a request about several documents failed for document id.
func (r *Request) AuditFailure(id doc.ID, cause error) {
	if r.c.refused == nil {
		r.c.refused = map[doc.ID]error{}
	}
	r.c.refused[id] = cause
}

// AuditSignInName records in the audit event of a sign-in which account was tried, even if the attempt fails. name
// is the user name that was typed. It is left out if no such account exists, because it may be a password typed
// into the wrong field.
func (r *Request) AuditSignInName(name string) { r.c.about = r.c.s.auth.UserName(name) }

// AuditUser attributes the audit event to the named user, who has proved their identity but has no session yet.
func (r *Request) AuditUser(name string) {
	r.c.actor = string(auth.ByPassword) + ":" + r.c.s.auth.UserName(name)
}

// AuditSearch adds the results of a search to its audit event. The search terms are omitted, because they
// are document content and the audit log outlives the documents.
func (r *Request) AuditSearch(q doc.Query, list doc.List) {
	if q.Text != "" || q.Vendor != "" {
		r.c.detail = doc.SearchAuditDetail(list)
	}
}
