package extract

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// A code for payment says where money goes, not whose invoice it stands on: shops have their money collected by others,
// and slips for a donation lie beside what is to be paid.

// isPayment says whether a field is of a code for payment.
func isPayment(f doc.Field) bool { return f.Method == "epc-qr" || f.Method == "swiss-qr-bill" }

// ofDocument gives what codes say that the document itself does not say better: all of a code that is tied to it by the
// amount, the number or the name, and of others what the page leaves open, for a person to look at.
func ofDocument(codes, seen []doc.Field) []doc.Field {
	var out []doc.Field
	for _, f := range codes {
		shown, stranger, payee := named(seen, f.Name), isStranger(f, codes, seen), isPayment(f) && f.Name == "seller_name"
		switch {
		case shown != nil && (stranger || payee && (!sameName(f.Value, shown.Value) || shown.Method == fields.BySupplier)):
			continue
		case stranger, payee && shown == nil:
			f.Confidence = min(f.Confidence, inDoubt)
		}
		out = append(out, f)
	}
	return out
}

// doubtStrangers takes back that a page proves the name and the account of who is paid by a code that has nothing to do with the document.
func doubtStrangers(codes, seen []doc.Field) {
	for _, f := range codes {
		if f.Name != "seller_name" && f.Name != "iban" || !isStranger(f, codes, seen) {
			continue
		}
		for i := range seen {
			if s := &seen[i]; s.Name == f.Name && sameName(s.Value, f.Value) {
				s.Checks = append(without(s.Checks, page.Proven, page.FoundOnPage), "derived")
			}
		}
	}
}

// A Swiss slip takes the lower part of its page. Its code is 46 mm wide and begins 17 mm under the upper edge of the slip.
const slipCode, overCode = 46, 17

// withoutSlip gives a document without the slip that asks for a donation, or for another bill: it names who is paid more often than
// the letter above names its sender.
func withoutSlip(reading doc.Reading, codes, seen []doc.Field) (doc.Reading, bool) {
	out, left := doc.Reading{Pages: slices.Clone(reading.Pages)}, false
	for _, f := range codes {
		if f.Method != "swiss-qr-bill" || f.Name != "seller_name" || f.Box == nil || !isStranger(f, codes, seen) {
			continue
		}
		top := f.Box[1] - f.Box.H()*overCode/slipCode
		for i := range out.Pages {
			if p := &out.Pages[i]; p.Number == f.Page {
				above := slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool { return w.Box[1] >= top })
				left = left || len(above) > 0 && len(above) < len(p.Words)
				p.Words = above
			}
		}
	}
	return out, left
}

// isStranger says whether f is of a code for payment that nothing ties to the document.
func isStranger(f doc.Field, codes, seen []doc.Field) bool {
	other := func(o doc.Field) bool { return o.Method != f.Method || o.Page != f.Page || *o.Box != *f.Box }
	return isPayment(f) && !isTied(slices.DeleteFunc(slices.Clone(codes), other), seen)
}

// isTied says whether a code asks for what the page does, names its number, or pays who sends it.
func isTied(code, seen []doc.Field) bool {
	return slices.ContainsFunc(seen, func(s doc.Field) bool {
		return slices.ContainsFunc(code, func(f doc.Field) bool {
			switch {
			case f.Type == doc.Money:
				return s.Type == doc.Money && s.Value == f.Value
			case f.Name == "seller_name" && s.Name == f.Name: // slips for donations and open sums ask for nothing
				return sameName(f.Value, s.Value) && slices.ContainsFunc(code, func(f doc.Field) bool { return f.Type == doc.Money })
			case f.Name == "payment_reference" || f.Name == "payment_message":
				number := value.Compact(s.Value)
				return s.Name == "invoice_number" && len(number) >= 4 && strings.Contains(value.Compact(f.Value), number)
			}
			return f.Name == "invoice_number" && s.Name == f.Name && value.Compact(f.Value) == value.Compact(s.Value)
		})
	})
}

// sameName says whether two names are one, of which either may be given in short.
func sameName(a, b string) bool {
	a, b = value.Squash(a), value.Squash(b)
	return a != "" && b != "" && (strings.Contains(a, b) || strings.Contains(b, a))
}
