package doc

import "time"

// Retention is the retention policy: the minimum time that documents are kept, by type.
type Retention struct {
	Rules []RetentionRule `json:"rules"`
	// Two requires two-person approval for erasing a document.
	Two bool `json:"two,omitempty"`
}

// RetentionRule is the retention period of one document type, in years or in days. Years are counted from the end of the
// year in which a document arrived, and days from the moment of its arrival.
type RetentionRule struct {
	Type  string `json:"type"` // "*" for all types without their own rule
	Years int    `json:"years"`
	Days  int    `json:"days,omitempty"`  // if set, Years must be 0
	Erase bool   `json:"erase,omitempty"` // erase automatically: one month after a period in years, at once after one in days
}

// LegalHold is a legal hold, which prevents a document from being erased regardless of its retention period.
type LegalHold struct {
	Document ID        `json:"document"`
	Reason   string    `json:"reason"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
}

// ErasureRequest is an erasure that awaits a second person's approval.
type ErasureRequest struct {
	Document ID        `json:"document"`
	Name     string    `json:"name"` // of the document
	By       string    `json:"by"`   // who requested the erasure
	At       time.Time `json:"at"`
}

// RetentionForecast counts the documents whose retention period has ended or ends next.
type RetentionForecast struct {
	RetentionRule
	Over     int       `json:"over"`               // documents whose retention period has ended
	Next     int       `json:"next"`               // further documents that expire this year, or within a day if Days is set
	OverTo   time.Time `json:"over_to"`            // documents that arrived before this date have expired
	ErasedAt time.Time `json:"erased_at,omitzero"` // time of the next automatic erasure
}

// ErasureDelay counts the documents that automatic erasure keeps beyond their retention period for one reason.
type ErasureDelay struct {
	Reason      DelayReason `json:"reason"`
	Destination string      `json:"destination,omitempty"` // for DelayDelivery: its kind and name, such as "webhook erp"
	Documents   int         `json:"documents"`
	Oldest      ID          `json:"oldest"` // the document that arrived first
}

// DelayReason is the reason why an expired document is not erased yet.
type DelayReason string

// Reasons for an ErasureDelay.
const (
	DelayProcessing DelayReason = "processing" // it is queued, is being processed or waits for a language model
	DelayReview     DelayReason = "review"     // it waits for a reviewer or a password
	DelayFailed     DelayReason = "failed"     // it could not be processed, so no values were delivered
	DelayDelivery   DelayReason = "delivery"   // a destination has not received its latest revision
)

// RetentionPreview describes what automatic erasure would have done by a given time, if no document changed until then.
type RetentionPreview struct {
	At time.Time `json:"at"`
	// Count is the number of Documents.
	Count int `json:"count"`
	// Documents lists the documents that would be erased.
	Documents []ExpiredDocument `json:"documents"`
	// Protected counts the expired documents that a legal hold or the period of an earlier type keeps.
	Protected int `json:"protected"`
	// Delayed counts the expired documents that would be erased once they are finished and delivered.
	Delayed []ErasureDelay `json:"delayed,omitempty"`
	// Shortened counts the stored documents whose retention period a proposed policy shortens or removes.
	Shortened int `json:"shortened,omitempty"`
	// NeedsConfirmation reports that a proposed policy shortens a period, or erases more documents automatically.
	NeedsConfirmation bool `json:"needs_confirmation,omitempty"`
	// Incomplete reports that the preview has reached its limit of documents or time, so the numbers are lower bounds.
	Incomplete bool `json:"incomplete,omitempty"`
}

// ExpiredDocument is a document that automatic erasure would erase.
type ExpiredDocument struct {
	ID         ID           `json:"id"`
	Type       string       `json:"type,omitempty"`
	Role       DocumentRole `json:"role"`
	ReceivedAt time.Time    `json:"received_at"`
}

// Tombstone is the record that remains of an erased document, as proof of the erasure.
type Tombstone struct {
	Document   ID        `json:"document"`
	SHA256     string    `json:"sha256"`
	Size       int64     `json:"size"`
	ReceivedAt time.Time `json:"received_at"`
	ErasedAt   time.Time `json:"erased_at"`
	By         string    `json:"by"`
}
