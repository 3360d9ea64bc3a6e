package api

import (
	"cmp"
	"context"
	"log/slog"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// unauditedActions are not written to the audit log: review claims are taken and released automatically, and a
// submission has its own record.
var unauditedActions = []string{"", "review.claim", "review.free", "document.submit", "document.ask"}

// auditOptionalActions are allowed even while the audit log is unavailable. Without them an administrator could
// not sign in to investigate, or stop outbound LLM requests.
var auditOptionalActions = []string{"session.open", "session.close", "session.close_all", "cloud.stop"}

// worksWithoutAuditLog reports whether the request may be served while the audit log is unavailable. This is true
// for the actions in auditOptionalActions. It is also true for a backup, so that the last running node of a
// cluster can save its data, and for POST /extract, which reads only the caller's file. Neither changes anything.
// The setting StrictReads removes these two exceptions.
func (c *call) worksWithoutAuditLog() bool {
	onlyReads := c.route.action == "backup" || c.route.path == Prefix+"/extract"
	return slices.Contains(auditOptionalActions, c.route.action) || onlyReads && !c.s.cfg.StrictReads
}

// requireAuditLog returns an error if the request's action must be audited and the audit log is unavailable.
func (c *call) requireAuditLog() error {
	if c.s.cfg.CanTell == nil || slices.Contains(unauditedActions, c.route.action) || c.worksWithoutAuditLog() {
		return nil
	}
	return c.s.cfg.CanTell(c.ctx)
}

// writeAuditEvents writes the audit events of a finished request. The response waits for the events of a change;
// reads are written in the background. An event that cannot be written goes to the node's log instead. status
// is that of the response, which decides only whether a read has shown anything.
func (c *call) writeAuditEvents(startedAt time.Time, status int) {
	unauthenticated := c.who.Kind == auth.Anonymous && (c.route.perm != auth.Public || status == fiber.StatusTooManyRequests)
	if c.s.cfg.Deed == nil || unauthenticated && !c.trail.intended {
		return
	}
	for _, event := range c.readEvents(startedAt, status) {
		if c.s.seen.AddIfAbsent(readDedupKey(event), startedAt) {
			c.s.auditReadAsync(event, c.id)
		}
	}
	if c.audited() {
		c.logOutcomes()
	}
}

// changeEvent builds the audit event for a request that changes something. status is the code of its outcome.
// The caller fills in the event's Document field.
func (c *call) changeEvent(startedAt time.Time, status int) doc.AuditEvent {
	event := c.newAuditEvent(startedAt, cmp.Or(c.did, c.route.action), status)
	event.About, event.Detail = c.about, cmp.Or(c.detail, c.submittedRole())
	if id := c.Params("key"); event.About == "" && id != "" {
		if key := string(auth.ByKey) + ":" + id; c.s.auth.AccountName(key) != key {
			event.About, event.Detail = c.s.auth.AccountName(key), cmp.Or(event.Detail, key)
		}
	}
	if event.Action == "session.open" && event.About == event.Name { // successful sign-in: the event already names the user
		event.About = ""
	}
	for _, name := range c.Route().Params {
		if event.About == "" && name != "id" {
			event.About, _ = c.param(name) // a badly encoded path was already rejected
		}
	}
	// A sign-in form may have a password in its name field, and a saved view is often named after its search term.
	if event.About == "" && c.route.perm != auth.Public && !strings.HasPrefix(event.Action, "view.") {
		event.About = c.submittedName()
	}
	return event
}

// newAuditEvent returns an audit event for action with the caller's identity and IP address filled in.
func (c *call) newAuditEvent(startedAt time.Time, action string, status int) doc.AuditEvent {
	by := cmp.Or(c.actor, c.who.String())
	return doc.AuditEvent{At: startedAt.UTC(), By: by, Name: c.s.auth.AccountName(by), Action: action, Status: status, From: c.from}
}

// bodyString returns the named string field of the decoded JSON body, or "".
func (c *call) bodyString(field string) string {
	if v := reflect.Indirect(reflect.ValueOf(c.input)); v.Kind() == reflect.Struct {
		if text := v.FieldByName(field); text.IsValid() && text.Kind() == reflect.String {
			return text.String()
		}
	}
	return ""
}

// submittedName returns the name that the JSON body or form specifies for the object being created, such as a
// user, key or bucket.
func (c *call) submittedName() string {
	return cmp.Or(c.bodyString("Name"), c.form.Get("name"), c.form.Get("title"))
}

// submittedRole returns the role that the JSON body or form specifies for a user or key, or "" if it is not a
// valid role.
func (c *call) submittedRole() string {
	if role := cmp.Or(c.bodyString("Role"), c.form.Get("role")); auth.Role(role).Validate() == nil {
		return role
	}
	return ""
}

// ActionSearch is the audit action of document lists. A list is audited only if it is a text or vendor search.
const ActionSearch = "document.search"

// shouldAuditRead reports whether a read request belongs in the audit log, given the HTTP status of its response.
// Successful reads are logged. So are reads that were denied for lack of permission or access scope.
func (c *call) shouldAuditRead(status int) bool {
	switch {
	case c.route.sees == ActionSearch:
		return c.detail != ""
	case status == fiber.StatusNotFound:
		if id := c.document(); id.Valid() && accessscope.FromContext(c.ctx).IsRestricted() && c.relative(id) == nil {
			_, err := c.s.ports.Documents.Get(accessscope.Unrestricted(c.ctx), id)
			return err == nil
		}
	}
	return status < fiber.StatusBadRequest || status == fiber.StatusForbidden
}

// targetDocuments returns the IDs of the documents that the request acts on, taken from the URL path or the form.
// If there are none, or more than maxSelectedDocuments, it returns one empty ID. The request then still gets one
// audit event.
func (c *call) targetDocuments() []doc.ID {
	if id := c.document(); id.Valid() {
		return []doc.ID{id}
	}
	var out []doc.ID
	for _, s := range slices.Concat(c.form["id"], c.form["document"]) {
		if id := doc.ID(strings.TrimSpace(s)); id.Valid() && !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	if len(out) == 0 || len(out) > maxSelectedDocuments {
		out = []doc.ID{""}
	}
	return out
}

// maxSelectedDocuments is the most documents that a form may name. With more, none is changed.
const maxSelectedDocuments = 500

// auditWriteTimeout is the longest that a response waits for its audit events to be written.
const auditWriteTimeout = 5 * time.Second

// readEvents returns the audit events for what this request viewed, downloaded or exported.
func (c *call) readEvents(startedAt time.Time, status int) (out []doc.AuditEvent) {
	add := func(event doc.AuditEvent, ids []doc.ID) {
		event.From, event.Detail = strings.Clone(event.From), c.detail // the event outlives the request
		for _, id := range ids {
			event := event
			if event.Document = doc.ID(strings.Clone(string(id))); id == "" && event.Action != ActionSearch { // an export of several documents
				event.About = c.exportSubject()
			}
			if cause := c.refused[id]; cause != nil {
				event.Status = fail(cause, c.id).status
			}
			out = append(out, event)
		}
	}
	if c.route.sees != "" && c.shouldAuditRead(status) {
		add(c.newAuditEvent(startedAt, c.readAction(), status), c.targetDocuments())
	}
	if len(c.saw) > 0 {
		add(c.newAuditEvent(startedAt, "document.view", fiber.StatusOK), c.saw)
	}
	return out
}

// readDedupKey returns the key used to detect repeated reads, so that they are logged only once. Two events have
// the same key if the caller, action, document, subject and detail match, and both succeeded or both failed.
func readDedupKey(event doc.AuditEvent) string {
	return strings.Join([]string{event.By, event.Action, string(event.Document), event.About, event.Detail, strconv.FormatBool(event.Status < fiber.StatusBadRequest)}, "\n")
}

// auditReadsBeforeResponse writes the request's read events before the response is sent, if StrictReads is set. If
// that fails, it returns an Unavailable error to replace the response.
func (c *call) auditReadsBeforeResponse() error {
	if !c.s.cfg.StrictReads || c.s.cfg.Deed == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.ctx, auditWriteTimeout)
	defer cancel()
	reads := c.readEvents(time.Now(), c.Response().StatusCode())
	errs := make([]error, len(reads))
	var writes sync.WaitGroup
	for i, event := range reads {
		if !c.s.seen.Has(readDedupKey(event), event.At) {
			writes.Go(func() {
				if errs[i] = c.s.cfg.Deed(ctx, event); errs[i] == nil {
					c.s.seen.AddIfAbsent(readDedupKey(event), event.At)
				}
			})
		}
	}
	writes.Wait()
	if err := cmp.Or(errs...); err != nil {
		c.saw, c.detail = nil, ""
		c.Response().Header.Del(fiber.HeaderContentDisposition)
		c.Response().Header.Del(fiber.HeaderETag)
		c.Set(fiber.HeaderCacheControl, "no-store")
		return &doc.Error{Code: doc.Unavailable, Message: "the audit log cannot be written now, so no document is shown: run recto doctor", Err: err}
	}
	return nil
}

// auditReadAsync writes a read event in the background, so that documents stay readable while the audit log is
// unavailable. id identifies the request.
func (s *Server) auditReadAsync(event doc.AuditEvent, id string) {
	log := s.log
	s.streams.Add(1)
	go func() { // bounded by asyncAuditTimeout; Shutdown waits for it
		defer s.streams.Done()
		ctx, cancel := context.WithTimeout(context.Background(), asyncAuditTimeout)
		defer cancel()
		if err := s.cfg.Deed(ctx, event); err != nil {
			log.Error("audit log write failed; read access is recorded only here", slog.String("request_id", id), slog.String("by", event.By), slog.String("action", event.Action), slog.String("document", string(event.Document)), slog.Any("error", err))
		}
	}()
}

// asyncAuditTimeout limits the background write of a read event.
const asyncAuditTimeout = 20 * time.Second

// maxExportSubject is the maximum length in bytes of an export's description in an audit event.
const maxExportSubject = 300

// exportSubject describes, for the audit log, which documents an export contains: the listed filters, or else the
// first path parameter.
func (c *call) exportSubject() string {
	out := audit.DescribeFilters(string(c.Request().URI().QueryString()))
	if params := c.Route().Params; out == "" && len(params) > 0 {
		out = c.Params(params[0])
	}
	return strings.Clone(out[:min(len(out), maxExportSubject)])
}
