package doc

import (
	"strings"
	"time"
	"unicode"
)

// TwinAnswer is what a person says of a document that may have come before.
type TwinAnswer string

// The answers.
const (
	// TwinSame says that both are one paper: this document is not booked.
	TwinSame TwinAnswer = "same"
	// TwinCorrection says that this document replaces the other, which is not booked any more.
	TwinCorrection TwinAnswer = "correction"
	// TwinAnother says that they are two papers: both count.
	TwinAnother TwinAnswer = "another"
	// TwinBeside is no person's answer: a reminder, statement or proof of payment is filed beside the
	// invoice that it is about.
	TwinBeside TwinAnswer = "beside"

	// The answers about a reminder of an invoice that never came.

	// TwinBook says that the reminder is booked as the invoice.
	TwinBook TwinAnswer = "book"
	// TwinFile says that nothing is to be done.
	TwinFile TwinAnswer = "file"
	// TwinMissing says that the sender is asked for the invoice: the reminder is rejected.
	TwinMissing TwinAnswer = "missing"
)

// Twin is another document that may be the same paper, and what a person said of the two.
type Twin struct {
	ID     ID         `json:"id,omitempty"`     // empty: the invoice that a reminder is about never came
	Signs  []string   `json:"signs"`            // what both share: number, seller, day, sum
	Answer TwinAnswer `json:"answer,omitempty"` // empty: nobody answered yet
	By     string     `json:"by,omitempty"`
	At     *time.Time `json:"at,omitempty"`
}

// TwinSaid is what a person says of a document and another one that it may be.
type TwinSaid struct {
	Revision uint64     `json:"revision,omitempty"` // that the person looked at; 0: whichever is newest
	Once     string     `json:"once,omitempty"`     // names the request: sent again, it changes nothing
	Of       ID         `json:"of,omitempty"`       // the other document; left out: the one that was asked about
	Answer   TwinAnswer `json:"answer"`             // same, correction or another; of a reminder without its invoice: book, file or missing
}

// AccountReply is what a person says of an account that is not the supplier's.
type AccountReply struct {
	Revision uint64        `json:"revision,omitempty"`
	Once     string        `json:"once,omitempty"`
	Answer   AccountAnswer `json:"answer"`          // right, once or fraud
	Asked    string        `json:"asked,omitempty"` // who at the supplier confirmed it
}

// AccountAnswer is what a person says of an account that is not the supplier's.
type AccountAnswer string

// The answers.
const (
	AccountRight AccountAnswer = "right" // the supplier was asked: it is trusted from now on
	AccountOnce  AccountAnswer = "once"  // right for this document alone
	AccountFraud AccountAnswer = "fraud" // the document is rejected
)

// AccountSaid is an account on a document that differed from the supplier's, and what a person said of it.
type AccountSaid struct {
	Account string        `json:"account"`
	Answer  AccountAnswer `json:"answer"`
	Asked   string        `json:"asked,omitempty"` // who at the supplier confirmed it
	By      string        `json:"by"`
	At      time.Time     `json:"at"`
}

// The shipped types that bookkeeping tells apart.
const (
	// TypeBooked is the type of the documents that are booked, each of them once.
	TypeBooked = "invoice"
	// TypeNotice is the type of papers that look like invoices and are filed: reminders, statements, quotes.
	TypeNotice = "notice"
)

// Doubled says whether a question is open: whether the document came before, in another file.
func (r Record) Doubled() bool {
	for _, t := range r.Twins {
		if t.Answer == "" {
			return true
		}
	}
	return false
}

// NumberKey is the form in which numbers of documents are compared: letters and digits, without leading
// zeros. Letters that a scan takes for digits are these digits.
func NumberKey(number string) string {
	var b strings.Builder
	for _, r := range strings.ToUpper(number) {
		switch {
		case r == 'O':
			r = '0'
		case r == 'I' || r == 'L':
			r = '1'
		}
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			b.WriteRune(r)
		}
	}
	return strings.TrimLeft(b.String(), "0")
}

// SumKey is the form in which documents of one day and sum are compared; "" where one of the two is missing.
func (f Facts) SumKey() string {
	cents, ok := Cents(f.Gross)
	if !ok || cents == 0 || f.Issued == "" {
		return ""
	}
	return f.Issued + " " + strings.TrimPrefix(f.Gross, "-")
}

// AccountQuestion is an account on a document that is not among its supplier's.
type AccountQuestion struct {
	Supplier string         `json:"supplier"`
	Account  string         `json:"account"`           // as it stands on the document
	Country  string         `json:"country,omitempty"` // of the account, where it is none of those of the accounts known
	Known    []KnownAccount `json:"known"`
	Phone    string         `json:"phone,omitempty"` // to call, from the site's list and never from the paper
	// Expired is set if Account is on file but no longer valid.
	Expired bool `json:"expired,omitempty"`
	// Others lists further new accounts on the document. The answer applies to them too.
	Others []string `json:"others,omitempty"`
}

// KnownAccount is an account that a supplier has.
type KnownAccount struct {
	Account string `json:"account"`
	Trusted bool   `json:"trusted"` // the site's list or a person vouches for it
	Expired bool   `json:"expired,omitempty"`
}
