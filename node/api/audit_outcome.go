package api

import (
	"cmp"
	"errors"
	"log/slog"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/outcome"
)

// The outcome in an audit event is the result of the call that made the change. It never depends on the response: a
// page can show a refusal with any status, and a response can fail after the change was made.
//
// A JSON handler returns that result. The handler of a page passes it to Request.Audit, which forms.Form does for it.
// The first recorded outcome counts.

// MissingOutcomeMessage is written to the node's log if the handler of a page returns without an error and without
// having recorded an outcome. The audit log then shows the change as unfinished, and tests on a node fail.
const MissingOutcomeMessage = "the handler recorded no outcome for the audit log"

// errUnchanged is the outcome of a request that changed nothing and was not refused.
var errUnchanged = errors.New("nothing was changed")

// Audit records the outcome of the request's change, and returns err. err is the result of the call that makes the
// change, or the reason why that call was not made. Call Audit before any step that can fail after the change.
func (r *Request) Audit(err error) error {
	r.c.recordOutcome(err)
	return err
}

// AuditDone records that the change was made. It is for code that has already handled the error of the change.
func (r *Request) AuditDone() { r.c.recordOutcome(nil) }

// AuditUnchanged records that the request neither changed anything nor was refused, for example because it only asks
// for a confirmation. The audit log then lists no event.
func (r *Request) AuditUnchanged() { r.c.recordOutcome(errUnchanged) }

// AuditStep writes an audit event of its own for a change to a document that the request has made before its main change.
func (r *Request) AuditStep(action string, id doc.ID) {
	if r.c.audited() {
		event := r.c.newAuditEvent(r.c.trail.start.Add(-time.Nanosecond), action, fiber.StatusOK) // it must not complete the intent
		event.Document = id
		r.c.writeInBackground(event)
	}
}

// AuditEffect writes an audit event of its own for a change that the request has made as a consequence of its main change.
func (r *Request) AuditEffect(action, subject, detail string) {
	if r.c.audited() {
		r.c.trail.effects++ // the log merges events that have the same time
		event := r.c.newAuditEvent(r.c.trail.start.Add(time.Duration(r.c.trail.effects)), action, fiber.StatusOK)
		event.About, event.Detail = subject, detail
		r.c.writeInBackground(event)
	}
}

// AuditIfChanged is like Audit for an idempotent call. If the call has succeeded and isChanged is false, it is like
// AuditUnchanged.
func (r *Request) AuditIfChanged(isChanged bool, err error) error {
	if err == nil && !isChanged {
		r.AuditUnchanged()
	}
	return r.Audit(err)
}

// recordOutcome keeps err as the outcome of the request, unless there is one already.
func (c *call) recordOutcome(err error) {
	if !c.trail.hasOutcome {
		c.trail.hasOutcome, c.trail.outcome = true, err
	}
}

// isRefused reports whether the recorded outcome of the request is an error.
func (c *call) isRefused() bool {
	return c.trail.outcome != nil && !errors.Is(c.trail.outcome, errUnchanged)
}

// logOutcomes writes the outcome for each document of the request that has none yet, and waits for the writes.
func (c *call) logOutcomes() {
	for _, id := range c.targetDocuments() {
		switch {
		case c.trail.logged[id]:
		case c.trail.hasOutcome:
			c.logOutcome(id, cmp.Or(c.refused[id], c.trail.outcome))
		default:
			c.s.log.Error(MissingOutcomeMessage, slog.String("request_id", c.id), slog.String("route", c.route.path))
			c.logOutcome(id, outcome.ErrUnknown)
		}
	}
	c.trail.outcomes.Wait()
}

// deferOutcome returns the function that writes the outcome of an action which is carried out while its response is
// streamed, such as a backup. The function may be called after the handler has returned.
func (c *call) deferOutcome() func(result error) {
	if !c.audited() {
		return func(error) {}
	}
	s, ctx, requestID := c.s, c.ctx, c.id
	event, _ := c.outcomeEvent("", nil)
	c.trail.logged = map[doc.ID]bool{"": true}
	return func(result error) {
		if result != nil {
			event.Status = fail(result, requestID).status
		}
		s.writeOutcome(ctx, event, requestID)
	}
}

// outcomeEvent returns the audit event for a change with the given result, or false if none needs to be written.
func (c *call) outcomeEvent(id doc.ID, result error) (doc.AuditEvent, bool) {
	event := c.changeEvent(c.trail.start, cmp.Or(c.route.status, fiber.StatusOK))
	event.Document = id
	deferred, isDeferred := errors.AsType[*audit.Deferred](result)
	switch {
	case result == nil:
	case errors.Is(result, errUnchanged):
		return audit.CancelIntent(event), c.trail.intended
	case errors.Is(result, outcome.ErrUnknown):
		event.Status = fiber.StatusProcessing
		return event, !c.trail.intended // otherwise the intent stays
	case isDeferred:
		event.Action, event.Status = deferred.Action, fiber.StatusAccepted
	default:
		event.Status = c.translateError(result).status
	}
	return event, true
}
