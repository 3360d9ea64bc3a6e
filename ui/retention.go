package ui

import "time"

// PageRetention says how long documents stay.
const PageRetention = "retention"

// Retention is how long documents stay, by type, and what is on hold.
type Retention struct {
	Frame
	Error            string
	Admin            bool // may change it
	Two              bool // two people erase a document
	Rules            []RetentionRule
	Types, Countries []Option
	Holds            []Held
	Waiting          []Held // erasures, for a second person
}

// RetentionRule is for one type; "*" is all others.
type RetentionRule struct {
	Type             string
	Title            string
	Years            int
	Erase            bool
	Over, Next       int    // documents whose time is over, and those that come due with this year
	OverTo           string // the last day on which the former arrived
	NextFrom, NextTo string // the first and last on which the latter did
	ErasedAt         time.Time
}

// Held is a document on hold, or one that somebody wants to erase.
type Held struct {
	ID, Name, Reason, By string
	At                   time.Time
}
