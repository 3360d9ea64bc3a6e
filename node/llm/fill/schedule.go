package fill

import (
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// timeOfDayLayout is the time layout of the times of day in deferral rules.
const timeOfDayLayout = "15:04"

// DeferralWindow returns the period in which the named model's requests for document r are to be sent, if a rule postpones
// them. rules holds the configured schedules, and sources the deliveries of r.
// from is the earliest time to send, and due is the deadline. ok is
// false if no rule matches or the deadline has passed. If several rules match, the one with the earliest deadline
// applies.
func DeferralWindow(rules []doc.DeferralRule, r doc.Record, sources []doc.DocumentSource, model string, now time.Time) (from, due time.Time, ok bool) {
	for _, w := range rules {
		if w.Provider != "" && w.Provider != model {
			continue
		}
		hasType := w.Type == "" || r.Result != nil && w.Type == r.Result.Type
		isSelected := w.IsDead || hasType && doc.MayBeFrom(sources, w.Source)
		if !isSelected || w.Priority != "" && w.Priority != r.Priority {
			continue
		}
		begin, err := time.Parse(timeOfDayLayout, w.From)
		end, dueErr := time.Parse(timeOfDayLayout, w.Due)
		if err != nil || dueErr != nil {
			continue // Validate rejects such rules
		}
		deadline := nextTimeOfDay(r.ReceivedAt.In(now.Location()), end)
		if now.Before(deadline) && (!ok || deadline.Before(due)) {
			from, due, ok = nextTimeOfDay(deadline.AddDate(0, 0, -1), begin), deadline, true
		}
	}
	return from, due, ok
}

// nextTimeOfDay returns the first time after t that has the same hour and minute as clock.
func nextTimeOfDay(t, clock time.Time) time.Time {
	at := time.Date(t.Year(), t.Month(), t.Day(), clock.Hour(), clock.Minute(), 0, 0, t.Location())
	if !at.After(t) {
		at = time.Date(t.Year(), t.Month(), t.Day()+1, clock.Hour(), clock.Minute(), 0, 0, t.Location())
	}
	return at
}

const messageTimeLayout = "2 January 15:04 MST"

// deferForSchedule decides whether an LLM request to provider p must wait. It waits if its scheduled time window
// has not started, or if it is to be sent in a batch. The result explains the wait, and is nil if the request is
// to be sent now.
func (c *session) deferForSchedule(p doc.Provider, now time.Time) *doc.Error {
	from, due, ok := c.deferralWindow(p, now)
	if !ok {
		return nil
	}
	batch := p.Abilities.Batch && !p.LAN
	if !now.Before(from) && !batch {
		return nil
	}
	reason := fmt.Sprintf("waiting for %s; requests are sent from %s", p.Name, from.Format(messageTimeLayout))
	if !now.Before(from) {
		reason = fmt.Sprintf("waiting for %s to process a batch of requests", p.Name)
	}
	return deferralError(doc.DetailCloudWait, reason, due)
}

// deferForBudget decides whether an LLM request to p that failed with err should wait for more budget. If a spending
// limit caused the failure and the document may wait, the result explains the wait. Otherwise the result is nil.
func (c *session) deferForBudget(p doc.Provider, err error, now time.Time) *doc.Error {
	_, due, ok := c.deferralWindow(p, now)
	if doc.DetailOf(err) != doc.DetailCloudCap || !ok {
		return nil
	}
	return deferralError(doc.DetailCloudCap, userMessage(err), due)
}

// deferralWindow returns the period in which the current document's requests to p are to be sent, if a rule
// postpones them. from is the earliest time to send, and due is the deadline. ok is false if no rule applies or
// the caller cannot postpone documents.
func (c *session) deferralWindow(p doc.Provider, now time.Time) (from, due time.Time, ok bool) {
	if c.document.Waits == nil {
		return from, due, false
	}
	r := c.document.Record
	r.Result = &c.out
	return DeferralWindow(c.settings.Wait, r, c.document.sources(), p.Name, now)
}

// deferralError returns the Unavailable error for a document whose LLM requests are postponed. detail is the
// machine-readable code, and reason is the explanation for users. due is the time until which the document waits
// at the latest.
func deferralError(detail, reason string, due time.Time) *doc.Error {
	return &doc.Error{Code: doc.Unavailable, Detail: detail, Until: &due, Message: fmt.Sprintf("%s; the document waits until %s at the latest", reason, due.Format(messageTimeLayout))}
}
