package doc

// Split says what a file of several documents was taken apart into, or where it
// might be. The file itself stays as it came: nothing on its pages is lost.
type Split struct {
	Documents []SplitDocument `json:"documents"`          // in the order of Record.Children; empty when the file stayed whole
	Sheets    []int           `json:"sheets"`             // numbers of separator sheets, which are in no document
	Proposed  []Boundary      `json:"proposed,omitempty"` // where another document may begin: likely, but not done
}

// SplitDocument is one document of a batch.
type SplitDocument struct {
	Pages      []int   `json:"pages"`          // numbers in the batch, 1 for the first
	Type       string  `json:"type,omitempty"` // document type its separator sheet asks for
	Confidence float64 `json:"confidence"`     // that it begins where it does; 1 at a separator sheet
	// From names the document of each of Pages. It is empty if all pages are the file's own; see [SplitDocument.Refs].
	From []ID `json:"from,omitempty"`
}

// Boundary is a place between two pages where a document may begin.
type Boundary struct {
	Page       int     `json:"page"` // the first of the document
	Confidence float64 `json:"confidence"`
	// Type is the type that the pages from here to the next boundary would have as a document. It is empty if they were not
	// examined.
	Type string `json:"type,omitempty"`
	// Keep presets the answer: a model that has read both sides takes them for one document.
	Keep bool `json:"keep,omitempty"`
}

// OpenBoundaries returns the boundaries within r about which a person has yet to decide. A batch has none of its own,
// because each of its parts asks about the boundaries that lie within it. r may be nil.
func (r *Result) OpenBoundaries() []Boundary {
	if r == nil || r.Split == nil || len(r.Split.Documents) > 0 {
		return nil
	}
	return r.Split.Proposed
}

// Cut is a person's edit of pages: the documents into which the pages of a file, and of any joined documents, were
// arranged. It applies whenever the file is read again.
type Cut struct {
	Documents []SplitDocument `json:"documents"` // one with all pages: the file is a single document
	By        string          `json:"by"`
	// Omit lists the pages that the person dropped.
	Omit []PageRef `json:"omit,omitempty"`
}
