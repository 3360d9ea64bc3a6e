package doc

import "time"

// TextArea is a place between the fixed texts of a learned layout.
type TextArea struct {
	// ID is the same in all documents of the layout, and reveals no text.
	ID string `json:"id"`
	// Page and Box locate the area in one document.
	Page int `json:"page"`
	Box  Box `json:"box"`
}

// FreeArea is an area of a learned layout in which a person has allowed the text to vary. Stamps and warning words in
// the area still hold a document, but other notices do not.
type FreeArea struct {
	TextArea
	// Document is the document in which Page and Box locate the area.
	Document ID        `json:"document,omitempty"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
}

// ChangingArea is an area of a learned layout whose text has changed, and that nobody has declared free to vary.
type ChangingArea struct {
	TextArea
	// Document is the document in which Page and Box locate the area.
	Document ID `json:"document,omitempty"`
	// Requests and Reviews count the documents that went to a language model, or to review, with a change in the area.
	Requests int `json:"requests"`
	Reviews  int `json:"reviews"`
}
