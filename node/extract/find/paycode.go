package find

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// isFromPaymentCode reports whether a field comes from an EPC or Swiss payment QR code. Such a code identifies the
// payee, who need not be the issuer of the invoice: shops use payment providers, and donation slips are enclosed
// with bills.
func isFromPaymentCode(f doc.Field) bool { return f.Method == "epc-qr" || f.Method == "swiss-qr-bill" }

// usableCodeFields filters codes, the fields decoded from barcodes, and returns those that can be trusted.
// pageFields are the fields extracted from the page text. A payment QR code is trusted if it shares an amount,
// number or name with the document. An unrelated code only supplies values that the page lacks, and these get a
// low confidence so that they are reviewed.
func usableCodeFields(codes, pageFields []doc.Field) []doc.Field {
	var out []doc.Field
	for _, f := range codes {
		shown, unrelated, payee := lookup.Field(pageFields, f.Name), isFromUnrelatedCode(f, codes, pageFields), isFromPaymentCode(f) && f.Name == "seller_name"
		switch {
		case shown != nil && (unrelated || payee && (!masterdata.RelatedNames(f.Value, shown.Value) || shown.Method == fields.BySupplier || isBetterThanPayee(*shown, f))):
			continue
		case unrelated, payee && shown == nil:
			accept.RecordFigure(&f, accept.UnrelatedCode, unverifiedConfidence)
		}
		out = append(out, f)
	}
	return out
}

// outweighsCode reports whether the amount due on the page must be kept in place of the amount of a payment code: the
// page suggests a payment, which a code cannot disprove, or confirms another amount. The final check compares the two.
func outweighsCode(due, code doc.Field) bool {
	return accept.Has(due, accept.PaymentHinted) || value.IsZeroAmount(due.Value) || due.Value != code.Value && isPageConfirmed(due)
}

// isBetterThanPayee reports whether the seller name from the page must be kept although the payee of a payment code
// has a similar name. That is the case if the name is in doubt, or if the payee's name does not contain it and the page
// confirms it or gives another legal form.
func isBetterThanPayee(shown, payee doc.Field) bool {
	isPreferred := isPageConfirmed(shown) || masterdata.HasLegalForm(payee.Value) && masterdata.SameName(shown.Value, payee.Value)
	return isPreferred && !strings.Contains(value.Squash(payee.Value), value.Squash(shown.Value)) || slices.Contains(shown.Checks, page.Derived)
}

// doubtPayeeAsSeller marks the seller name in pageFields as doubtful if nothing but a payment code speaks for it: the
// page does not confirm the name, and the upper half of the first page does not show it.
func doubtPayeeAsSeller(codes, pageFields []doc.Field, pages []doc.Page) {
	seller := lookup.Field(pageFields, "seller_name")
	if seller == nil || len(codes) == 0 || isPageConfirmed(*seller) || isPrintedAbove(pages[0], seller.Value, pages[0].Height/2) {
		return
	}
	if slices.ContainsFunc(codes, func(f doc.Field) bool { return isFromPaymentCode(f) && f.Name == seller.Name }) {
		accept.Record(seller, accept.OnlyPayee)
	}
}

// isPrintedAbove reports whether p shows name, with or without its legal form, above the coordinate y.
func isPrintedAbove(p doc.Page, name string, y int) bool {
	var text strings.Builder
	for _, w := range p.Words {
		if w.Box[1] < y {
			text.WriteString(w.Text)
		}
	}
	return strings.Contains(value.Squash(text.String()), value.Squash(value.LegalForm.ReplaceAllString(name, "")))
}

// unconfirmUnrelatedPayee guards against taking the payee of an enclosed payment slip, such as a donation slip,
// for the seller. It looks for a payment QR code that is unrelated to the document among codes, the fields decoded
// from barcodes. A seller name or IBAN in pageFields that belongs to such a code is marked as unconfirmed.
func unconfirmUnrelatedPayee(codes, pageFields []doc.Field) {
	for _, f := range codes {
		if f.Name != "seller_name" && f.Name != "iban" || !isFromUnrelatedCode(f, codes, pageFields) {
			continue
		}
		for i := range pageFields {
			if s := &pageFields[i]; s.Name == f.Name && masterdata.RelatedNames(s.Value, f.Value) {
				accept.Record(s, accept.OnlyPayee)
			}
		}
	}
}

// A Swiss QR-bill slip fills the bottom of its page. Its code is 46 mm wide and starts 17 mm below the slip's top
// edge.
const slipCodeMM, slipAboveCodeMM = 46, 17

// withoutUnrelatedSlip removes the text of a Swiss payment slip that does not belong to the document, such as a
// donation slip, or whose payee is a third party. Otherwise the slip's payee, who is named repeatedly, would be taken for the sender. codes are the
// fields decoded from barcodes, and pageFields are the fields from the page text. It returns the remaining text
// and reports whether a page was cropped.
func withoutUnrelatedSlip(reading doc.Reading, codes, pageFields []doc.Field) (doc.Reading, bool) {
	out, cropped := doc.Reading{Pages: slices.Clone(reading.Pages)}, false
	for _, f := range codes {
		if f.Method != "swiss-qr-bill" || f.Name != "seller_name" || f.Box == nil {
			continue
		}
		top := f.Box[1] - f.Box.H()*slipAboveCodeMM/slipCodeMM
		if !isFromUnrelatedCode(f, codes, pageFields) && !isThirdPartyPayee(f, pageFields, reading.Pages[0], top) {
			continue
		}
		for i := range out.Pages {
			if p := &out.Pages[i]; p.Number == f.Page {
				above := slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool { return w.Box[1] >= top })
				cropped = cropped || len(above) > 0 && len(above) < len(p.Words)
				p.Words = above
			}
		}
	}
	return out, cropped
}

// isThirdPartyPayee reports whether the payee of a Swiss payment slip was taken for the seller although the first page
// does not name it outside the slip, as when a billing service collects the money. top is the slip's upper edge.
func isThirdPartyPayee(payee doc.Field, pageFields []doc.Field, first doc.Page, top int) bool {
	if payee.Page != first.Number {
		top = first.Height
	}
	seller := lookup.FieldOrZero(pageFields, payee.Name)
	return masterdata.RelatedNames(seller.Value, payee.Value) && seller.Method != fields.BySupplier && !isPrintedAbove(first, seller.Value, top)
}

// isFromUnrelatedCode reports whether f comes from a payment QR code that shares no amount, invoice number or
// payee with the document. codes are all fields decoded from barcodes, and pageFields those from the page text.
func isFromUnrelatedCode(f doc.Field, codes, pageFields []doc.Field) bool {
	other := func(o doc.Field) bool { return o.Method != f.Method || o.Page != f.Page || *o.Box != *f.Box }
	return isFromPaymentCode(f) && !codeMatchesDocument(slices.DeleteFunc(slices.Clone(codes), other), pageFields)
}

// codeMatchesDocument reports whether a payment code has one of the document's amounts, its invoice number, or its
// sender as payee.
func codeMatchesDocument(code, pageFields []doc.Field) bool {
	return slices.ContainsFunc(pageFields, func(s doc.Field) bool {
		return slices.ContainsFunc(code, func(f doc.Field) bool {
			switch {
			case f.Type == doc.Money:
				return s.Type == doc.Money && s.Value == f.Value
			case f.Name == "seller_name" && s.Name == f.Name: // donation slips and open-amount slips have no amount
				return masterdata.RelatedNames(f.Value, s.Value) && slices.ContainsFunc(code, func(f doc.Field) bool { return f.Type == doc.Money })
			case f.Name == "payment_reference" || f.Name == "payment_message":
				number := value.Compact(s.Value)
				return s.Name == "invoice_number" && len(number) >= 4 && strings.Contains(value.Compact(f.Value), number)
			}
			return f.Name == "invoice_number" && s.Name == f.Name && value.Compact(f.Value) == value.Compact(s.Value)
		})
	})
}
