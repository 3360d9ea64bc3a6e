package ui

import "time"

// PageAudit says who did what and when.
const PageAudit = "audit"

// Audit is what people did, the latest first.
type Audit struct {
	Frame
	Name, Document, About, Action, From, To string // as asked for
	Kinds                                   []Option
	People                                  []string
	Deeds                                   []Deed
	More                                    bool   // there are older ones
	Check                                   *Check // nil: nobody asked for one
}

// Check is what was found when the whole journal was read.
type Check struct {
	Deeds    int
	Problems []string // none: it is whole
}

// Deed is something that somebody did, or tried to do.
type Deed struct {
	At           time.Time
	Name, Action string
	About        string   // what it was done to, when that is no document
	Detail       string   // what was set; of a search: how many documents it found
	Found        []string // the first of these
	ID, Document string   // id and name; empty: it was done to none
	Refused      bool
	Unfinished   bool // started, and no outcome is recorded
	From         string
}
