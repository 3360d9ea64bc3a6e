package ui

// PageWording is the name of the page with the setting for unread wording.
const PageWording = "wording"

// WordingSetting is the data of the page with the setting for unread wording.
type WordingSetting struct {
	Frame
	IsReviewed bool // invoices wait until their wording has been read
	Saved      bool
	Error      string
}

// WordingQuestion asks whether text that nobody has read changes the payment of an invoice.
type WordingQuestion struct {
	Key   string // links the question to its boxes on the pages
	Cause string // a key below "wording" in the messages
	// Quotes holds the lines to read in the question. The lines of a supplier's first invoice are only marked on its pages.
	Quotes    []WordingQuote
	MoreLines int      // lines that are neither quoted nor marked
	Methods   []string // the payment methods to offer; empty if another question asks for the method
	// IsOptional reports that the setting for unread wording can switch the question off.
	IsOptional bool
}

// WordingQuote holds consecutive lines from one page, an e-invoice's notes or the covering email.
type WordingQuote struct {
	Source string // page, note or email
	Page   int
	Lines  [][]TextRun
}

// TextRun is a part of a line. IsNew marks a word that the supplier's earlier invoices lack.
type TextRun struct {
	Text  string
	IsNew bool
}
