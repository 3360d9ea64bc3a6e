package ui

import "slices"

// PageMany is what happened, or would happen, to many documents at once.
const PageMany = "many"

// Many is about the documents that were ticked in the list.
type Many struct {
	Frame
	Ask     string   // erase, type, person: what is to be said first
	Asked   []Link   // of which documents
	Options []Option // to choose from
	Done    string   // read, approved, assigned, erased; empty: asked only
	Count   int      // to which it was done, or would be
	Pending int      // approved documents that wait for a second approval
	Refused []Refused
}

// Refused is a document to which it was not done.
type Refused struct{ ID, Name, Why string }

// pick gives rows that can be ticked.
func pick(rows []Row) []Row {
	out := slices.Clone(rows)
	for i := range out {
		out[i].Pick = true
	}
	return out
}
