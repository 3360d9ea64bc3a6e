package doc

import (
	"fmt"
	"time"
)

// WebhookSetting configures a webhook, which notifies another system of document state changes.
type WebhookSetting struct {
	Name string `json:"name"`
	URL  string `json:"url"`
	// States lists the document states that trigger a message. The default is review, done, failed, held and
	// erased.
	States []State  `json:"states,omitempty"`
	Types  []string `json:"types,omitempty"` // document types; empty for all
	// Private lists the private addresses that URL may resolve to, such as 10.0.0.5 or 10.0.0.0/24. If it is
	// empty, only public addresses are allowed.
	Private []string `json:"private,omitempty"`
	// OnlySure omits unverified values from messages. Their names are still listed.
	OnlySure bool   `json:"only_sure,omitempty"`
	CA       string `json:"ca,omitempty"`     // PEM of the trusted CA; empty for the system roots
	Paused   bool   `json:"paused,omitempty"` // delivery is paused; events are queued
	// Withdrawals requests a message when a delivered document stops matching States or Types. If it is nil in a request,
	// a new webhook gets these messages, and an existing one keeps its setting.
	Withdrawals *bool `json:"withdrawals,omitempty"`
}

// Webhook is a webhook's settings and delivery status.
type Webhook struct {
	WebhookSetting
	Secret  string `json:"secret,omitempty"` // only when just generated: whsec_…
	Off     string `json:"off,omitempty"`    // why the webhook is disabled
	Behind  int64  `json:"behind"`           // log revisions not yet processed; -1 if unknown
	Waiting int    `json:"waiting"`          // failed messages awaiting a retry
	// GivenUp is the number of messages that were dropped after three days of failed deliveries.
	GivenUp int    `json:"given_up,omitempty"`
	Trouble string `json:"trouble,omitempty"` // error of the last attempt, if it failed
	// TakenAt is the time of the last successful delivery, or nil if there has been none.
	TakenAt *time.Time        `json:"taken_at,omitempty"`
	Oldest  *time.Time        `json:"oldest,omitempty"` // time of the oldest undelivered message
	Latest  []WebhookDelivery `json:"latest,omitempty"` // recent deliveries, newest first
}

// WebhookDelivery is one delivery attempt and the receiver's response.
type WebhookDelivery struct {
	Document ID        `json:"document"`
	Revision uint64    `json:"revision"`
	State    State     `json:"state"`
	At       time.Time `json:"at"`
	Status   int       `json:"status,omitempty"` // HTTP status; 0 if there was no response
	TookMS   int64     `json:"took_ms"`
	Trouble  string    `json:"trouble,omitempty"` // error; empty on success
	// Withdrawn reports that the message withdrew the document.
	Withdrawn bool `json:"withdrawn,omitempty"`
}

// String returns a short summary of the delivery status.
func (w Webhook) String() string {
	oldest := ""
	if w.Oldest != nil {
		oldest = fmt.Sprintf(", the oldest since %s", w.Oldest.UTC().Format("2006-01-02 15:04 UTC"))
	}
	switch {
	case w.Paused:
		return "paused: nothing is sent"
	case w.Off != "":
		return "disabled: " + w.Off
	case w.Waiting > 0:
		return fmt.Sprintf("%d messages pending%s: %s", w.Waiting, oldest, w.Trouble)
	case w.Trouble != "":
		return w.Trouble
	case w.GivenUp > 0:
		return fmt.Sprintf("%d messages were dropped after three days of failed deliveries", w.GivenUp)
	}
	return "all messages delivered"
}

// WebhookReplay is a request to resend webhook messages.
type WebhookReplay struct {
	Since *time.Time `json:"since,omitempty"` // resend changes from this time on; nil to resume where delivery stopped
}

// WebhookTestResult is the result of sending a test message to a webhook.
type WebhookTestResult struct {
	Status  int    `json:"status,omitempty"` // HTTP status; 0 if there was no response
	TookMS  int64  `json:"took_ms"`
	Trouble string `json:"trouble,omitempty"` // error; empty on success
	// Cause is the code of the error, such as certificate_unknown, or empty if the error has none.
	Cause string `json:"cause,omitempty"`
}
