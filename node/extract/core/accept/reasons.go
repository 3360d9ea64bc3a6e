package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// The names in doc.Field.Checks and FailedChecks that the policy or a reason refers to. Record other checks by their
// names; see Check.
const (
	FoundOnPage    = "found-on-page" // the value is printed as it is
	Derived        = "derived"       // the value is only inferred from what is printed
	Proven         = "proven"        // independent evidence confirms the value
	Sum            = "sum"
	Product        = "product"
	CheckDigit     = "check-digit"
	AccountChanged = "account-changed"
)

// arithmeticChecks divide the odds that a value is correct by failedOdds when they fail. Halving the confidence would
// be far too harsh: of 23 receipt totals whose sum check failed, all were correct.
var arithmeticChecks = []string{"iban", "vat", "pattern", Sum, Product}

// IsArithmetic reports whether the named check only tests how a value was read, unlike a finding about the document.
func IsArithmetic(check string) bool { return slices.Contains(arithmeticChecks, check) }

const failedOdds = 4

// unverifiedOdds is the factor by which the odds of an unverified value are lower than a built-in model estimates.
// The models are calibrated on all values together, but a value that no cross-check confirms is wrong more often.
// The factor was fitted on real invoices that the models were not trained on; see docs/benchmarks.md.
const unverifiedOdds = 0.37

// maxRefutedConfidence is the most that remains of the confidence in a value that confirmed documents contradict.
const maxRefutedConfidence = 0.2

// Reason is a kind of evidence.
type Reason struct {
	Code   string
	By     doc.EvidenceSource
	Effect doc.Effect
	Text   string

	check      string   // the public check that the value passes, or fails if Effect is to contradict
	voids      []string // passed checks and reasons that no longer count
	clears     string   // a failed check that no longer counts
	confidence func(a *assessment, figure float64)

	clearsVoided bool // the failed checks that voids names no longer count either
}

// Cross-checks. Each gives the value the check Proven.
var (
	TotalConfirmed      = proof("total-confirmed", doc.ByCheck, "Other amounts on the page confirm the total.")
	AmountConfirmed     = proof("amount-confirmed", doc.ByCheck, "The amount is consistent with the other amounts.")
	CurrencyConfirmed   = proof("currency-confirmed", doc.ByCheck, "The page or the usual currency confirms the currency.")
	PayeeAccount        = proof("payee-account", doc.ByCheck, "The account is on file for the supplier, or is the only one to pay to.")
	DateConfirmed       = proof("date-confirmed", doc.ByCheck, "The date is unambiguous, and no other date competes with it.")
	NumberConfirmed     = proof("number-confirmed", doc.ByCheck, "A label or a second occurrence confirms the number.")
	PlainLabel          = proof("plain-label", doc.ByCheck, "The value stands directly at its own label, and no other value does.")
	SellerConfirmed     = proof("seller-confirmed", doc.ByCheck, "Other details on the page confirm the supplier's name.")
	BalanceConfirmed    = proof("balance-confirmed", doc.ByCheck, "The transactions add up from the opening to the closing balance.")
	QuantitiesConfirmed = proof("quantities-confirmed", doc.ByCheck, "Every row has a legible quantity below a known heading, and no other column competes.")
	KnownSupplier       = proof("known-supplier", doc.BySupplierList, "An identifier on the page belongs to this supplier.")
	KnownAccount        = proof("known-account", doc.BySupplierList, "The account is on file for the supplier.")
	KnownHeading        = proof("known-heading", doc.ByTemplate, "A reviewer confirmed this kind of document for the same heading and supplier.")
	KnownName           = proof("known-name", doc.ByTemplate, "A reviewer confirmed this name for the same supplier.")
	ReviewedAccount     = proof("reviewed-account", doc.ByTemplate, "A reviewer confirmed this account for the same supplier.")
	UsualAmountDue      = proof("usual-amount-due", doc.ByTemplate, "The amount due follows from the total as on the supplier's confirmed documents.")
	TemplateVouches     = proof("template-vouches", doc.ByTemplate, "The document matches the supplier's confirmed documents.")

	CalculationConfirmed = proof("calculation-confirmed", doc.ByCheck,
		"The amounts add up, nothing contradicts them, and the line items, the printed tax or a payment code confirm them.")
)

// Doubts about how a value was read. Each replaces the checks FoundOnPage and Proven by Derived.
var (
	Inferred       = doubt("inferred", "The value is inferred from the page, and not printed as such.")
	Ambiguous      = doubt("ambiguous", "The printed text could also mean another value.")
	WeakContext    = doubt("weak-context", "The value is printed, but may belong to another field.")
	OnlyPayee      = doubt("only-payee", "Only a payment code supports the value, and its payee need not be the supplier.")
	UnreliablePage = doubt("unreliable-page",
		"The page is in an unsupported script, holds several receipts or lacks formula results.")

	UncertainWord = doubt("uncertain-word",
		"Tesseract read a word of the value with a low confidence, or disagrees with the built-in recogniser about its digits.")
	LookalikeLetters = doubt("lookalike-letters",
		"The page has Greek or Cyrillic text, and the letters of the value could belong to more than one alphabet.")
)

// Other evidence from the page and from exact sources.
var (
	Heading = define(Reason{Code: "heading", By: doc.ByRules, Effect: doc.EffectSupports,
		Text: "The heading names this kind of document."})
	UnknownHeading = define(Reason{Code: "unknown-heading", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "unknown-heading",
		Text: "No heading shows clearly whether this is an invoice or a credit note."})
	ImplausibleDate = define(Reason{Code: "implausible-date", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "implausible-date",
		voids: []string{Proven}, Text: "The date is more than a year in the future, or its year may belong to another calendar."})
	TaxSign = define(Reason{Code: "tax-sign", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "tax-sign",
		voids: []string{Proven}, Text: "The tax would reduce the net amount. The difference may be a discount or another deduction."})
	FinalCheck = define(Reason{Code: "final-check", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "final-check",
		Text: "The value failed the final check of the invoice against its page."})
	PaymentStated = define(Reason{Code: "payment-stated", By: doc.ByCheck, Effect: doc.EffectSupports,
		Text: "The page states the payment in more than a single word."})
	UsualCurrency = define(Reason{Code: "usual-currency", By: doc.ByCheck, Effect: doc.EffectSupports,
		Text: "This is the usual currency of the supplier or of your organisation."})
	SumExplained = define(Reason{Code: "sum-explained", By: doc.ByCheck, Effect: doc.EffectSupports, check: Sum, clears: Sum,
		Text: "The page explains the difference in the sum, for example by rounding."})
	OnlyItem = define(Reason{Code: "only-item", By: doc.ByRules, Effect: doc.EffectDoubts,
		Text: "The row was taken for the only line item because its amount is the total, so its sum confirms nothing."})
	Incomplete = define(Reason{Code: "incomplete", By: doc.ByCheck, Effect: doc.EffectDoubts, confidence: atMostFigure,
		Text: "The source allows another reading, or calls for a review."})
	PaymentHinted = define(Reason{Code: "payment-hinted", By: doc.ByCheck, Effect: doc.EffectDoubts,
		Text: "The page suggests that the invoice has been paid, in full or in part."})
	UnrelatedCode = define(Reason{Code: "unrelated-code", By: doc.ByCheck, Effect: doc.EffectDoubts, confidence: atMostFigure,
		Text: "The page does not confirm this part of the payment code."})
	PageOutweighs = define(Reason{Code: "page-outweighs", By: doc.ByExactSource, Effect: doc.EffectSuggests,
		Text: "A payment code states the amount to pay, but the page confirms the total."})
	CompletedByPage = define(Reason{Code: "completed-by-page", By: doc.ByRules, Effect: doc.EffectAmends,
		Text: "The printed text completes the value in the machine-readable zone."})
	ReadByBuiltIn = define(Reason{Code: "read-by-built-in", By: doc.ByRules, Effect: doc.EffectAmends,
		Text: "The reader of a built-in type read the value for this property."})
	Reformatted = define(Reason{Code: "reformatted", By: doc.ByRules, Effect: doc.EffectAmends,
		Text: "The value was converted to the format that the property's description asks for."})
	BuiltInAccepted = define(Reason{Code: "built-in-accepted", By: doc.ByCheck, Effect: doc.EffectSupports,
		Text: "The document is of a built-in type, whose rules accept the value."})
)

// Evidence from the supplier's confirmed documents and from the supplier list.
var (
	TemplateAgrees = define(Reason{Code: "template-agrees", By: doc.ByTemplate, Effect: doc.EffectAmends, check: "template",
		confidence: atLeastFigure, Text: "The template reads the same value."})
	TemplateYields = define(Reason{Code: "template-yields", By: doc.ByTemplate, Effect: doc.EffectSuggests,
		Text: "The template reads another value, but is less reliable here."})
	TemplateDisagrees = refutation("template-disagrees", "The page confirms another value than the template reads.")
	NewHeading        = refutation("new-heading", "Unlike the supplier's other documents, this one has a further heading.")
	KindDiffers       = refutation("kind-differs", "A reviewer chose another kind of document for the same heading and supplier.")
	CorrectedBefore   = refutation("corrected-before", "A reviewer has already corrected this value for the supplier.")
	NewPaymentPhrase  = refutation("new-payment-phrase", "Unlike the supplier's other documents, this one mentions a payment or credit.")
	UnusualAmountDue  = refutation("unusual-amount-due", "The amount due relates to the total differently than it did before.")

	NewAccount = define(Reason{Code: "new-account", By: doc.BySupplierList, Effect: doc.EffectContradicts, check: AccountChanged,
		voids: []string{Proven}, Text: "The account is not on file for the supplier, or is your own."})
	AccountConfirmed = define(Reason{Code: "account-confirmed", By: doc.BySupplierList, Effect: doc.EffectSupports,
		clears: AccountChanged, voids: []string{"new-account"}, Text: "The account is no longer in question."})
)

// Evidence from the confirmed documents in the same layout, for types without a model of their own.
var (
	LayoutConfirmed = define(Reason{Code: "layout-confirmed", By: doc.ByTemplate, Effect: doc.EffectSupports,
		Text: "At least two confirmed documents in this layout have the value in the same place and in the same format."})
	LayoutDiffers = define(Reason{Code: "layout-differs", By: doc.ByTemplate, Effect: doc.EffectDoubts,
		Text: "The document differs from the confirmed documents in this layout, in a way that may affect the value."})
	// LayoutPages occurs only in stored results. Such a change raises a hold.
	LayoutPages = define(Reason{Code: "layout-pages", By: doc.ByTemplate, Effect: doc.EffectDoubts,
		Text: "The document has more pages than all confirmed documents in this layout, or fewer."})
	LayoutUnconfirmed = define(Reason{Code: "layout-unconfirmed", By: doc.ByTemplate, Effect: doc.EffectDoubts,
		Text: "Fewer than two confirmed documents in this layout agree on the place and the format of the value, or it is not clearly legible."})
	ReviewDeferred = define(Reason{Code: "review-deferred", By: doc.ByTemplate, Effect: doc.EffectDoubts,
		Text: "The text of the document differs from the confirmed documents in this layout."})
	// NewMark occurs only in stored results. Such a change raises a hold.
	NewMark = refutation("new-mark", "Unlike the confirmed documents in this layout, this one has a further heading or a stamp.")
)

// Evidence against the issuer, and against what reviews have taught.
var (
	OtherIssuer        = refutation("other-issuer", "The layout is a known supplier's, but another name or VAT ID stands in the supplier's place.")
	ReviewContradicted = refutation("review-contradicted", "The page or your settings contradict what an earlier review taught for this supplier.")
	ReviewUndone       = refutation("review-undone", "The value was learned from a review that has since been undone.")

	MayBeBuyer = define(Reason{Code: "may-be-buyer", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "may-be-buyer",
		voids: []string{Proven}, Text: "The page suggests that this company is the buyer. Check that this is not one of your own invoices."})
	OwnCompany = define(Reason{Code: "own-company", By: doc.BySupplierList, Effect: doc.EffectContradicts, check: "own-company",
		voids: []string{Proven}, Text: "The supplier is one of your own companies, so this is not an invoice to pay."})
)

// Amounts beside the total that nothing explains.
var (
	// NewAmount and UnexplainedAmount occur only in stored results.
	NewAmount = refutation("new-amount",
		"An amount near the total was zero or absent on the supplier's confirmed documents, and no sum explains it.")
	UnexplainedAmount = define(Reason{Code: "unexplained-amount", By: doc.ByCheck, Effect: doc.EffectContradicts,
		check: "unexplained-amount", voids: []string{Proven},
		Text: "The amount to pay includes an amount that may not belong to this invoice, such as an unpaid earlier bill."})
	OtherAmountDue = define(Reason{Code: "other-amount-due", By: doc.ByCheck, Effect: doc.EffectContradicts,
		check: "other-amount-due", voids: []string{Proven},
		Text: "The page suggests a different amount to pay, for example after a deduction or without an earlier balance."})
)

// Evidence from language models.
var (
	ModelAgrees = define(Reason{Code: "model-agreement", By: doc.ByModel, Effect: doc.EffectSupports, check: doc.CheckModelAgrees,
		Text: "A language model read the same value."})
	ModelYields = define(Reason{Code: "model-yields", By: doc.ByModel, Effect: doc.EffectSuggests,
		Text: "A language model read another value, but may only make suggestions."})
	ModelDisputes = define(Reason{Code: "model-disputes", By: doc.ByModel, Effect: doc.EffectDoubts,
		voids: []string{"model-confirms", "model-confirmed", "usual-value"}, Text: "A language model read a different value on the page."})
	ValidatedModelAgrees = define(Reason{Code: "model-confirms", By: doc.ByModel, Effect: doc.EffectSupports, confidence: raisedByModel,
		Text: "A language model that meets the accuracy target confirms the value."})
	ValidatedModelRead = define(Reason{Code: "model-confirmed", By: doc.ByModel, Effect: doc.EffectSupports, confidence: atLeastFigure,
		Text: "Only a language model read the value. A sum confirms it, or the page supports it as the supplier or the number."})
	ModelAmends = define(Reason{Code: "model-amends", By: doc.ByModel, Effect: doc.EffectAmends,
		Text: "The type was imported from a schema, so the value is exactly the language model's answer."})
	Recalculated = define(Reason{Code: "recalculated", By: doc.ByRules, Effect: doc.EffectAmends,
		Text: "The value was calculated again because one of its inputs changed."})
	CellConfirmed = define(Reason{Code: "cell-confirmed", By: doc.ByCheck, Effect: doc.EffectSupports, confidence: atLeastFigure,
		Text: "The cell is printed in its row and column."})
	AllCellsConfirmed = define(Reason{Code: "all-cells-confirmed", By: doc.ByCheck, Effect: doc.EffectSupports,
		Text: "All cells are confirmed, and no row is missing."})
	ModelTableUntrusted = define(Reason{Code: "model-table-untrusted", By: doc.ByCheck, Effect: doc.EffectDoubts,
		Text: "The language model may not confirm values, left pages unread, or its table includes a total or an amount from a sentence."})
)

// Evidence from a language model that read the document as an independent second reader.
var (
	ReadersAgree = define(Reason{Code: "readers-agree", By: doc.ByModel, Effect: doc.EffectSupports, check: doc.CheckModelAgrees,
		confidence: raisedByModel, Text: "A language model that read the document independently found the same value."})
	KindAgreed = define(Reason{Code: "kind-agreed", By: doc.ByModel, Effect: doc.EffectSupports, check: doc.CheckModelAgrees,
		clears: "unknown-heading", voids: []string{"unknown-heading"}, confidence: raisedByModel,
		Text: "A language model that read the document independently names the same kind of document."})
	ImpliedByAgreed = define(Reason{Code: "implied-by-agreed", By: doc.ByModel, Effect: doc.EffectSupports, confidence: raisedByModel,
		Text: "The amount follows from amounts on which both readers agree."})
	ReadersDiffer = define(Reason{Code: "readers-differ", By: doc.ByModel, Effect: doc.EffectDoubts,
		Text: "A language model read this value, but Recto had read another."})
	ModelFindsNone = define(Reason{Code: "model-finds-none", By: doc.ByModel, Effect: doc.EffectDoubts,
		voids: []string{"usual-value"}, Text: "A language model found that the document does not print this value."})
)

// Evidence from reviewers. A reviewer's decision also covers an account that was in question until then.
var (
	Reviewed = define(Reason{Code: "reviewed", By: doc.ByReviewer, Effect: doc.EffectSupports, voids: []string{"new-account"},
		confidence: certain, Text: "A reviewer entered or confirmed the value."})
	TableReviewed = define(Reason{Code: "table-reviewed", By: doc.ByReviewer, Effect: doc.EffectSupports,
		Text: "A reviewer checked the table."})
	Approved = define(Reason{Code: "document-approved", By: doc.ByReviewer, Effect: doc.EffectSupports, voids: []string{"new-account"},
		Text: "The document was approved with this value."})
	// Shown is recorded only in outputs, by VerifyShown.
	Shown = define(Reason{Code: "shown", By: doc.ByReviewer, Effect: doc.EffectSupports,
		Text: "The value was shown to the approver."})
	Kept = define(Reason{Code: "kept", By: doc.ByReviewer, Effect: doc.EffectSupports,
		Text: "A reviewer corrected other values and left this accepted value unchanged."})
)

// Evidence from the statistics of reviews.
var (
	Scored = define(Reason{Code: "field-model", By: doc.ByCalibration, Effect: doc.EffectEstimates, confidence: estimated,
		Text: "The extractor estimates the confidence."})
	Threshold = define(Reason{Code: "threshold", By: doc.ByCalibration, Effect: doc.EffectEstimates, confidence: setThreshold,
		Text: "The accuracy target requires this confidence."})
	Recalibrated = define(Reason{Code: "recalibrated", By: doc.ByCalibration, Effect: doc.EffectEstimates, confidence: replaced,
		Text: "Your reviews adjust the confidence."})
	Unverified = define(Reason{Code: "unverified", By: doc.ByCalibration, Effect: doc.EffectEstimates, confidence: discounted,
		Text: "Unconfirmed values are wrong more often, which lowers the confidence."})
	UsualValue = define(Reason{Code: "usual-value", By: doc.ByCalibration, Effect: doc.EffectSupports, check: "usual",
		Text: "Nearly all of your documents have this value."})
)

// The outcome of a decision whose evidence was not stored; see stored.go.
var (
	storedAccepted = define(Reason{Code: "stored-accepted", By: doc.ByStoredResult, Effect: doc.EffectSupports,
		Text: "The value was accepted when it was stored."})
	storedUnverified = define(Reason{Code: "stored-unverified", By: doc.ByStoredResult, Effect: doc.EffectDoubts,
		Text: "The value was unverified when it was stored."})
)

var (
	reasons       []*Reason
	reasonsByCode = map[string]*Reason{}
)

func define(r Reason) *Reason {
	reasons, reasonsByCode[r.Code] = append(reasons, &r), &r
	return &r
}

func proof(code string, by doc.EvidenceSource, text string) *Reason {
	return define(Reason{Code: code, By: by, Effect: doc.EffectSupports, Text: text, check: Proven, confidence: atLeastFigure})
}

func doubt(code, text string) *Reason {
	return define(Reason{Code: code, By: doc.ByCheck, Effect: doc.EffectDoubts, Text: text, check: Derived, voids: []string{FoundOnPage, Proven}})
}

// refutation defines a failed check, named by its code, that also voids the cross-checks and limits the confidence.
func refutation(code, text string) *Reason {
	return define(Reason{Code: code, By: doc.ByTemplate, Effect: doc.EffectContradicts, Text: text, check: code, voids: []string{Proven},
		confidence: func(a *assessment, _ float64) { atMostFigure(a, maxRefutedConfidence) }})
}

// Reasons returns all reasons.
func Reasons() []*Reason { return slices.Clone(reasons) }

// reasonOf returns the reason of e, or nil if e is a proposal or the outcome of a named check.
func reasonOf(e doc.Evidence) *Reason {
	if r := reasonsByCode[e.Reason]; r != nil && r.By == e.By && r.Effect == e.Effect {
		return r
	}
	return nil
}
