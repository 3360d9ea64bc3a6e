package doc

import (
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc/accents"
)

// Delivery is what a channel says about bytes it hands to intake.
type Delivery struct {
	Name        string // as the sender called it
	Channel     string // http, folder, cli, archive …
	Sender      string // credential that delivered it; empty when the channel has none
	Type        string // document type asked for; empty: recognise
	Priority    Priority
	Split       Splitting // whether the file may be taken apart
	Encoding    string    // character encoding of a text file; empty: as the file states, or guessed
	Parent      ID        // the archive or e-mail that held it
	Traceparent string    // W3C trace context
	Origin      *Origin   // the object of a bucket that it is
	ReturnPath  string    // of an e-mail: <anna@site.example>, where answers go; <> for none; empty: its header says it, or nothing does
	Reference   string    // the caller's own identifier; see ValidateReference
	Metadata    Metadata  // the caller's own keys and values
	Join        JoinOrder // the file is an archive whose files are one document
	Assembly    *Assembly // the pages from which the file was made

	DeadlineFrom time.Time // of a part: when the original delivery was received
}

// Receipt is the answer to a delivery: bytes and intake record are durable.
type Receipt struct {
	ID        ID     `json:"id"`
	SHA256    string `json:"sha256"`
	Size      int64  `json:"size"`
	Name      string `json:"name"`
	State     State  `json:"state"`     // received when the log did not answer yet
	Duplicate bool   `json:"duplicate"` // the same bytes were here before; ID is the first one's

	// Reference and Metadata repeat those of the upload, unless ReferenceIgnored is set.
	Reference string   `json:"reference,omitempty"`
	Metadata  Metadata `json:"metadata,omitempty"`
	// ReferenceIgnored reports that the upload's reference or metadata differs from that of the existing document,
	// which keeps the values of its first upload.
	ReferenceIgnored bool `json:"reference_ignored,omitempty"`
}

// Query asks the index for documents, newest first.
type Query struct {
	// Text is what a person looks for: every word must occur in name, ID and values, or on the pages, regardless of
	// case. Words in quotes stand side by side.
	Text    string
	State   State  // empty: any
	Type    string // empty: any
	Channel string // empty: any
	Bucket  string // name of the bucket it was taken from; empty: any
	Tag     string // that people gave it, regardless of case; empty: any
	// Role selects the stored documents with this role; empty for any. StateFailed alone omits replaced documents.
	Role DocumentRole
	// Reference selects the documents with exactly this reference; empty for any.
	Reference string
	// Reviewed asks for those only that a person has looked at.
	Reviewed bool
	// OrAgreed extends Reviewed to the documents for which Record.IsAgreed is true.
	OrAgreed bool
	Since    time.Time // received then or later; zero: any
	Until    time.Time // received before; zero: any
	// ReviewDeferred selects the documents for which Record.IsReviewDeferred is true.
	ReviewDeferred bool
	ByFacts
	Order  Order  // empty: newest first
	Cursor string // from List.Next; empty: from the beginning
	Limit  int    // at most this many; 0: 50
	// CountTo ends counting what matches there; 0: all are counted, which takes long where a
	// common word is looked for among very many.
	CountTo int
}

// Order is how a list is sorted.
type Order string

// The orders. Documents without what is sorted by come last.
const (
	Newest    Order = "newest" // received last
	Oldest    Order = "oldest"
	ByAmount  Order = "amount" // the largest first
	ByVendor  Order = "vendor" // by name
	ByIssued  Order = "issued" // the latest date on them first
	LeastSure Order = "unsure" // the least sure value first
)

// Orders lists them.
var Orders = []Order{Newest, Oldest, ByAmount, ByVendor, ByIssued, LeastSure}

// ByFacts asks for documents by what is known of them whatever their type. A document
// that lacks a fact which is asked for does not match.
type ByFacts struct {
	Vendor     string // occurs in the vendor's name, regardless of case; VendorSeparator separates alternatives
	IssuedFrom string // first and last day that may stand on it: 2026-11-23
	IssuedTo   string
	Least      string // bounds of the gross amount, decimal
	Most       string
}

// Validate says what is wrong with the bounds, or gives nil.
func (q ByFacts) Validate() error {
	for _, day := range []string{q.IssuedFrom, q.IssuedTo} {
		if _, err := time.Parse(time.DateOnly, day); day != "" && err != nil {
			return Errorf(Invalid, "%q is not a valid date: use the format 2026-11-23", day)
		}
	}
	for _, amount := range []string{q.Least, q.Most} {
		if amount != "" && !IsDecimal(amount) {
			return Errorf(Invalid, "%q is not a valid amount: use the format 1234.50", amount)
		}
	}
	return nil
}

// VendorSeparator separates alternatives in ByFacts.Vendor, such as the names of one supplier.
const VendorSeparator = " | "

// MatchVendor reports whether name contains one of the alternatives in filter. Both must be without case and accents.
func MatchVendor(name, filter string) bool {
	for alternative := range strings.SplitSeq(filter, VendorSeparator) {
		if alternative != "" && strings.Contains(name, alternative) {
			return true
		}
	}
	return false
}

// Match says whether facts are what is asked for.
func (q ByFacts) Match(f Facts) bool {
	if q.Vendor != "" && !MatchVendor(accents.Fold(f.Vendor), accents.Fold(q.Vendor)) ||
		(q.IssuedFrom != "" || q.IssuedTo != "") && f.Issued == "" ||
		q.IssuedFrom != "" && f.Issued < q.IssuedFrom || q.IssuedTo != "" && f.Issued > q.IssuedTo {
		return false
	}
	if q.Least == "" && q.Most == "" {
		return true
	}
	amount, err := strconv.ParseFloat(f.Gross, 64)
	if err != nil {
		return false
	}
	least, errLeast := strconv.ParseFloat(q.Least, 64)
	most, errMost := strconv.ParseFloat(q.Most, 64)
	return (errLeast != nil || amount >= least) && (errMost != nil || amount <= most)
}

// Summary is a document as a row of a list.
type Summary struct {
	ID         ID        `json:"id"`
	Name       string    `json:"name"`
	State      State     `json:"state"`
	Type       string    `json:"type"`
	Channel    string    `json:"channel"`
	Bucket     string    `json:"bucket,omitempty"` // that it was taken from
	Size       int64     `json:"size"`
	Pages      int       `json:"pages"`
	ReceivedAt time.Time `json:"received_at"`
	UpdatedAt  time.Time `json:"updated_at"`
	Reason     string    `json:"reason,omitempty"`
	Headline   string    `json:"headline,omitempty"` // what a person knows it by: company, total …
	Lowest     float64   `json:"lowest,omitempty"`   // least confidence among its fields
	Revision   uint64    `json:"revision"`
	Reviewed   bool      `json:"reviewed,omitempty"`  // a person has looked at it
	Agreed     bool      `json:"agreed,omitempty"`    // see Record.IsAgreed
	Facts      *Facts    `json:"facts,omitempty"`     // nil until it was read
	Priority   Priority  `json:"priority,omitempty"`  // empty: normal
	Assigned   string    `json:"assigned,omitempty"`  // user or role that is to look at it
	Looks      []string  `json:"looks,omitempty"`     // who approved it already, where two people have to
	Questions  int       `json:"questions,omitempty"` // that models were asked about it
	Parts      int       `json:"parts,omitempty"`     // documents that were found in it
	Tags       []string  `json:"tags,omitempty"`      // that people gave it
	Found      *Excerpt  `json:"found,omitempty"`     // where its pages say what was looked for, if its values do not

	// Role is empty for an erased document.
	Role DocumentRole `json:"role,omitempty"`
	// Payment is the payment instruction of an invoice that was not rejected.
	Payment *PaymentInstruction `json:"payment,omitempty"`
	// PaymentUnchecked is that of [Record].
	PaymentUnchecked bool `json:"payment_unchecked,omitempty"`
	// ReviewReasons lists why the document waits for review.
	ReviewReasons []ReviewReason `json:"review_reasons,omitempty"`
	// ReviewDueAt is set if the document awaits review and a deadline applies. It is derived from DeadlineBasis.
	ReviewDueAt   time.Time     `json:"review_due_at,omitzero"`
	DeadlineBasis DeadlineBasis `json:"-"`
	// ReviewDeferred reports whether the document was delivered unchecked. See Record.IsReviewDeferred.
	ReviewDeferred bool `json:"review_deferred,omitempty"`
	// Reference and Metadata are the caller's own values from the upload.
	Reference string   `json:"reference,omitempty"`
	Metadata  Metadata `json:"metadata,omitempty"`
}

// Excerpt is a place on the pages of a document.
type Excerpt struct {
	Page   int    `json:"page"` // 1 for the first
	Before string `json:"before,omitempty"`
	Text   string `json:"text"` // what was found
	After  string `json:"after,omitempty"`
}

// List is one page of an answer to a Query.
type List struct {
	Documents []Summary `json:"documents"`
	Next      string    `json:"next,omitempty"` // cursor of the next page; empty at the end
	Matched   int       `json:"matched"`        // how many match in all
	More      bool      `json:"more,omitempty"` // more match than were to be counted
	// Unread is how many older documents cannot be found by their pages yet.
	Unread int `json:"unread,omitempty"`
}

// Event is a change as it happens: a new revision, or progress within one.
type Event struct {
	ID       ID        `json:"id"`
	Revision uint64    `json:"revision,omitempty"`
	State    State     `json:"state"`
	Name     string    `json:"name,omitempty"`
	Stage    string    `json:"stage,omitempty"` // decode, ocr, fields …, while reading
	Page     int       `json:"page,omitempty"`  // pages finished so far
	Pages    int       `json:"pages,omitempty"`
	At       time.Time `json:"at"`
	// Part and Parts are set while a language model reads a document in several requests. Part counts from 1.
	Part  int `json:"part,omitempty"`
	Parts int `json:"parts,omitempty"`
}

// Overview counts documents for the first page a person sees.
type Overview struct {
	ByState  map[State]int `json:"by_state"` // replaced documents count as "replaced", and not as failed
	Total    int           `json:"total"`
	LastHour int           `json:"last_hour"` // settled within the last 60 minutes
	Today    int           `json:"today"`     // received since midnight UTC
	PerHour  [24]int       `json:"per_hour"`  // received in each of the last 24 hours, oldest first
}
