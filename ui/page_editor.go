package ui

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// PageEditPages is the name of the page editor.
const PageEditPages = "page_editor"

// PageEditor is the data of the page on which a reviewer splits, joins, reorders and drops pages.
type PageEditor struct {
	Frame
	Way
	ID, Name string // of the file that stores the edit
	Revision uint64
	Opened   string // the document from which the user came
	Error    string // why saving failed
	Problems []PageProblem

	Question    *BoundaryQuestion // nil unless the editor asks about the document's open boundaries
	IsUnderHold bool
	Corrected   []Link // the documents whose corrections and answers are lost if their pages change

	Sources []PageSource
	Pages   []EditorPage
	Joins   []JoinChoice // empty unless there are two sources

	Search, SearchError string
	Candidates          []PageCandidate
}

// BoundaryQuestion is the part of the page editor that asks whether a document is several.
type BoundaryQuestion struct {
	Types []Option
	Cut   string // the ID of the file that the user has just split, or ""
}

// PageProblem is something that the editor could not do. Key is below "page_problem" in the messages, and its text takes
// Name if that is set.
type PageProblem struct{ Key, Name string }

// PageSource is a document whose pages are in the editor.
type PageSource struct {
	ID, Name, Letter string
	Pages            int
}

// EditorPage is one page in the editor.
type EditorPage struct {
	Key         string // identifies the page in the form
	Source      PageSource
	Number      int // in the source
	Position    int // in the editor, from 1
	Role        string
	Printed, Of int  // the printed page number and count; 0 if not printed
	Begins      bool // a document other than the first begins here
	Dropped     bool
	Current     bool // the page is selected
	IsProposed  bool // Recto takes this page for the possible beginning of a document

	// ProposedType is the title of the type that a document beginning here would have, or "". Type is the name of the type
	// that the user has chosen instead.
	ProposedType, Type string
}

// JoinChoice is one way to combine the pages of two sources. Order is below "page_order" in the messages.
type JoinChoice struct {
	Value, Order string
	First        PageSource
	Example      []string // the first pages, such as A1 and B3
	More         bool     // further pages follow Example
	Chosen       bool     // the pages are in this order
	Printed      bool     // only this order agrees with the printed page numbers
}

// PageCandidate is a document whose pages can be added.
type PageCandidate struct {
	ID, Name, Headline string
	Pages              int
	ReceivedAt         time.Time
}

// HasPrintedNumbers reports whether any page shows a page number.
func (e PageEditor) HasPrintedNumbers() bool {
	return slices.ContainsFunc(e.Pages, func(p EditorPage) bool { return p.Printed > 0 })
}

// HasChosenJoin reports whether the pages are in one of the offered orders.
func (e PageEditor) HasChosenJoin() bool {
	return slices.ContainsFunc(e.Joins, func(j JoinChoice) bool { return j.Chosen })
}

// HasPrintedJoin reports whether the printed page numbers show one of the offered orders.
func (e PageEditor) HasPrintedJoin() bool {
	return slices.ContainsFunc(e.Joins, func(j JoinChoice) bool { return j.Printed })
}

// PageOrigin describes where the pages of a document came from, or where they went.
type PageOrigin struct {
	Sources    []SourcePages
	Dropped    []SourcePages // without blank pages and separator sheets
	EditedBy   string        // empty unless a person edited the pages
	Successors []Link        // the documents that replaced this one
	IsJoined   bool          // an edit of another document took the pages
	CanUndo    bool
}

// IsReplaced reports whether the page says what replaced the document, instead of its general reason.
func (o PageOrigin) IsReplaced() bool { return o.IsJoined || len(o.Successors) > 0 }

// SourcePages lists pages of another document. ID is empty if the document was erased, or the user may not see it.
type SourcePages struct {
	ID, Name string
	Pages    []int
}

// Ranges returns the page numbers in their order, with runs shortened: "1–3, 5".
func (s SourcePages) Ranges() string {
	var parts []string
	for i := 0; i < len(s.Pages); i++ {
		first := i
		for i+1 < len(s.Pages) && s.Pages[i+1] == s.Pages[i]+1 {
			i++
		}
		part := strconv.Itoa(s.Pages[first])
		if i > first {
			part += "–" + strconv.Itoa(s.Pages[i])
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ", ")
}
