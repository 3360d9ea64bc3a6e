package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file uses the equations of a type, such as net + tax = total, to judge a model's amounts.

// sums returns the conclusive outcomes of the equations in which the named field of fs takes part.
func (m *merger) sums(fs []doc.Field, name string) []validate.SumResult {
	return validate.SumsWith(m.document.Type, fs, name)
}

func (m *merger) failsSum(fs []doc.Field, name string) bool {
	return slices.ContainsFunc(m.sums(fs, name), func(sum validate.SumResult) bool { return !sum.Holds() })
}

// thousandths returns the amount v in thousandths, which suit every currency, or 0 if v is empty.
func thousandths(v string) int64 {
	n, _ := value.Scaled(v, value.MaxDecimals)
	return n
}

// withField returns a copy of fs with f in place of the field of the same name.
func withField(fs []doc.Field, f doc.Field) []doc.Field {
	return append(slices.DeleteFunc(slices.Clone(fs), func(o doc.Field) bool { return o.Name == f.Name }), f)
}

// breaksSum reports whether the model's amount for the required field s does not fit the model's other amounts, whereas
// the extracted amount does, or fits the other extracted amounts. Accepted, printed amounts stand in for those that the
// model does not give.
func (m *merger) breaksSum(s doc.FieldSpec, extracted []doc.Field) bool {
	if s.Type != doc.Money {
		return false
	}
	read := slices.DeleteFunc(slices.Clone(extracted), func(f doc.Field) bool { return !f.Accepted || accept.Has(f, accept.Inferred) })
	for _, a := range m.answers {
		read = withField(read, a.Field)
	}
	own := (&doc.Result{Fields: extracted}).Field(s.Name)
	return m.failsSum(read, s.Name) && (own == nil || !m.failsSum(withField(read, *own), s.Name) ||
		slices.ContainsFunc(m.sums(extracted, s.Name), validate.SumResult.Confirms) && !m.failsSum(extracted, s.Name))
}

// breaksMergedSum reports whether the model's amount for s, one of the secondary fields, does not fit the result.
// Unverified amounts that the model does not find are no evidence against it.
func (m *merger) breaksMergedSum(s doc.FieldSpec, secondary []doc.FieldSpec) bool {
	if s.Type != doc.Money {
		return false
	}
	fs := slices.DeleteFunc(slices.Clone(m.out.Fields), func(f doc.Field) bool {
		values, isAnswered := m.response.Values[f.Name]
		return isAnswered && len(values) == 0 && !f.Accepted && m.sawPlaceOf(f) && m.document.Type.RequiresVerified(f.Name)
	})
	for _, o := range secondary {
		if f := m.out.Field(o.Name); o.Name == s.Name || m.answers[o.Name].support != notOnPage && (f == nil || !m.isProtected(*f, false)) {
			fs = withField(fs, m.answers[o.Name].Field)
		}
	}
	return (m.failsSum(fs, s.Name) || m.missesTotal(fs, s.Name)) && !slices.Contains(m.adjustmentsAfterNet(), s.Name)
}

// missesTotal reports whether the named field is a discount or a charge among fs, which lack a net amount, and does not
// lead from the sum of the line items to the total, with or without its tax.
func (m *merger) missesTotal(fs []doc.Field, name string) bool {
	t, sums, read := m.document.Type, validate.SumsOf(m.document.Type), doc.Result{Fields: fs}
	if sums.Base < 0 || sums.Adjusted != sums.Net || name != t.Fields[sums.Taken].Name && name != t.Fields[sums.Added].Name {
		return false
	}
	net, gross := t.Fields[sums.Net].Name, read.Field(t.Fields[sums.Gross].Name)
	if read.Field(net) != nil || gross == nil {
		return false
	}
	failsWithNet := func(amount int64) bool {
		return m.failsSum(withField(fs, doc.Field{Name: net, Type: doc.Money, Value: value.FormatScaled(amount, value.MaxDecimals)}), name)
	}
	total := thousandths(gross.Value)
	tax := read.Field(t.Fields[sums.Tax].Name)
	return failsWithNet(total) && (tax == nil || failsWithNet(total-thousandths(tax.Value)))
}

// adjustmentsAfterNet returns the names of the model's printed discounts and charges if they lead from the result's net
// amount to its total. The net amount is then only the sum of the line items, and the difference is no tax.
func (m *merger) adjustmentsAfterNet() (names []string) {
	t, sums := m.document.Type, validate.SumsOf(m.document.Type)
	if sums.Base < 0 || sums.Adjusted != sums.Net || thousandths(m.answers[t.Fields[sums.Tax].Name].Value) != 0 {
		return nil
	}
	net, gross := m.out.Field(t.Fields[sums.Net].Name), m.out.Field(t.Fields[sums.Gross].Name)
	if net == nil || gross == nil || net.Value == gross.Value {
		return nil
	}
	rest := thousandths(gross.Value) - thousandths(net.Value)
	for field, sign := range map[int]int64{sums.Taken: -1, sums.Added: 1} {
		if a := m.answers[t.Fields[field].Name]; a.support != notOnPage {
			names, rest = append(names, a.Name), rest-sign*thousandths(a.Value)
		}
	}
	if rest != 0 {
		return nil
	}
	return names
}

// disputeSubtotal makes the net amount unverified if it precedes the model's discounts and charges.
func (m *merger) disputeSubtotal() {
	if len(m.adjustmentsAfterNet()) > 0 {
		t, sums := m.document.Type, validate.SumsOf(m.document.Type)
		if net := m.out.Field(t.Fields[sums.Net].Name); !hasExactSource(*net) && !m.isReviewed(net.Name) {
			m.dispute(net, m.out.Field(t.Fields[sums.Gross].Name).Value)
			m.agreed[net.Name] = false
		}
	}
}

// countAmount makes a required amount with which a confirming model contradicts Recto count towards its accuracy.
func (m *merger) countAmount(s doc.FieldSpec, v string) {
	if s.Type == doc.Money && m.confirms && m.document.Type.RequiresVerified(s.Name) {
		m.out.Asked = append(m.out.Asked, doc.LLMValue{Field: s.Name, Model: m.model + doc.ConfirmationsSuffix, Value: v, Score: scoreOther})
	}
}

// recheck runs the checks on the merged fields. A change of a required amount since before voids all sums. Any other
// change voids only the failed ones, so that a difference which the page explains stays explained.
func (m *merger) recheck(before []doc.Field) {
	t, old := m.document.Type, doc.Result{Fields: before}
	for _, s := range t.Fields {
		if s.Type != doc.Money || len(t.Checks) == 0 || slices.Equal(old.Values(s.Name), m.out.Values(s.Name)) {
			continue
		}
		for i, f := range m.out.Fields {
			if t.RequiresVerified(s.Name) && old.Field(s.Name) != nil || slices.Contains(f.FailedChecks, validate.Sum) {
				accept.Withdraw(&m.out.Fields[i], validate.Sum)
			}
		}
	}
	m.out.Fields = validate.Fields(t, m.out.Fields)
}

// minSumTerms is the number of amounts, other than zero, from which an equation confirms them. Two equal amounts may be
// one mistake.
const minSumTerms = 3

// confirmBySums accepts the amounts that only the model read, if they are printed and add up with amounts that the model
// read too.
func (m *merger) confirmBySums() {
	fs := m.out.Fields
	isRead := func(i int) bool {
		a, answered := m.answers[fs[i].Name]
		return answered && a.support == printedSame && a.Value == fs[i].Value && !m.isPoorlyRead(a.Field) &&
			(m.agreed[a.Name] || !m.isInProse(a.Field))
	}
	confirms := func(sum validate.SumResult) bool {
		terms := slices.DeleteFunc(slices.Clone(sum.Fields), func(i int) bool { return thousandths(fs[i].Value) == 0 })
		return sum.Confirms() && len(terms) >= minSumTerms && !slices.ContainsFunc(terms, func(i int) bool { return !isRead(i) })
	}
	for i, f := range fs {
		if m.confirms && f.Type == doc.Money && f.Model == m.model && !m.agreed[f.Name] && len(f.FailedChecks) == 0 && isRead(i) &&
			!m.failsSum(fs, f.Name) && slices.ContainsFunc(m.sums(fs, f.Name), confirms) {
			m.confirmOwnValue(&fs[i])
		}
	}
}

// mergeAbsentAmount handles the extracted amount f, which the model does not find. An optional amount is accepted if it
// follows from the agreed amounts, and removed if nothing confirms it. It returns false if neither applies.
func (m *merger) mergeAbsentAmount(s doc.FieldSpec, f *doc.Field) bool {
	isTotalAgreed := m.confirms && m.agreed[m.totalName()]
	switch {
	case m.document.Type.RequiresPresent(s) || hasExactSource(*f) || len(findings(*f)) > 0: // removing f would hide the finding
		return false
	case isInferredPayment(*f) || m.awaitsPaymentStatus(*f): // an empty field says nothing about payment
		m.agreed[s.Name] = f.Accepted
		return true
	case isTotalAgreed && len(f.FailedChecks) == 0 && m.isImplied(s, *f):
		accept.RecordFigure(f, accept.ImpliedByAgreed, agreedConfidence)
	case isTotalAgreed && f.Accepted && len(f.FailedChecks) == 0 && accept.Has(*f, accept.Inferred):
		// Neither reader finds the amount printed, and the page confirms the inference.
	case f.Accepted && (len(f.FailedChecks) == 0 || !accept.Has(*f, accept.Inferred)) || m.isCustom:
		return false
	case m.isUnexplainedDifference(s, *f):
		return false
	default:
		// Without its amount due, the invoice would look payable in full.
		isLess := slices.Contains(doc.FactFields("gross"), s.Name) && (!m.wasTotal(f.Value) || m.failsSumWithAnswer(s.Name))
		if isLess {
			m.out.AddWarnings(doc.NewWarning(doc.WarnLLMValueOmitted, m.plan.provider.Model, f.Name, f.Value))
		}
		m.remove(*f)
	}
	m.agreed[s.Name] = true
	return true
}

// wasTotal reports whether the rules had read the amount v as the document's total, or v is the total now.
func (m *merger) wasTotal(v string) bool {
	return slices.Contains(slices.Concat(m.document.Result.Values(m.totalName()), m.out.Values(m.totalName())), v)
}

// failsSumWithAnswer reports whether the named field takes part in a failed sum with an amount that only the model read.
func (m *merger) failsSumWithAnswer(name string) bool {
	fs := m.out.Fields
	return slices.ContainsFunc(m.sums(fs, name), func(sum validate.SumResult) bool {
		return !sum.Holds() && slices.ContainsFunc(sum.Fields, func(i int) bool { return isFromModel(fs[i]) && fs[i].Name != m.totalName() })
	})
}

// isImplied reports whether the amount f of field s follows from amounts that both readers read. An amount that was only
// implied implies no other. The difference between a net amount and the total is a tax only if the page names it so.
func (m *merger) isImplied(s doc.FieldSpec, f doc.Field) bool {
	if m.followsFromTotal(s, f.Value) {
		return true
	}
	if slices.Contains(doc.FactFields("tax"), s.Name) && !f.Accepted && accept.Has(f, accept.WeakContext) {
		return false
	}
	return m.completesSum(s.Name) && !m.failsSum(m.out.Fields, s.Name) && !m.leavesDifference(s.Name)
}

// completesSum reports whether the named field takes part in a sum that holds, and whose other terms both readers read.
func (m *merger) completesSum(name string) bool {
	fs := m.out.Fields
	return slices.ContainsFunc(m.sums(fs, name), func(sum validate.SumResult) bool {
		return sum.Holds() && !slices.ContainsFunc(sum.Fields, func(i int) bool {
			_, isAnswered := m.answers[fs[i].Name]
			return fs[i].Name != name && (!isAnswered || !m.agreed[fs[i].Name])
		})
	})
}

// leavesDifference reports whether the named field is a net amount that differs from the total by other than a tax that
// the model read or the page confirms.
func (m *merger) leavesDifference(name string) bool {
	t, sums := m.document.Type, validate.SumsOf(m.document.Type)
	if sums.Net < 0 || name != t.Fields[sums.Net].Name {
		return false
	}
	tax := m.out.Field(t.Fields[sums.Tax].Name)
	return tax == nil || !tax.Accepted && !m.agreed[tax.Name]
}

// isUnexplainedDifference reports whether f is a tax that the model does not find, although f leads from the net amount
// to the total that both readers read. Without f, the document would finish with a net amount that lacks a charge.
func (m *merger) isUnexplainedDifference(s doc.FieldSpec, f doc.Field) bool {
	return slices.Contains(doc.FactFields("tax"), s.Name) && thousandths(f.Value) != 0 && m.completesSum(s.Name) &&
		len(m.adjustmentsAfterNet()) == 0
}

// followsFromTotal reports whether the amount v of field s says nothing beyond the model's total: it is a tax of zero,
// an amount due that equals the total, or a net amount that equals the total.
func (m *merger) followsFromTotal(s doc.FieldSpec, v string) bool {
	if s.Type != doc.Money {
		return false
	}
	if slices.Contains(doc.FactFields("tax"), s.Name) {
		return thousandths(v) == 0
	}
	isNetOrDue := slices.Contains(doc.FactFields("net"), s.Name) || slices.Contains(doc.FactFields("gross"), s.Name)
	return isNetOrDue && s.Name != m.totalName() && m.answers[m.totalName()].Value == v
}

// totalName returns the name of the field that holds the document's total, or "".
func (m *merger) totalName() string {
	if i := slices.IndexFunc(m.document.Type.Fields, func(s doc.FieldSpec) bool { return s.Role() == doc.RoleTotal }); i >= 0 {
		return m.document.Type.Fields[i].Name
	}
	return ""
}
