package ui

// WordingQuestion asks whether text that nobody has read changes the payment of an invoice.
type WordingQuestion struct {
	Key   string // links the question to its boxes on the pages
	Cause string // a key below "wording" in the messages
	// Quotes holds the lines to read in the question. The lines of a supplier's first invoice are only marked on its pages.
	Quotes    []WordingQuote
	Marks     []WordingMark
	MoreLines int      // lines that are neither quoted nor marked
	Methods   []string // the payment methods to offer; empty if another question asks for the method
	// FirstAccount is set if the answer also confirms the supplier's first account. If it confirms nothing else, Cause is empty.
	FirstAccount *UnexpectedAccount
}

// WordingQuote holds consecutive lines from one page, an e-invoice's notes or the covering email.
type WordingQuote struct {
	Source string // page, note or email
	Page   int
	Lines  [][]TextRun
}

// WordingMark names a page with an unread mark of some kind: graphic, stroke or script.
type WordingMark struct {
	Kind string
	Page int
}

// TextRun is a part of a line. IsNew marks a word that the supplier's earlier invoices lack.
type TextRun struct {
	Text  string
	IsNew bool
}
