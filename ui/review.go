package ui

import (
	"html/template"
	"time"
)

// The pages of the review workplace, as Render knows them.
const (
	PageQueue  = "queue"
	PageReview = "review"
	PageStack  = "stack"
)

// Queue is the first page of who checks documents: what waits, and the way in.
type Queue struct {
	Frame
	Waiting int    // for this person
	Mine    int    // of these, handed on to this person or role
	Others  int    // handed on to somebody else
	Failed  int    // could not be read
	Samples int    // accepted without a look, and to be looked at because they were chosen at random
	Cut     string // file that this person cut just now; empty: none
	Kinds   []QueueKind
	Next    []Row // the first of those that wait
}

// QueueKind is what waits of one type.
type QueueKind struct {
	Name, Title string
	Count       int
	Oldest      time.Time
}

// Way is what a person goes through: it stays the same from document to document.
type Way struct {
	Only   string // a type; empty: all
	Mine   bool   // only what was handed on to this person
	Sample bool   // accepted documents that were chosen at random
}

// Query is the way as a part of an address.
func (w Way) Query() template.URL {
	yes := map[bool]string{true: "true"}
	return query("type", w.Only, "mine", yes[w.Mine], "sample", yes[w.Sample])
}

// Review is the page on which one document is checked.
type Review struct {
	Frame
	Way
	ID, Name  string
	Title     Headline
	Type      string
	TypeTitle string
	TypeDoubt bool     // it may be of another type
	Unknown   bool     // no type fits it
	Guess     string   // what a model takes it for then
	Types     []Option // that it can be read as
	Revision  uint64
	State     string
	Left      int      // documents that wait, this one among them
	Looks     []string // who approved it, where two people have to
	LookedAt  bool     // by the person who looks now
	Holder    string   // who else works on it; empty: nobody
	Until     time.Time
	Tags      []string // that people gave it
	Note      string   // of who handed it on
	NoteBy    string
	Cut       string   // file that this person cut just now; empty: none
	Stack     string   // file whose pages can be cut and joined; empty: there is nothing to cut
	Proposed  []int    // pages on which other documents may begin
	Warnings  []string // that ask something of who checks it
	Notes     []string // about the file, that ask nothing

	Pages  []Page
	Sums   []Sum
	Check  []Value // to look at, in the order of the page
	Doubt  []Value // that nobody vouches for, and nobody has to look at
	Sure   []Value // in the order of the type
	Absent []Value // optional, and not found
	Tables []Sheet
	People []string // to whom it can be handed on

	Before  *Before       // it may have come before; nil: nobody asks
	Account *OtherAccount // it asks to pay another account than its supplier's

	Findings  []Finding // the open findings, then the acknowledged ones
	Threshold string    // the amount from which the document needs two approvals; empty: it needs none
}

// Headline is what a person knows a document by. Amount and Day are canonical; any part may be empty.
type Headline struct{ Who, Amount, Currency, Number, Day string }

// Said says whether there is anything to know the document by.
func (h Headline) Said() bool { return h.Who != "" || h.Amount != "" }

// Sum is one that the amounts of a document should come to.
type Sum struct {
	Terms []Term
	Total Term
	Comes string // what the terms come to
	Wrong bool
	// Quiet says that it does not add up, and that nobody has to look: its amounts are proven otherwise, or not needed.
	Quiet bool
	Cash  bool // it may be rounded to the coins of a till
}

// Parts counts the terms that the document has.
func (s Sum) Parts() (n int) {
	for _, x := range s.Terms {
		if x.Value != "" {
			n++
		}
	}
	return n
}

// Term is an amount of a sum; its Value is empty where the document has none.
type Term struct {
	Name, Title, Value string
	Minus, Optional    bool
}

// Value is one field as a person checks it. Of a repeated field, each value is one.
type Value struct {
	Key      string // unique on the page: joins it to its box
	Name     string
	Title    string
	Kind     string
	Value    string // canonical
	Currency string
	Repeated bool
	Required bool
	Missing  bool
	Page     int
	Why      []Why
	Crop     *Crop
	Others   []string // other readings
}

// Why is a reason to look at a value: a key below "why" of the messages, and what it is about.
type Why struct{ Key, About string }

// Crop is the part of a page around a value; sizes are in pixels of the page.
type Crop struct {
	Page, Width, Height int    // of the page
	X, Y, W, H          int    // what is shown
	Box                 [4]int // of the value
	Label               *Spot  // of the printed label, where it stands too far from the value
}

// Spot is a part of a page.
type Spot struct{ X, Y, W, H int }

// Sheet is a table that can be corrected.
type Sheet struct {
	Table
	Key   string // joins it to its box
	Check bool   // it is to be looked at
	Doubt bool   // nobody vouches for its rows, and nobody has to look
	Why   []Why
	Sums  []string // under each column: the sum of its amounts; empty: it has none
	Total string   // amount of the document that a column should add up to
	Kinds []string // of each column
}

// gridCell is one cell of a sheet as it can be corrected.
type gridCell struct {
	Name, Title, Kind, Value, Key string
	Numeric                       bool
}

func cellOf(s Sheet, column int, value, key string) gridCell {
	c := s.Columns[column]
	return gridCell{Name: c.Name, Title: c.Title, Kind: s.Kinds[column], Value: value, Key: key, Numeric: c.Numeric}
}

// Stack is the page on which a file is cut into documents.
type Stack struct {
	Frame
	Way
	ID, Name string
	Revision uint64
	Asked    bool // another document may begin in it, and nobody has said yet
	Pages    []StackPage
}

// StackPage is one page of a file.
type StackPage struct {
	Number int
	Begins bool // a document begins here
	Sheet  bool // separates documents, and belongs to none
}
