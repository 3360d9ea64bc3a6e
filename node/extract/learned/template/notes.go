package template

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// noteKey returns the digest under which the answer about a supplier's loose amount is stored.
func (p *Page) noteKey(supplier string, a doc.LooseAmount) uint64 {
	return keyOf("loose amount", SupplierKey(supplier), fixedWords(a.Text), a.Amount, strconv.FormatBool(a.InTotal), p.wordsAround(a))
}

// wordsAround returns the fixed words of the sentences next to a, which may tell the buyer what to do with a. It omits
// rows with another amount, which is checked separately.
func (p *Page) wordsAround(a doc.LooseAmount) string {
	const reach = 3 // in heights of a
	var words strings.Builder
	for _, row := range p.rows {
		gap := max(row.Box[1]-a.Box[3], a.Box[1]-row.Box[3])
		isOwnRow := gap < -a.Box.H()/2
		if p.pageNumber(row.Page) != a.Page || gap > reach*a.Box.H() || !isOwnRow && hasCents(row) {
			continue
		}
		for _, cell := range row.Cells {
			text := row.TextOf(cell)
			isLong := !a.InTotal && cell.To-cell.From >= minSentenceWords && !value.HasDigit(text) // descriptions of items vary
			if isLong || strings.TrimRight(text, ".!") != text {
				words.WriteString(fixedWords(text))
			}
		}
	}
	return words.String()
}

// hasCents reports whether row has an amount with decimals.
func hasCents(row *layout.Row) bool {
	return slices.ContainsFunc(strings.Fields(row.Text), func(word string) bool {
		return value.CentsForm.MatchString(strings.TrimRight(word, ".,")) && len(value.FindDates(word, value.Hints{})) == 0
	})
}

// learnNotes returns Sample.Notes for s. A review that changed the amount to pay makes no amount a note, because any of
// the loose amounts may have been the reason.
func (p *Page) learnNotes(t doc.Type, s *Sample, c Confirmation) map[uint64]bool {
	if len(c.LooseAmounts) == 0 {
		return nil
	}
	names := amountFieldsOf(t)
	isChanged := s.isCorrected(names.total) || s.isCorrected(names.due) || slices.ContainsFunc(c.Fields, func(f doc.Field) bool {
		isTerm := f.Name == totals.FieldPaid || f.Name == names.balance || totals.IsDeductionField(t, f.Name)
		return f.Source == doc.FromPerson && (isTerm || f.Name == names.due && f.Value != s.Value(names.total))
	})
	notes := map[uint64]bool{}
	for _, a := range c.LooseAmounts {
		if a.AssumedRole != "" {
			s.learnAssumedRole(names, c.Fields, a, notes)
		} else if s.Supplier != "" && (isChanged || a.Source == doc.FromPerson) {
			notes[p.noteKey(s.Supplier, a)] = !isChanged && a.Role == doc.TotalNote
		}
	}
	return notes
}

// labelOf returns the words of a that have no digits.
func labelOf(a doc.LooseAmount) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(a.Text), value.HasDigit), " ")
}

// assumedRoleKey is like noteKey for an amount with an assumed role. The answer is about the label, and so applies to any amount.
func assumedRoleKey(a doc.LooseAmount) uint64 {
	return keyOf("assumed role", labelOf(a), string(a.AssumedRole))
}

// learnAssumedRole records in notes whether the reviewer of s, who left the fields fs, confirmed or rejected the assumed role of a.
func (s *Sample) learnAssumedRole(names amountFields, fs []doc.Field, a doc.LooseAmount, notes map[uint64]bool) {
	field := map[doc.TotalRole]string{doc.TotalTax: names.tax, doc.TotalArrears: names.balance}[a.AssumedRole]
	isMoved := field != "" && strings.TrimPrefix(lookup.FieldOrZero(fs, field).Value, "-") != a.Amount
	switch {
	case a.Role != doc.TotalNote || isMoved || slices.ContainsFunc([]string{names.net, names.tax, names.total}, s.isCorrected):
		notes[assumedRoleKey(a)] = false
	case a.Source == doc.FromPerson && s.HasValues() && !s.isCorrected(names.due):
		notes[assumedRoleKey(a)] = true
	}
}

// FindAssumedRole is like FindNote for an amount with an assumed role, but only within the layout. Without an answer,
// a balance or a deduction is also confirmed by an approval that had its label, unless the label had another role there.
// fs are the fields of a document of type t.
func (m *Match) FindAssumedRole(t doc.Type, fs []doc.Field, a doc.LooseAmount) string {
	if m == nil || len(m.Samples) == 0 || labelOf(a) == "" {
		return ""
	}
	key := assumedRoleKey(a)
	for _, s := range m.Samples {
		isConfirmed, isAnswered := s.Notes[key]
		if isAnswered && !isConfirmed {
			return ""
		}
		if m.Certain && isConfirmed {
			return ModelPrefix + s.Digest()
		}
	}
	charge := lookup.FieldOrZero(fs, totals.FieldOf(doc.TotalCharge))
	if a.AssumedRole == doc.TotalTax || charge.Box != nil && a.IsAt(charge.Page, *charge.Box) {
		return ""
	}
	names := amountFieldsOf(t)
	alike := Match{page: m.page, Samples: slices.DeleteFunc(slices.Clone(m.Samples), func(s *Sample) bool {
		if a.AssumedRole == doc.TotalArrears {
			addsToTotal := s.amount(names.due)-s.amount(names.total) >= unit && s.amount(totals.FieldOf(doc.TotalCharge)) == 0
			return s.amount(names.balance) == 0 && (a.Negative || !addsToTotal)
		}
		return s.Value(names.due) != "" && s.amount(names.total)+s.amount(names.balance)-s.amount(names.due) >= unit
	})}
	return alike.FindLabel(t, fs, doc.Field{Page: a.Page, Box: &a.Box})
}

// FindNote returns the name, as in doc.Result.Models, of the latest approval that answered the same words and amount for
// the supplier, in any layout. It returns "" unless that answer was a note. m may be nil.
func (m *Match) FindNote(supplier string, a doc.LooseAmount) string {
	if m == nil || m.set.Len() == 0 {
		return ""
	}
	key := m.page.noteKey(supplier, a)
	if samples := m.set.lookup(key); len(samples) > 0 && samples[0].Notes[key] {
		return ModelPrefix + samples[0].Digest()
	}
	return ""
}

// FindBreakdown is like FindNote for amounts that add up to the total in fs, and so vary with it. The latest sample must
// have had amounts under the same labels, and must have been due in full.
func (m *Match) FindBreakdown(t doc.Type, fs []doc.Field, amounts []doc.LooseAmount) string {
	if m == nil || !m.Certain || len(m.Samples) == 0 || len(amounts) == 0 {
		return ""
	}
	s, names := m.Samples[0], amountFieldsOf(t)
	total := lookup.FieldOrZero(fs, names.total).Value
	near, _ := m.page.amountsNear(total, total)
	rest := value.Hundredths(total)
	for _, a := range amounts {
		rest -= value.Hundredths(a.Amount)
		if !slices.ContainsFunc(near, func(at *span) bool {
			label, _ := m.page.amountLabel(at)
			return amountOf(at) == value.Hundredths(a.Amount) && slices.Contains(s.Amounts, label) &&
				a.IsAt(m.page.pageNumber(at.page), at.row.BoxOf(at.at))
		}) {
			return ""
		}
	}
	// Below the totals, the same labels may be a deduction on any invoice if they were on one.
	mayBeDeduction := slices.ContainsFunc(amounts, func(a doc.LooseAmount) bool { return a.AmongTotals }) &&
		slices.ContainsFunc(m.Samples, func(o *Sample) bool {
			return o.Value(names.due) != "" && o.amount(names.total)-o.amount(names.due) >= unit
		})
	if rest != 0 || mayBeDeduction || s.amount(names.due)-s.amount(names.balance) != s.amount(names.total) {
		return ""
	}
	return ModelPrefix + s.Digest()
}

// FindLabel returns the name, as in doc.Result.Models, of an approval that had an amount near its total under the same
// label as amount, or "". fs are the fields of a document of type t.
func (m *Match) FindLabel(t doc.Type, fs []doc.Field, amount doc.Field) string {
	label, ok := m.labelAt(t, fs, amount)
	for _, s := range m.Samples {
		if ok && slices.Contains(s.Amounts, label) {
			return ModelPrefix + s.Digest()
		}
	}
	return ""
}

// FindDeduction returns the field of the deduction, such as a retention, that the label of amount stood for on the
// latest sample with that label. It returns "" unless that deduction alone led from the sample's total to its amount due.
func (m *Match) FindDeduction(t doc.Type, fs []doc.Field, amount doc.Field) string {
	label, ok := m.labelAt(t, fs, amount)
	i := slices.IndexFunc(m.Samples, func(s *Sample) bool { return ok && slices.Contains(s.Amounts, label) })
	if i < 0 {
		return ""
	}
	s := m.Samples[i]
	deductions := slices.DeleteFunc(totals.DeductionFields(), func(name string) bool { return s.amount(name) == 0 })
	if len(deductions) != 1 || s.amount(totals.FieldPaid) != 0 || len(s.DueTerms) != 1 || s.DueTerms[0].Label != label {
		return ""
	}
	return deductions[0]
}

// labelAt returns the label of amount. It returns false unless amount is printed near the total in fs.
func (m *Match) labelAt(t doc.Type, fs []doc.Field, amount doc.Field) (hash, bool) {
	if amount.Box == nil {
		return 0, false
	}
	names := amountFieldsOf(t)
	near, _ := m.page.amountsNear(lookup.FieldOrZero(fs, names.total).Value, lookup.FieldOrZero(fs, names.due).Value)
	first := slices.IndexFunc(near, func(at *span) bool {
		return doc.LooseAmount{Page: amount.Page, Box: *amount.Box}.IsAt(m.page.pageNumber(at.page), at.row.BoxOf(at.at))
	})
	if first < 0 {
		return 0, false
	}
	label, _ := m.page.amountLabel(near[first])
	return label, true
}

// FindRepeat is like FindLabel for an amount that equals a part of the calculation, and so varies with it. It returns ""
// if the label may have been a deduction on any sample. m may be nil.
func (m *Match) FindRepeat(t doc.Type, fs []doc.Field, a doc.LooseAmount) (approval string) {
	if m == nil {
		return ""
	}
	names := amountFieldsOf(t)
	for _, s := range m.Samples {
		one := Match{Samples: []*Sample{s}, page: m.page}
		name := one.FindLabel(t, fs, doc.Field{Page: a.Page, Box: &a.Box})
		isReduced := s.Value(names.due) != "" && s.amount(names.total)+s.amount(names.balance)-s.amount(names.due) >= unit
		if name != "" && (isReduced || s.isCorrected(names.total)) {
			return ""
		}
		approval = cmp.Or(approval, name)
	}
	return approval
}
