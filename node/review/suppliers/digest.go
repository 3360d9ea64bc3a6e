package suppliers

import (
	"unique"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/store/digestcodec"
)

// DigestName is the name under which the document index stores the result of Digest. Raise its number when a change
// alters what contributionOf returns or how it is encoded: each node then derives the digests again, once.
const DigestName = "suppliers3"

// Digest returns what the revision r contributes to the history of invoices, in the form from which the history is
// loaded at start-up. previous is the digest of the revision before r.
func Digest(r doc.Record, previous []byte) []byte {
	if isBeingProcessed(r) {
		return previous
	}
	c := contributionOf(r)
	if c == nil {
		return nil
	}
	return digestcodec.Encode(c.code)
}

// isBeingProcessed reports whether r leaves the history unchanged: a finished invoice still counts while it is
// reprocessed.
func isBeingProcessed(r doc.Record) bool {
	return r.State == doc.StateQueued || r.State == doc.StateReading
}

// contribution is what a finished invoice adds to the history.
type contribution struct {
	observation
	finished
	// rejectedAccount is set, and nothing else, for a document that was rejected as fraud.
	rejectedAccount string
}

// contributionOf returns the contribution of r, or nil if r is neither a finished invoice nor rejected as fraud.
func contributionOf(r doc.Record) *contribution {
	if account := rejectedAccount(r); account != "" {
		return &contribution{rejectedAccount: account}
	}
	if r.State != doc.StateDone || r.Result == nil || r.Result.Type != doc.TypeBooked || r.Channel == sample.Channel {
		return nil
	}
	o := observe(r)
	payment := paymentDetailsOf(r, o)
	if o.answered && r.Paid.Answer == doc.AccountOnce {
		o.iban, o.others, payment = "", "", nil // right for this invoice only
	}
	facts := r.Result.Facts()
	return &contribution{observation: o, finished: finished{
		unixNano(r.ReceivedAt), clip(facts.Number), clip(facts.Issued), listing.DetailsOf(r).Payable, traitsOf(r), payment, buyerAnswerOf(r),
	}}
}

func (x *contribution) code(c *digestcodec.Codec) {
	o, f := &x.observation, &x.finished
	c.Strings(&o.number, &o.name, &o.vat, &o.taxNo, &o.registerNo, &o.currency, &o.iban, &o.others)
	c.Flags(&o.scanned, &o.nameChecked, &o.vatChecked, &o.answered, &o.vatApproved)
	c.Strings(&x.rejectedAccount)
	digestcodec.Int(c, &f.received)
	c.Strings(&f.number, &f.issued, &f.payable)
	f.traits.code(c)
	digestcodec.Optional(c, &f.payment, (*paymentDetails).code)
	digestcodec.Optional(c, &f.buyer, (*buyerAnswer).code)
}

func (t *traits) code(c *digestcodec.Codec) {
	c.Flags(&t.compared, &t.taxed, &t.balanced, &t.dueStated, &t.dueRemoved, &t.series.dated)
	digestcodec.Int(c, &t.due)
	digestcodec.Int(c, &t.series.digits)
	c.Strings(&t.series.pattern, &t.year)
}

func (p *paymentDetails) code(c *digestcodec.Codec) {
	c.Flags(&p.payable, &p.scanned, &p.answered)
	digestcodec.Slice(c, &p.numbers, func(handle *unique.Handle[doc.PaymentNumber], c *digestcodec.Codec) {
		var n doc.PaymentNumber
		if !c.IsDecoding() {
			n = handle.Value()
		}
		if c.Strings(&n.Number, &n.Label, (*string)(&n.Place)); c.IsDecoding() {
			*handle = unique.Make(n)
		}
	})
}

func (a *buyerAnswer) code(c *digestcodec.Codec) {
	c.Strings(&a.field, &a.name, &a.vat, (*string)(&a.document), &a.company, &a.by)
	c.Time(&a.at)
}
