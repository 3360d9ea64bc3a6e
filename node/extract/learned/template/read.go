package template

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Value is a field's value as a template read it.
type Value struct {
	Value, Raw string
	// Page is the index of the page with the value, and Box is empty for a value that is not printed.
	Page int
	Box  doc.Box
	// Certain means that the samples agree on the value, or that arithmetic or the rules settled their dissent.
	Certain bool
}

// Reading is the outcome of reading a document with a template.
type Reading struct {
	// Source is the newest of the samples that were used.
	Source *Sample
	// Witnesses are the samples whose dismissed doubts confirmed values; see Match.FindDismissal.
	Witnesses []*Sample
	Values    map[string]Value
	// Doubts lists the ways in which the document differs from its samples. See IsDoubted for their effect.
	Doubts []string
	// Balanced names the amounts whose arithmetic holds as it did on the samples.
	Balanced []string
	// UnusualDue names the amount due if it relates to the total as on none of the samples.
	UnusualDue string
	// ExplainedDue names the amount due if the samples' amount due differed from their total, and the same arithmetic holds.
	ExplainedDue string
	// Payable lists the labelled amounts that stand where the samples printed their total or their amount due, in hundredths.
	Payable []int64
	// AmountsYielded means that the amounts of a scan are left to the rules.
	AmountsYielded bool

	page       *Page
	samples    []*Sample // those that were used, newest first
	unfamiliar bool      // a doubt concerns the whole document, and not only its amounts

	rules        Rules
	ballots      map[string]*ballot
	isUnbalanced bool // the amounts do not relate as on the samples
}

// IsDoubted reports whether a doubt keeps the template from vouching for values of a type. A doubt about the amounts
// does not concern the document's number, date or issuer.
func (r *Reading) IsDoubted(ft doc.FieldType) bool {
	return r.unfamiliar || len(r.Doubts) > 0 && (ft == doc.Money || ft == doc.Currency)
}

// Rules holds the values that the extraction rules found, by field name.
type Rules map[string]RuleValue

// RuleValue is a value that the extraction rules found. Confirmed means that the page confirms it.
type RuleValue struct {
	Value     string
	Confirmed bool
}

// candidate is a value for which slots voted.
type candidate struct {
	hit            // the best of its hits
	weight float64 // of all its hits
	lowest *span   // the last strong hit on the page that has a label
}

// ballot holds the values on which the samples agree for one field, best first.
type ballot struct {
	candidates []candidate
	conflict   bool // the newest sample stands alone against an older one
	agreeing   int  // the number of samples that point to the candidates
}

// ReadValues reads the fields of t with the matched samples. h holds the document's conventions, which apply where the
// samples leave a format open. rules only chooses among the values that the samples point to. ReadValues returns nil if
// no sample has confirmed values. Call Compare before relying on the result.
func (m *Match) ReadValues(t doc.Type, h value.Hints, rules Rules) *Reading {
	samples, familiar := m.comparableSamples()
	if len(samples) == 0 {
		return nil
	}
	ballots := map[string]*ballot{}
	r := &Reading{Source: samples[0], Values: map[string]Value{}, page: m.page, samples: samples, rules: rules, ballots: ballots}
	// A template calculates in hundredths, so the rules read the totals in a currency with three decimals.
	skipsAmounts := h.HasThreeDecimals() && amountFieldsOf(t).total != ""
	for _, spec := range t.Fields {
		if spec.Type == doc.Money && skipsAmounts {
			continue
		}
		if b := m.vote(samples, spec, h); len(b.candidates) > 0 {
			ballots[spec.Name] = b
			r.Values[spec.Name] = b.choose(spec, rules[spec.Name])
		}
	}
	m.readConstants(r, t, rules)
	r.reconcile(t, ballots, rules)
	r.settleDeductions(t)
	r.doubtAmountsIf(!familiar && !IsForm(t) && !r.Source.isDueInFull(amountFieldsOf(t)), string(NewPaymentPhrase))
	r.isUnbalanced = len(r.Doubts) > 0
	if m.IsScan() && !IsForm(t) {
		r.yieldToRules(t, rules)
	}
	return r
}

// comparableSamples returns the samples with confirmed values, restricted to those with the same payment phrases
// as the document if there are any: a supplier's paid and unpaid invoices are read differently.
func (m *Match) comparableSamples() (samples []*Sample, samePhrases bool) {
	samples = slices.DeleteFunc(slices.Clone(m.Samples), func(s *Sample) bool { return !s.HasValues() })
	if len(samples) == 0 {
		return nil, false
	}
	phrases := m.page.findPhrases()
	same := slices.DeleteFunc(slices.Clone(samples), func(s *Sample) bool { return !slices.Equal(s.Phrases, phrases) })
	if len(same) > 0 {
		return same, true
	}
	return samples, false
}

// doubt records a doubt about some of the values.
func (r *Reading) doubt(scope doubtScope, doubt string) {
	r.doubtAmountsIf(scope != noValues, doubt)
	r.unfamiliar = r.unfamiliar || scope == allValues
}

// doubtAmountsIf records a doubt about the amounts.
func (r *Reading) doubtAmountsIf(condition bool, doubt string) {
	if condition && !slices.Contains(r.Doubts, doubt) {
		r.Doubts = append(r.Doubts, doubt)
	}
}

// vote intersects the values that the samples point to, newest sample first. A slot that only happened to hold the
// confirmed value on one sample, such as the price of its only item, is thereby outvoted by any other sample.
func (m *Match) vote(samples []*Sample, spec doc.FieldSpec, h value.Hints) *ballot {
	b, agreeing := &ballot{}, 0
	for _, s := range samples {
		f := s.Fields[spec.Name]
		if f == nil {
			continue
		}
		if f.Value == "" && agreeing == 0 && f.Wrong != "" {
			break // a reviewer has since removed the field
		}
		found := m.page.collect(f, m.page.alignmentOf(s), spec.Type, h)
		var common []candidate
		for _, c := range b.candidates {
			if i := slices.IndexFunc(found, func(o candidate) bool { return o.value == c.value }); i >= 0 {
				c.weight, c.score, c.labelled = c.weight+found[i].weight, max(c.score, found[i].score), c.labelled || found[i].labelled
				common = append(common, c)
			}
		}
		switch {
		case len(found) == 0:
		case len(common) > 0:
			b.candidates, agreeing = common, agreeing+1
		case agreeing == 0 || !b.candidates[0].isStrong() && found[0].isStrong():
			b.candidates, agreeing = found, 1
		case agreeing == 1 && found[0].isStrong():
			b.conflict = true
		}
	}
	b.agreeing = agreeing
	slices.SortStableFunc(b.candidates, func(x, y candidate) int { return cmp.Compare(y.weight, x.weight) })
	return b
}

// collect returns the values at the slots of one sample. Weak hits count only if there is no strong hit.
func (p *Page) collect(f *fieldSample, moved alignment, ft doc.FieldType, h value.Hints) (out []candidate) {
	for _, s := range moved.apply(f.Slots) {
		found, ok := s.locate(p, ft, h)
		if !ok {
			continue
		}
		if kindOf(ft) == textSpan && value.IsRespelling(found.value, f.Value) {
			found.value, found.doubtful = f.Value, false // in the confirmed spelling
		}
		k := slices.IndexFunc(out, func(c candidate) bool { return c.value == found.value })
		if k < 0 {
			k, out = len(out), append(out, candidate{hit: found})
		}
		c := &out[k]
		labelled := c.labelled || found.labelled
		if c.weight += s.voteWeight() * found.score * found.score; found.score > c.score {
			c.hit = found
		}
		c.labelled = labelled
		if found.labelled || found.isStrong() && found.span.label != 0 {
			c.lowest = found.span
		}
	}
	if slices.ContainsFunc(out, candidate.isStrong) {
		out = slices.DeleteFunc(out, func(c candidate) bool { return !c.isStrong() })
	}
	return out
}

// choose moves the winning candidate to the front and returns its value.
func (b *ballot) choose(spec doc.FieldSpec, rule RuleValue) Value {
	i := slices.IndexFunc(b.candidates, func(c candidate) bool { return Same(spec.Type, c.value, rule.Value) })
	agreed := i == 0 || i > 0 && (rule.Confirmed || b.candidates[i].weight >= b.candidates[0].weight-minLead*2)
	if agreed {
		b.promote(i)
	}
	best := b.candidates[0]
	v := best.asValue()
	unanimous := len(b.candidates) == 1 && !b.conflict
	v.Certain = !best.doubtful && (unanimous && (best.isStrong() || agreed) || agreed && rule.Confirmed)
	return v
}

func (b *ballot) promote(i int) { b.candidates[0], b.candidates[i] = b.candidates[i], b.candidates[0] }

func (c candidate) asValue() Value {
	return Value{Value: c.value, Raw: c.raw, Page: c.span.page, Box: c.box}
}

// readConstants sets the values that identify the supplier or follow from it: its name and its currency.
func (m *Match) readConstants(r *Reading, t doc.Type, rules Rules) {
	for _, spec := range t.Fields {
		confirmed := r.Source.Value(spec.Name)
		switch {
		case confirmed == "":
		case spec.Type == doc.Name && confirmed == r.Source.Supplier:
			v := r.Values[spec.Name]
			if !Same(spec.Type, v.Value, confirmed) {
				v = Value{}
			}
			if v.Value, v.Certain = confirmed, m.Certain; m.Certain || !v.Box.Empty() {
				r.Values[spec.Name] = v
			} else {
				delete(r.Values, spec.Name)
			}
		case spec.Type == doc.Currency:
			printed := m.page.findCurrencies()
			asBefore := slices.Equal(printed, r.Source.Currencies) ||
				slices.Equal(printed, []hash{hashOf(confirmed)}) && containsAll(r.Source.Currencies, printed)
			if rule := rules[spec.Name]; rule.Confirmed && rule.Value == confirmed || asBefore {
				r.Values[spec.Name] = Value{Value: confirmed, Certain: true}
			}
		}
	}
}

// RepeatsError reports whether found, the extracted value of a field, stands where a reviewer replaced the
// extracted value on one of the samples, and not where the confirmed value stood.
func (m *Match) RepeatsError(spec doc.FieldSpec, found string, h value.Hints) bool {
	pointsTo := func(sample *Sample, slots []slot, strongly bool) bool {
		return slices.ContainsFunc(m.page.alignmentOf(sample).apply(slots), func(s slot) bool {
			at, ok := s.locate(m.page, spec.Type, h)
			return ok && Same(spec.Type, at.value, found) && (!strongly || at.isStrong())
		})
	}
	if !slices.ContainsFunc(m.Samples, func(s *Sample) bool { f := s.Fields[spec.Name]; return f != nil && f.Wrong != "" }) {
		return false
	}
	for _, s := range m.Samples {
		// Amounts stand close together, so a weak hit may be the neighbour of the replaced amount.
		if f := s.Fields[spec.Name]; f != nil && pointsTo(s, f.Slots, false) {
			return false
		} else if f != nil && pointsTo(s, f.WrongSlots, spec.Type == doc.Money && f.Value != "") {
			return true
		}
	}
	return false
}

// ConfirmedAccounts returns the bank accounts that reviewers confirmed for the fields of t on the supplier's documents
// in this layout. It returns nil unless the supplier is certain.
func (m *Match) ConfirmedAccounts(t doc.Type) (accounts []string) {
	for _, s := range m.Samples {
		for _, spec := range t.Fields {
			if account := s.Value(spec.Name); m.Certain && spec.Type == doc.IBAN && account != "" && !m.IsRejected(spec, account) {
				accounts = append(accounts, account)
			}
		}
	}
	return accounts
}

// HasUsualShape reports whether text has the length of a confirmed value of the field, and digits in the same places.
func (m *Match) HasUsualShape(field, text string) bool {
	return slices.ContainsFunc(m.Samples, func(s *Sample) bool {
		return slices.EqualFunc([]rune(s.Value(field)), []rune(text), func(a, b rune) bool { return a == b || value.IsDigit(a) && value.IsDigit(b) })
	})
}

// IsForm reports whether only the agreement of confirmed documents can vouch for the values of t. That is so for the
// types that rely on layouts, unless they are of the kind invoice.
func IsForm(t doc.Type) bool { return types.ReliesOnLayouts(t.Name) && !t.IsInvoice() }

// RepeatsText reports whether a sample has the same confirmed text as the field f. Numbers and dates do not count.
func (m *Match) RepeatsText(f doc.Field) bool {
	return kindOf(f.Type) == textSpan && !isCode(f.Type) && slices.ContainsFunc(m.Samples, func(s *Sample) bool { return s.Value(f.Name) == f.Value })
}

// IsUsualValue reports whether at least two samples have exactly the value of f.
func (m *Match) IsUsualValue(f doc.Field) bool {
	differs := func(s *Sample) bool { return s.Value(f.Name) != f.Value }
	return len(slices.DeleteFunc(slices.Clone(m.Samples), differs)) >= minWitnesses
}
