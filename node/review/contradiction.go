package review

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/review/decision"
)

// warnAboutContradictions adds a warning to after for each value that a reviewer has changed since before, and that
// the page or the settings contradict. The reviewer's value is used all the same, but an invoice's amount, currency or
// account then needs an acknowledgement. The warnings about values that the reviewer left unchanged stay.
func (s *Service) warnAboutContradictions(ctx context.Context, t doc.Type, words doc.Reading, before doc.Record, after *doc.Result) error {
	isChanged := func(name string) bool { return !slices.Equal(before.Result.Values(name), after.Values(name)) }
	isGuarded := func(name string) bool { return t.Name == doc.TypeBooked && decision.IsPaymentField(name) }
	specs := slices.Clone(t.Fields)
	for _, f := range after.Fields { // such as a domestic account, which the type does not list
		if isGuarded(f.Name) && !slices.ContainsFunc(specs, func(spec doc.FieldSpec) bool { return spec.Name == f.Name }) {
			specs = append(specs, doc.FieldSpec{Name: f.Name, Type: f.Type})
		}
	}
	extracted := before.Result
	if before.Review != nil && slices.ContainsFunc(specs, func(f doc.FieldSpec) bool { return isGuarded(f.Name) && isChanged(f.Name) }) {
		var err error
		if extracted, err = s.findExtracted(ctx, before); err != nil {
			return err
		}
	}
	check := entryCheck{extracted: extracted, entered: after, Baseline: fields.Baseline{Type: t, Fields: extracted.Fields, Pages: words.Pages}}
	check.isAccountAsked = before.HasReason(doc.ReasonNewAccount) || before.HasReason(doc.ReasonExpiredAccount) || before.HasReason(doc.ReasonRejectedAccount)
	if s.Companies != nil {
		check.MasterData = masterdata.New(s.Companies(), nil)
	}
	warnings := slices.DeleteFunc(slices.Clone(after.WarningDetails), func(w doc.Warning) bool {
		return decision.IsContradiction(w.Code) && isChanged(w.Params["field"])
	})
	hasNewRole := slices.ContainsFunc(after.LooseAmounts, func(a doc.LooseAmount) bool {
		return a.AssumedRole != "" && a.Role != "" && a.Role != doc.TotalNote && !slices.Contains(before.Result.LooseAmounts, a)
	})
	for _, spec := range specs {
		f := lookup.FieldOrZero(after.Fields, spec.Name)
		followsRole := hasNewRole && totals.IsAmountField(spec.Name) // the reviewer was asked for the role
		if !isChanged(spec.Name) || followsRole || derive.IsDerived(f) {
			continue
		}
		c, shown := check.Check(spec.Name, after.Fields)
		if isGuarded(spec.Name) {
			c, shown = check.checkPaymentField(spec, c, shown)
		}
		switch {
		case c == fields.OwnCompany:
			warnings = append(warnings, doc.NewWarning(doc.WarnCorrectionOwnCompany, spec.Name, shown))
		case c != fields.Uncontradicted && lookup.FieldOrZero(extracted.Fields, spec.Name).Source != doc.FromPerson:
			warnings = append(warnings, doc.NewWarning(doc.WarnCorrectionContradicted, spec.Name, shown))
		}
	}
	after.SetWarnings(warnings)
	return nil
}

// findExtracted returns the result of r before its review, so that a second entry is not compared with the first.
func (s *Service) findExtracted(ctx context.Context, r doc.Record) (*doc.Result, error) {
	revisions, err := s.Records.Revisions(ctx, r.ID)
	if err != nil {
		return nil, fmt.Errorf("compare the entry with the extracted values: %w", err)
	}
	extracted := r.Result
	for _, old := range slices.Backward(revisions) {
		if old.Result == nil || old.Result.Type != r.Result.Type {
			continue
		}
		if extracted = old.Result; old.Review == nil {
			break
		}
	}
	return extracted, nil
}

// keepContradictions adds the warnings about entries in before to next, which was extracted again, so that reprocessing
// does not acknowledge them.
func keepContradictions(before *doc.Result, next *doc.Record) {
	if before == nil || next.Result == nil || before.Type != next.Result.Type {
		return
	}
	for _, w := range before.WarningDetails {
		name := w.Params["field"]
		isKept := decision.IsContradiction(w.Code) && slices.Equal(before.Values(name), next.Result.Values(name))
		if isKept && !slices.ContainsFunc(next.Result.WarningDetails, w.Equal) {
			next.Result = new(*next.Result)
			next.Result.SetWarnings(append(slices.Clone(next.Result.WarningDetails), w))
		}
	}
}

// entryCheck compares the entered values of an invoice with its pages.
type entryCheck struct {
	fields.Baseline
	extracted, entered *doc.Result
	// isAccountAsked means that the reviewer is asked about the printed account. Another unknown account raises that
	// question again.
	isAccountAsked bool
}

// checkPaymentField refines c and shown, the outcome of Baseline.Check for an amount, the currency or an account. A value
// that the page prints and assigns to nothing else corrects a misreading, and is no contradiction.
func (e entryCheck) checkPaymentField(spec doc.FieldSpec, c fields.Contradiction, shown string) (fields.Contradiction, string) {
	f, old := lookup.FieldOrZero(e.entered.Fields, spec.Name), lookup.FieldOrZero(e.extracted.Fields, spec.Name)
	isContradicted := false
	switch {
	case spec.Type == doc.Currency:
		isContradicted, shown = e.contradictsCurrency(f, old), old.Value
	case spec.Type != doc.Money:
		if company := e.findOwner(f.Value); company != "" {
			return fields.OwnCompany, company
		}
		old = payment.AccountField(e.extracted)
		isContradicted, shown = !e.isAccountAsked && e.contradictsAccount(f, old), old.Value
	case e.followsFromDeductions(f, old):
	case c != fields.Uncontradicted:
		isContradicted = !isPrinted(f) || e.isOtherAmount(f)
	default:
		total := lookup.FieldOrZero(e.extracted.Fields, totals.FieldGross)
		isContradicted, shown = exceedsTotal(f, total, old), total.Value
	}
	if isContradicted {
		return fields.Disputed, shown
	}
	return fields.Uncontradicted, ""
}

// isPrinted reports whether a page has exactly the entered amount or account of f. The search for a value's place also
// accepts a near match, which a typing error is too.
func isPrinted(f doc.Field) bool {
	if f.Box == nil || slices.Contains(f.Checks, checkUnfound) {
		return false
	}
	if f.Type != doc.Money {
		return strings.Contains(value.Compact(f.Raw), value.Compact(f.Value))
	}
	isEntered := func(hints value.Hints) bool {
		printed, ok := value.Parse(doc.Money, f.Raw, hints)
		return ok && unsignedHundredths(printed.Value) == unsignedHundredths(f.Value)
	}
	return isEntered(value.Hints{Decimal: '.'}) || isEntered(value.Hints{Decimal: ','})
}

func unsignedHundredths(amount string) int64 {
	return value.Hundredths(strings.TrimPrefix(amount, "-"))
}

// isCopied reports whether f was copied from a text layer or from XML, so that its characters cannot be misread.
func isCopied(f doc.Field) bool {
	return f.Source == doc.FromXML || f.Source == doc.FromText && f.Box != nil
}

// isOtherAmount reports whether the page confirms the value of f as another amount, or shows it in a table's row.
func (e entryCheck) isOtherAmount(f doc.Field) bool {
	hasValue := func(other doc.Field) bool {
		return other.Type == doc.Money && value.Hundredths(other.Value) == value.Hundredths(f.Value)
	}
	return slices.ContainsFunc(e.extracted.Fields, func(other doc.Field) bool {
		return other.Name != f.Name && hasValue(other) && accept.IsConfirmedByPage(other) || slices.ContainsFunc(slices.Concat(other.Rows...), hasValue)
	})
}

// followsFromDeductions reports whether f is an amount due that the entered deductions explain, on an invoice whose
// extracted amount due, old, only repeats the total. The page then contradicts no deduction.
func (e entryCheck) followsFromDeductions(f, old doc.Field) bool {
	total := e.extracted.Facts().Gross
	if f.Name != totals.FieldDue || old.Value != total || e.entered.Facts().Gross != total {
		return false
	}
	b := booking.Of(booking.NewInvoice(e.entered))
	return b.Problem == "" && b.Unexplained == 0 && b.Due() < b.Total
}

// exceedsTotal reports whether f is the total or an amount after it that is on no page, and exceeds both the printed total
// and its own extracted value old by more than rounding explains.
func exceedsTotal(f, total, old doc.Field) bool {
	const maxRounding = 100 // hundredths
	names := []string{
		totals.FieldGross, totals.FieldWithholding, totals.FieldRetention, totals.FieldCredit, totals.FieldPaid,
		totals.FieldOf(doc.TotalArrears), totals.FieldDue,
	}
	if !slices.Contains(names, f.Name) || isPrinted(f) || !isCopied(total) {
		return false
	}
	return unsignedHundredths(f.Value) > max(unsignedHundredths(total.Value), unsignedHundredths(old.Value))+maxRounding
}

// contradictsCurrency reports whether the document states the currency of old, and has nothing that could mean that of f.
func (e entryCheck) contradictsCurrency(f, old doc.Field) bool {
	if f.Value == "" || old.Value == "" || f.Value == old.Value {
		return false
	}
	return old.Source == doc.FromXML || e.mayMean(old.Value) && !e.mayMean(f.Value)
}

// mayMean reports whether a code or a sign on the pages can stand for the currency.
func (e entryCheck) mayMean(currency string) bool {
	for _, p := range e.Pages {
		for _, w := range p.Words {
			for _, c := range value.FindCurrencies(w.Text, value.Hints{}) {
				if c.Value == currency || slices.Contains(value.CurrenciesForSign(w.Text[c.Start:c.End]), currency) {
					return true
				}
			}
		}
	}
	return false
}

// contradictsAccount reports whether the account f is not in the document, which states the account old beyond doubt.
func (e entryCheck) contradictsAccount(f, old doc.Field) bool {
	isEntered := func(account string) bool { return masterdata.SameAccount(account, f.Value) }
	if f.Value == "" || old.Value == "" || isPrinted(f) || slices.ContainsFunc(payment.Accounts(e.extracted), isEntered) {
		return false
	}
	return isCopied(old) && old.Type != doc.IBAN || value.IsValidIBAN(old.Value) // check digits rule out a misreading
}

// findOwner returns the name of the organisation's company that has the account, or "".
func (e entryCheck) findOwner(account string) string {
	for _, c := range e.MasterData.Companies() {
		if account != "" && slices.ContainsFunc(c.Accounts, func(own string) bool { return masterdata.SameAccount(own, account) }) {
			return c.Name
		}
	}
	return ""
}
