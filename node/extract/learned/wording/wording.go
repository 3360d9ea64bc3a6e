// Package wording decides whether the wording of an invoice has been read, by comparing its words and marks with those
// of the supplier's read invoices. It understands none of them: a word or a mark is harmless only because a reader has seen it
// on an invoice that was then settled in the same way.
package wording

import (
	"hash/fnv"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/terms"
)

// maxWords limits the words that are remembered of one invoice. The others remain unread.
const maxWords = 5000

// Reading is what one read invoice teaches. It holds digests of the words, and no text.
type Reading struct {
	Supplier Supplier          `json:"supplier"`
	Method   doc.PaymentMethod `json:"method"`
	// IsAnswer means that a reviewer decided on the method, that it is not a transfer, and that no known words say
	// that the invoice is paid.
	IsAnswer bool `json:"is_answer,omitempty"`
	// IsAdjusted means that a reviewer entered an amount to pay other than the total. Any word may have been the reason.
	IsAdjusted bool `json:"is_adjusted,omitempty"`
	// Words holds all words of the invoice, and Reasons those that may have caused an answer. Both are sorted.
	Words   []uint32 `json:"words,omitempty"`
	Reasons []uint32 `json:"reasons,omitempty"`
	// Marks holds the distinct marks of the invoice.
	Marks []doc.WordingMark `json:"marks,omitempty"`
}

// Supplier identifies the issuer of an invoice.
type Supplier struct {
	Name  string `json:"name"` // normalised
	VATID string `json:"vat_id,omitempty"`
}

// SupplierOf returns the issuer of the invoice res.
func SupplierOf(res *doc.Result) Supplier {
	return Supplier{value.Squash(res.SellerName()), lookup.FieldOrZero(res.Fields, "seller_vat_id").Value}
}

// Matches reports whether s and other have the same VAT ID, or the same name if one of them has no VAT ID.
func (s Supplier) Matches(other Supplier) bool {
	if s.VATID != "" && other.VATID != "" {
		return s.VATID == other.VATID || s.Name == other.Name && masterdata.SameNumber(s.VATID, other.VATID)
	}
	return s.Name != "" && s.Name == other.Name
}

// Learn returns what the invoice r with the given pages and covering email teaches. It returns nil if nobody has read
// r itself, if its settlement is still open, or if it is a credit note.
func Learn(r doc.Record, pages []doc.Page, coveringText string) *Reading {
	isReadByModel := r.IsAgreed() && r.Result.Wording != nil && r.Result.Wording.ReadBy == doc.ReadByModel
	if !r.IsWordingApproved() && !isReadByModel || r.Result.Type != doc.TypeBooked {
		return nil
	}
	res, p := r.Result, payment.Proposed(r.Result)
	if res.SellerName() == "" || payment.IsSettlementOpen(res) || res.Facts().Credit || value.Hundredths(p.Amount) < 0 {
		return nil
	}
	text := terms.Read(pages)
	lines := slices.Concat(text.ListPageWording(res), terms.ListNoteWording(res))
	if r.IsWordingApproved() { // a model does not receive the email
		lines = append(lines, terms.ListTextWording(res, coveringText, doc.WordingInEmail)...)
	}
	isExplained := p.Method == doc.PayNothing && text.Signs(res).StatesPaid // these words raise the question by themselves
	reading := &Reading{
		Supplier: SupplierOf(res), Method: p.Method, Words: digestWords(append(wordsOf(lines), text.ListPageWords()...)),
		IsAnswer:   p.Method != doc.PayByTransfer && p.MethodBasis != doc.MethodStated && !isExplained,
		IsAdjusted: p.Method != doc.PayNothing && differsFromTotal(res, p) && hasEnteredDeduction(res),
		Marks:      learnMarks(pages),
	}
	if reading.IsAnswer {
		reading.Reasons = digestWords(wordsOf(lines))
	}
	return reading
}

func differsFromTotal(res *doc.Result, p doc.PaymentInstruction) bool {
	return value.Hundredths(p.Amount) != value.Hundredths(lookup.FieldOrZero(res.Fields, totals.FieldGross).Value)
}

func hasEnteredDeduction(res *doc.Result) bool {
	amounts := append(payment.Deductions(res), lookup.FieldOrZero(res.Fields, totals.FieldDue))
	return slices.ContainsFunc(amounts, func(f doc.Field) bool { return f.Source == doc.FromPerson })
}

func wordsOf(lines []doc.WordingLine) (words []string) {
	for _, line := range lines {
		words = append(words, line.Words...)
	}
	return words
}

// lookalikes unifies the letters that OCR confuses most often.
var lookalikes = strings.NewReplacer("i", "l", "rn", "m")

func digestWord(word string) uint32 {
	h := fnv.New32a()
	_, _ = h.Write([]byte(lookalikes.Replace(word))) // never fails
	return h.Sum32()
}

// digestWords returns the sorted digests of the first maxWords distinct words.
func digestWords(words []string) (digests []uint32) {
	seen := map[uint32]bool{}
	for _, word := range words {
		if d := digestWord(word); !seen[d] && len(digests) < maxWords {
			seen[d], digests = true, append(digests, d)
		}
	}
	slices.Sort(digests)
	return digests
}

func contains(sorted []uint32, digest uint32) bool {
	_, found := slices.BinarySearch(sorted, digest)
	return found
}
