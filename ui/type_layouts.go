package ui

import (
	"cmp"
	"sync"
	"time"
)

// TypeLayouts is the data of the section that lists the layouts of a document type.
type TypeLayouts struct {
	Frame
	Name                    string
	OfSuppliers             bool // the type's layouts are listed on the pages of suppliers
	AlwaysAsk               bool
	Incomplete              bool // the node is still loading the statistics
	MayDelete, MayReprocess bool
	MayFreeAreas            bool
	List                    []TypeLayout
}

// TypeLayout is a learned layout, with a link to the newest document that taught it.
type TypeLayout struct {
	Link
	Documents, Reviewed       int
	Processed, ReadAlone      int
	Audits, AuditsAgreed      int
	LastSent, LastFailedAudit *LayoutDocument
	SuspectCount              int
	Suspects                  []Link // the newest of them
	ChangingAreas, FreeAreas  []LayoutArea
}

// LayoutArea is an area of a layout whose text changes.
type LayoutArea struct {
	ID    string
	Image *PageCrop // nil if no document that shows the area is available
	// Requests and Reviews count the documents that an area that is not free has sent to a model or to review.
	Requests, Reviews int
	// By is the user who freed the area, and At the time.
	By string
	At time.Time
}

// Percent returns the share of documents that the layout read alone, rounded down.
func (l TypeLayout) Percent() int { return 100 * l.ReadAlone / max(l.Processed, 1) }

// LayoutDocument is a document that a layout did not read alone.
type LayoutDocument struct {
	Link
	At        time.Time
	WasSent   bool // a model has answered
	Reasons   []LayoutReason
	Differing []string // titles of fields
}

// LayoutReason is the code of a doc.LayoutReason, with everything that it concerns in one document.
type LayoutReason struct {
	Code     string
	Subjects []LayoutSubject
}

// LayoutSubject is the title of a field, a quotation from the document, or both.
type LayoutSubject struct{ Title, Quote string }

var readEnglishMessages = sync.OnceValues(func() (messages, error) { return readMessages("en") })

// DescribeLayoutReason returns the English sentence for the code of a doc.LayoutReason, or the code if it is unknown.
func DescribeLayoutReason(code string) string {
	texts, err := readEnglishMessages()
	if err != nil {
		return code
	}
	return cmp.Or(texts["layout_reason."+code], code)
}
