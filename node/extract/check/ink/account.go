package ink

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// findAccountParts returns the words near the domestic account f that supply its other digits. The box of f encloses
// either the bank code or the number.
func (s scan) findAccountParts(f doc.Field) (words []doc.Word) {
	const minDigits, maxDistance = 3, 4 // the distance is vertical, in heights of f
	if f.Name != payment.FieldAccount {
		return nil
	}
	box, digits := s.boxOf(f), masterdata.Digits(f.Value)
	for _, w := range s.page(f.Page).Words {
		part := masterdata.Digits(w.Text)
		if len(part) >= minDigits && strings.Contains(digits, part) && !coincide(w.Box, box) &&
			max(w.Box[1]-box[3], box[1]-w.Box[3]) <= maxDistance*box.H() {
			words = append(words, w)
		}
	}
	return words
}

// shortAccount matches a sort code with fewer than the eight digits of its account number.
var shortAccount = pattern.New(`^\d\d-\d\d-\d\d \d{1,7}$`)

// lacksDigits reports whether f is a domestic account that is too short. OCR gives no signal for a digit that has faded.
func lacksDigits(f doc.Field) bool {
	return f.Name == payment.FieldAccount && f.Source == doc.FromOCR && shortAccount.MatchString(f.Value)
}

// FindUnreadIBAN returns an unread entry for the first number on a scan that is labelled as an IBAN, but is not valid, as
// under a blot. It returns false if there is none.
func FindUnreadIBAN(pages []doc.Page) (doc.Field, bool) {
	const label, minDigits = "IBAN", 6
	if !slices.ContainsFunc(pages, hasSignals) {
		return doc.Field{}, false
	}
	s := newScan(pages)
	for _, p := range s.pages {
		for _, w := range p.Words {
			if w.Weakest == 0 || !strings.HasPrefix(value.Compact(w.Text), label) {
				continue
			}
			text, box := readFrom(p, w)
			entry := strings.TrimPrefix(value.Compact(text), label)
			beginsAsIBAN := value.HasDigit(entry[:min(len(entry), len("No.GB29"))])
			if beginsAsIBAN && countDigits(entry) >= minDigits && len(value.FindCodes(doc.IBAN, text, value.Hints{})) == 0 &&
				!value.IsValidIBAN(value.IBANCandidate(entry)) {
				f := doc.Field{Name: payment.FieldIBAN, Type: doc.IBAN, Source: doc.FromOCR, Method: methodEntry}
				s.setPlace(&f, doc.Place{Page: p.Number, Box: box})
				accept.Record(&f, accept.EntryUnread)
				return f, true
			}
		}
	}
	return doc.Field{}, false
}

// readFrom returns the text and the box of label and of the words that follow it within the place of an entry.
func readFrom(p doc.Page, label doc.Word) (text string, box doc.Box) {
	b := label.Box
	words := slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool {
		return w.Box[0] < b[0] || w.Box[0] > b[2]+maxEntryDistance*b.H() || layout.Overlap(w.Box, b) <= 0.5
	})
	slices.SortStableFunc(words, func(v, w doc.Word) int { return v.Box[0] - w.Box[0] })
	for _, w := range words {
		text, box = text+w.Text+" ", box.Union(w.Box)
	}
	return text, box
}

// AddUnreadIBAN returns fs, the fields of an invoice of type t, with the entry of FindUnreadIBAN, unless fs has that field.
func AddUnreadIBAN(t doc.Type, fs []doc.Field, pages []doc.Page) []doc.Field {
	f, ok := FindUnreadIBAN(pages)
	if !ok || slices.ContainsFunc(fs, func(other doc.Field) bool { return other.Name == f.Name }) {
		return fs
	}
	return insert(t, fs, accept.Decide(t, []doc.Field{f})[0])
}
