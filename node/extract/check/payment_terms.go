package check

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/terms"
)

// Confidences in a payment method or a tax treatment.
const (
	statedTermConfidence  = 0.95
	unclearTermConfidence = 0.5
)

// termsReader sets the fields of the payment instruction from an invoice's sentences and from earlier reviews.
type termsReader struct {
	find.Document
	res    *doc.Result
	text   *terms.Text
	memory *lesson.Memory // may be nil
}

// recordPaymentTerms sets the payment method, the tax treatment and the chosen account of the invoice res. The final
// check asks about whatever remains open.
func recordPaymentTerms(d find.Document, res *doc.Result, memory *lesson.Memory) {
	if d.Type.Name != types.Invoice || len(d.Pages) == 0 {
		return
	}
	r := termsReader{d, res, terms.Read(d.Pages), memory}
	implied := payment.Proposed(res)
	r.recordMethod(implied.Method)
	if r.isEInvoice() {
		return // its data names the tax categories and the account
	}
	if totals.Of(res).Tax == 0 {
		s, treatment := r.text.ReverseCharge(), doc.TaxReverseCharge
		if s.Finding == terms.Denied && implied.TaxTreatment == treatment { // a tax row took its category from the denial
			s.Finding, treatment = terms.Stated, doc.TaxStandard
		}
		r.recordTaxTreatment(treatment, s)
	}
	r.applyChosenAccount()
}

func (r termsReader) isEInvoice() bool { return len(r.Facts.Invoice) > 0 }

// wasCollectedBefore reports whether the supplier's latest chosen method is a direct debit, and the invoice requests no
// transfer. If the wording has changed since that choice, neither method is safe to assume.
func (r termsReader) wasCollectedBefore() bool {
	if r.isEInvoice() {
		return false
	}
	latest, _ := r.findChoice(payment.FieldMethod, func(c payment.Choice) bool { return c.Value != string(doc.PayNothing) })
	return latest.Value == string(doc.PayByDirectDebit) && !r.text.RequestsTransfer()
}

// loadMemory returns what was learned about invoices, or nil.
func (r termsReader) loadMemory() *lesson.Memory {
	if r.isEInvoice() { // its values were found without loading what was learned
		return r.Learned(r.Type.Name).Memory
	}
	return r.memory
}

// findChoice returns the newest choice for the invoice's supplier that fits. model is empty if there is none.
func (r termsReader) findChoice(field string, fits func(payment.Choice) bool) (choice payment.Choice, model string) {
	memory, vat := r.loadMemory(), lookup.FieldOrZero(r.res.Fields, "seller_vat_id").Value
	if memory == nil {
		return payment.Choice{}, ""
	}
	return memory.Templates.FindChoice(r.res.SellerName(), field, func(c payment.Choice) bool {
		return (vat == "" || c.VATID == "" || masterdata.SameNumber(vat, c.VATID)) && fits(c)
	})
}

// recordTaxTreatment sets the treatment that a reviewer chose, or else the treatment that s states or mentions.
func (r termsReader) recordTaxTreatment(stated doc.TaxTreatment, s terms.Statement) {
	const name = payment.FieldTaxTreatment
	choice, model := r.findChoice(name, func(c payment.Choice) bool { return c.Context == r.text.TaxContext() })
	switch {
	case !payment.IsCodeField(r.Type, name):
	case model != "":
		r.addTerm(name, choice.Value, s.Place, accept.PaymentChoice)
		r.dismiss(doc.WarnReverseChargeUnconfirmed, name, model)
	case s.Finding == terms.Stated:
		r.addTerm(name, string(stated), s.Place, accept.PaymentTerms)
	case s.Finding == terms.Unclear:
		r.addTerm(name, string(stated), s.Place, accept.Ambiguous)
	}
}

// addTerm adds the named field with a code and its evidence. f locates the words behind it, and may be zero.
func (r termsReader) addTerm(name, code string, f doc.Field, evidence *accept.Reason) {
	if f.Box == nil {
		f = doc.Field{Type: doc.Text, Source: doc.FromText, Method: accept.MethodTemplate}
	}
	f.Name, f.Value, f.Confidence = name, code, unclearTermConfidence
	if evidence != accept.Ambiguous {
		f.Confidence = statedTermConfidence
		accept.Record(&f, accept.Inferred)
	}
	accept.Record(&f, evidence)
	r.res.Fields = append(r.res.Fields, f)
}

// dismiss records that the review behind model answers a question, which an undo of that review raises again.
func (r termsReader) dismiss(question doc.WarningCode, field, model string) {
	hold, _ := doc.NewWarning(question).Hold()
	hold.Field = field
	r.res.DismissedHolds = append(r.res.DismissedHolds, doc.DismissedHold{Hold: hold, Templates: []string{model}})
}

// applyChosenAccount repeats a reviewer's choice among the same accounts. It never sets an account that the invoice
// does not show.
func (r termsReader) applyChosenAccount() {
	accounts, current := payment.Accounts(r.res), payment.AccountField(r.res)
	choice, model := r.findChoice(payment.FieldAccount, func(c payment.Choice) bool {
		isNew := func(account string) bool { return !containsAccount(c.Accounts, account) }
		before, now := c.Context, r.text.AccountContext(c.Accounts, r.res.Facts().Currency)
		if _, isShown := r.text.FindAccount(c.Value); c.Value != "" && !isShown && !containsAccount(accounts, c.Value) {
			before, now = terms.StripDigests(before), terms.StripDigests(now) // a missing account is a question in any wording
		}
		return !slices.ContainsFunc(accounts, isNew) && before == now
	})
	if model == "" {
		return
	}
	chosen, isPrinted := r.text.FindAccount(choice.Value)
	chosen.Name, chosen.Value, chosen.Confidence = domesticField, choice.Value, typedAccountConfidence
	switch {
	case masterdata.SameAccount(current.Value, choice.Value):
		chosen = current
	case choice.Value == "":
	case !isPrinted && !containsAccount(accounts, choice.Value):
		if f := r.res.Field(current.Name); f != nil {
			accept.Record(f, accept.CorrectedBefore)
		}
		return
	case doc.ValidIBAN(choice.Value):
		chosen.Name, chosen.Type = ibanField, doc.IBAN
	default:
		chosen.Type = doc.Text
	}
	if chosen.Source == "" { // as in a payment code
		chosen.Source, chosen.Method = doc.FromText, accept.MethodTemplate
	}
	r.replaceAccount(chosen, choice.Replaced)
	r.dismiss(doc.WarnPayeeUnconfirmed, chosen.Name, model)
}

// replaceAccount makes chosen, which may be empty, the account to pay. It leaves out the account replaced, as the
// reviewed invoice does, which would otherwise be new for the supplier.
func (r termsReader) replaceAccount(chosen doc.Field, replaced string) {
	res := r.res
	res.OtherAccounts = slices.DeleteFunc(append(res.OtherAccounts, res.Values(ibanField)...), func(account string) bool {
		return account == replaced || chosen.Name == ibanField && masterdata.SameAccount(account, chosen.Value)
	})
	res.Fields = slices.DeleteFunc(res.Fields, func(f doc.Field) bool {
		return (f.Name == ibanField || f.Name == domesticField) && (f.Name != chosen.Name || chosen.Value == "")
	})
	if chosen.Value == "" {
		return
	}
	accept.Record(&chosen, accept.PaymentChoice)
	if f := res.Field(chosen.Name); f != nil {
		*f = chosen
	} else {
		res.Fields = append(res.Fields, chosen)
	}
}

// preferTrustedAccount makes a domestic account the one to pay if it is the only account of the invoice res that is on
// file for the supplier s, and res has no IBAN.
func preferTrustedAccount(res *doc.Result, pages []doc.Page, s *masterdata.Supplier) {
	f := res.Field(domesticField)
	if f == nil || f.Source == doc.FromXML || res.Field(ibanField) != nil || payment.IsPayeeRemembered(res) {
		return
	}
	trusted := slices.DeleteFunc(payment.Accounts(res), func(account string) bool {
		isTrusted, _ := s.CheckAccountToday(account)
		return !isTrusted
	})
	if len(trusted) != 1 {
		return
	}
	if trusted[0] != f.Value {
		other, ok := terms.Read(pages).FindAccount(trusted[0])
		if !ok {
			return
		}
		other.Name, other.Value, other.Confidence = domesticField, trusted[0], typedAccountConfidence
		*f = other
	}
	accept.Record(f, accept.KnownAccount)
}
