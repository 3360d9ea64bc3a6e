package doc

import "time"

// Keeping says how long documents stay at least, by type.
type Keeping struct {
	Rules []KeepRule `json:"rules"`
	// Two says that a document is erased only when a second person says so, too.
	Two bool `json:"two,omitempty"`
}

// KeepRule is for one type. Years count from the end of the year in which a document arrived.
type KeepRule struct {
	Type  string `json:"type"` // "*": all that have no rule of their own
	Years int    `json:"years"`
	Erase bool   `json:"erase,omitempty"` // when its time is over, it is erased by itself a month later
}

// Hold keeps a document whatever its time says.
type Hold struct {
	Document ID        `json:"document"`
	Reason   string    `json:"reason"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
}

// Erasing is an erasure that waits for a second person.
type Erasing struct {
	Document ID        `json:"document"`
	Name     string    `json:"name"` // of the document
	By       string    `json:"by"`   // who asked for it
	At       time.Time `json:"at"`
}

// KeepOutlook says of a rule how many documents are there and how many come due.
type KeepOutlook struct {
	KeepRule
	Over     int       `json:"over"`               // documents whose time is over
	Next     int       `json:"next"`               // more at the end of this year
	OverTo   time.Time `json:"over_to"`            // those that arrived before this day
	ErasedAt time.Time `json:"erased_at,omitzero"` // when some are next erased by themselves
}

// Erased is what stays of an erased document: the proof that it was.
type Erased struct {
	Document   ID        `json:"document"`
	SHA256     string    `json:"sha256"`
	Size       int64     `json:"size"`
	ReceivedAt time.Time `json:"received_at"`
	ErasedAt   time.Time `json:"erased_at"`
	By         string    `json:"by"`
}
