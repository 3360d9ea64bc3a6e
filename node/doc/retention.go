package doc

import "time"

// Keeping is the retention policy: the minimum time that documents are kept, by type.
//
// Deprecated: Use [Retention].
type Keeping struct {
	Rules []RetentionRule `json:"rules"`
	// Two requires two-person approval for erasing a document.
	Two bool `json:"two,omitempty"`
}

// KeepRule is the retention period of one document type. Years are counted from the end of the year in which a
// document arrived.
//
// Deprecated: Use [RetentionRule].
type KeepRule struct {
	Type  string `json:"type"` // "*" for all types without their own rule
	Years int    `json:"years"`
	Erase bool   `json:"erase,omitempty"` // erase automatically one month after the period ends
}

// Hold is a legal hold, which prevents a document from being erased regardless of its retention period.
//
// Deprecated: Use [LegalHold].
type Hold struct {
	Document ID        `json:"document"`
	Reason   string    `json:"reason"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
}

// Erasing is an erasure request that awaits a second person's approval.
//
// Deprecated: Use [ErasureRequest].
type Erasing struct {
	Document ID        `json:"document"`
	Name     string    `json:"name"` // of the document
	By       string    `json:"by"`   // who requested the erasure
	At       time.Time `json:"at"`
}

// KeepOutlook is the forecast for a retention rule: how many documents have expired and how many will expire next.
//
// Deprecated: Use [RetentionForecast].
type KeepOutlook struct {
	KeepRule
	Over     int       `json:"over"`               // documents whose retention period has ended
	Next     int       `json:"next"`               // further documents that expire at the end of this year
	OverTo   time.Time `json:"over_to"`            // documents that arrived before this date have expired
	ErasedAt time.Time `json:"erased_at,omitzero"` // time of the next automatic erasure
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
