// Package recheck repeats the failed checks that the result for a JSON Schema has inherited from a built-in reader.
//
// Those checks describe the reader's own values. Once a language model or a learned layout has read the document, a
// failure counts only if the schema asks for its terms and the delivered values fail too. Doubts about what to pay remain.
package recheck

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/mapping"
)

// view presents the fields of an imported type under the names of a built-in type.
type view struct {
	fields []doc.Field
	names  map[string]string // see mapping.Properties
}

// field returns the field with the given built-in name, or zero.
func (v view) field(name string) doc.Field { return lookup.FieldOrZero(v.fields, v.names[name]) }

func (v view) amount(name string) (int64, bool) { return amountOf(v.field(name)) }

// amountOf returns the value of f in thousandths, and false if f is not a number.
func amountOf(f doc.Field) (int64, bool) {
	if f.Value != "" && !strings.Contains(f.Value, ".") {
		f.Value += ".000"
	}
	return value.Scaled(f.Value, value.MaxDecimals)
}

type checker struct {
	docType            doc.Type
	res                *doc.Result
	extracted          []doc.Field
	invoice, statement view
	isForInvoices      bool
	answer             *Answer // nil if no model has read the document
}

// Apply removes from res, a result of the imported type t, the inherited failures that do not apply to its values.
// extracted holds the fields before the second reading. Call accept.Decide and DeriveRoute afterwards.
func Apply(t doc.Type, res *doc.Result, extracted []doc.Field) {
	ApplyWithAnswer(t, res, extracted, nil)
}

// ApplyWithAnswer is like Apply after a model that may confirm values has read the whole document. answer may be nil.
func ApplyWithAnswer(t doc.Type, res *doc.Result, extracted []doc.Field, answer *Answer) {
	if len(res.Holds) == 0 && !slices.ContainsFunc(extracted, func(f doc.Field) bool { return len(f.FailedChecks) > 0 }) {
		return
	}
	if hasAmountAsText(res.Fields, extracted) {
		return
	}
	res.Fields = slices.Clone(res.Fields)
	c := checker{docType: t, res: res, extracted: extracted, isForInvoices: mapping.IsForInvoices(t), answer: answer}
	c.invoice, c.statement = c.viewAs(types.Invoice), c.viewAs(types.BankStatement)
	wasHeld := res.HasHold(doc.HoldFinalCheck, doc.HoldLooseAmount)
	c.updateHolds()
	for i := range res.Fields {
		f := &res.Fields[i]
		if !accept.Has(lookup.FieldOrZero(extracted, f.Name), accept.ReadByBuiltIn) {
			continue
		}
		if slices.Contains(f.FailedChecks, accept.Sum) && !c.failsSum(*f) {
			c.withdraw(f, accept.Sum)
		}
		if wasHeld && !res.HasHold(doc.HoldFinalCheck, doc.HoldLooseAmount) {
			c.withdraw(f, accept.FinalCheck.Code)
		}
		if !c.isForInvoices && c.invoice.names[totals.FieldDue] == "" { // such a type has no amount due to doubt
			c.withdraw(f, accept.OtherAmountDue.Code)
		}
	}
}

// hasAmountAsText reports whether an extracted amount is delivered as a text such as "£1,200", with which no check
// can be repeated.
func hasAmountAsText(delivered, extracted []doc.Field) bool {
	return slices.ContainsFunc(extracted, func(own doc.Field) bool {
		f := lookup.FieldOrZero(delivered, own.Name)
		_, wasNumber := amountOf(own)
		_, isNumber := amountOf(f)
		return accept.Has(own, accept.ReadByBuiltIn) && own.Currency != "" && wasNumber && f.Value != "" && !isNumber
	})
}

func (c checker) viewAs(builtIn string) view {
	return view{c.res.Fields, mapping.Properties(c.docType, builtIn)}
}

// maxConfidence limits the confidence in a value whose failed check was withdrawn.
const maxConfidence = 0.6

// withdraw removes a failed check from f. The value stays unverified, because both readers may share a mistake.
func (c checker) withdraw(f *doc.Field, check string) {
	if !slices.Contains(f.FailedChecks, check) || f.Accepted {
		return
	}
	accept.Withdraw(f, check)
	if accept.Decide(c.docType, []doc.Field{*f})[0].Accepted {
		isInferred := accept.Has(*f, accept.Inferred)
		if *f = accept.Unconfirm(*f, maxConfidence); isInferred {
			accept.Record(f, accept.Inferred)
		}
	}
}

// updateHolds removes the holds that no longer apply, and each warning that has lost all of its holds.
func (c checker) updateHolds() {
	wasUnbalanced := c.isUnbalanced()
	c.res.WithdrawWarnings(func(w doc.Warning, h doc.ReviewHold) bool { return !c.applies(w, h) })
	if !wasUnbalanced || c.isUnbalanced() {
		return
	}
	if w, fails := c.checkBalance(); fails {
		c.res.AddWarnings(w)
	} else if w, fails = c.statement.checkRunningBalance(); fails {
		c.res.AddWarnings(w)
	}
}

func (c checker) isUnbalanced() bool {
	return c.res.HasWarning(doc.WarnStatementUnbalanced) || c.res.HasWarning(doc.WarnStatementRunningBalance)
}

// applies reports whether the hold h, which warning w has raised, concerns the delivered values.
func (c checker) applies(w doc.Warning, h doc.ReviewHold) bool {
	switch w.Code {
	case doc.WarnLooseAmount:
		return !c.hasRole(w.Params["amount"], h)
	case doc.WarnTaxRateMismatch:
		return c.failsTaxRate()
	case doc.WarnAmountNotPrinted:
		return c.isDelivered(w.Params["amount"])
	case doc.WarnSellerNotPrinted:
		return c.isDelivered(w.Params["seller"])
	case doc.WarnCompanyUnconfirmed:
		return c.isDelivered(w.Params["name"])
	}
	return c.appliesToTransactions(w.Code)
}

// isDelivered reports whether a field has the text or number v.
func (c checker) isDelivered(v string) bool {
	want, isNumber := amountOf(doc.Field{Value: v})
	return slices.ContainsFunc(c.res.Fields, func(f doc.Field) bool {
		n, ok := amountOf(f)
		return value.Squash(f.Value) == value.Squash(v) || isNumber && ok && value.Abs(n) == value.Abs(want)
	})
}
