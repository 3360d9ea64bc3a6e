package doc

// Wording states whether anybody has read the free text of an invoice, any word of which may change what is to be paid.
// On a node, an invoice with unread wording waits with [ReasonUnreadWording].
type Wording struct {
	Status WordingStatus `json:"status"`
	// ReadBy is set if Status is WordingRead.
	ReadBy WordingReader `json:"read_by,omitempty"`
	// Cause states why the invoice needs, or needed, a reader of its own.
	Cause WordingCause `json:"cause,omitempty"`
	// Lines holds the lines that no earlier invoice accounts for, in reading order. They remain after they were read.
	// An invoice can be unread without any lines; the reviewer then reads its pages.
	Lines []WordingLine `json:"lines,omitempty"`
	// Marks holds the stamps, drawings and strokes that no earlier invoice accounts for. They remain after they were read.
	Marks []WordingMark `json:"marks,omitempty"`
	// EmailLines counts the lines of the covering email that no earlier invoice accounts for. Their text is stored only
	// in the email. A node adds them to Lines in its responses, while the wording is unread.
	EmailLines int `json:"email_lines,omitempty"`
	// MoreLines counts the further lines and marks that Lines and Marks have no room for.
	MoreLines int `json:"more_lines,omitempty"`
	// Method is the payment method of the earlier invoices with which the wording was compared.
	Method PaymentMethod `json:"method,omitempty"`
	// Templates names the earlier invoices on which the other lines were read, as [Result.Models] does.
	Templates []string `json:"templates,omitempty"`
}

// IsUnread reports whether the wording still needs a reader. w may be nil.
func (w *Wording) IsUnread() bool { return w != nil && w.Status == WordingUnread }

// WordingStatus states whether the wording of an invoice has been read. Clients must accept values that they do not know.
type WordingStatus string

// The statuses of an invoice's wording.
const (
	WordingUnread WordingStatus = "unread"
	WordingRead   WordingStatus = "read"
	// WordingNone means that an e-invoice states its payment method, and has neither pages nor text that needs a reader.
	WordingNone WordingStatus = "none"
)

// WordingReader identifies who has read the wording of an invoice.
type WordingReader string

// The readers of an invoice's wording.
const (
	ReadByPerson WordingReader = "person" // a reviewer opened and approved the invoice
	ReadByModel  WordingReader = "model"  // a language model that may confirm values found nothing that changes the payment
	// ReadOnEarlierInvoice means that all words were read on invoices of the supplier that were settled in the same way.
	ReadOnEarlierInvoice WordingReader = "earlier_invoice"
)

// WordingCause states why an invoice needs a reader. Clients must accept values that they do not know.
type WordingCause string

// The causes. The first one that applies is given.
const (
	// WordingSettledOtherwise means that a reviewer chose another payment method for an invoice with such words.
	WordingSettledOtherwise WordingCause = "settled_otherwise"
	// WordingMethodAssumed is like WordingFirstInvoice for an invoice that states no payment method.
	WordingMethodAssumed WordingCause = "method_assumed"
	// WordingFirstInvoice means that nobody has read an invoice of the supplier that was settled in the same way.
	WordingFirstInvoice WordingCause = "first_invoice"
	// WordingNewWords means that the supplier's read invoices lack some of the words.
	WordingNewWords WordingCause = "new_words"
	// WordingNewMarks means that the supplier's read invoices have all words, but lack some of the marks.
	WordingNewMarks WordingCause = "new_marks"
	// WordingNotCompared means that the comparison with earlier invoices is missing or no longer holds, for example
	// because an approval was undone, or the supplier or the method was corrected. The lines are then incomplete.
	WordingNotCompared WordingCause = "not_compared"
)

// WordingSource states where a line of an invoice's wording stands.
type WordingSource string

// The sources of wording.
const (
	WordingOnPage  WordingSource = "page"
	WordingInNote  WordingSource = "note"  // a note, an item's note, the payment terms or the payment means text of an e-invoice
	WordingInEmail WordingSource = "email" // the subject or the body of the covering email
)

// WordingLine is a line of text that needs a reader.
type WordingLine struct {
	Text   string        `json:"text"`
	Source WordingSource `json:"source"`
	// Page and Box locate a line on a page.
	Page int  `json:"page,omitempty"`
	Box  *Box `json:"box,omitempty"`
	// Words lists the unread words of the line, in lower case and without accents.
	Words []string `json:"words,omitempty"`
}

// MarkKind is a kind of [WordingMark]. Clients must accept values that they do not know.
type MarkKind string

// The kinds of marks.
const (
	MarkGraphic MarkKind = "graphic" // an image, a drawing, an annotation, or unread ink on a scan
	MarkStroke  MarkKind = "stroke"  // struck-out words
	MarkScript  MarkKind = "script"  // words in a script that was not read
)

// WordingMark is something on a page that needs a reader, and that Recto has not read as words.
type WordingMark struct {
	Kind MarkKind `json:"kind"`
	// Page and Box locate the mark. Box is nil if the place is unknown.
	Page int  `json:"page,omitempty"`
	Box  *Box `json:"box,omitempty"`
	// Place and Pattern identify the mark on other invoices. Place is Box in thousandths of the page's width.
	Place   Box    `json:"place,omitzero"`
	Pattern []byte `json:"pattern,omitempty"`
}

// IsWordingApproved reports whether a reviewer has opened and approved r with its payment questions, which counts as
// reading its wording.
func (r Record) IsWordingApproved() bool {
	return r.IsApproved() && !r.Review.InBulk && !r.PaymentUnchecked
}
