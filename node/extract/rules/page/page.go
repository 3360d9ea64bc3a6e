// Package page finds candidate values on the pages of a document and relates them to field labels.
//
// New builds a Page: rows and cells, typed candidates (dates, amounts, numbers, currencies), the label matches of
// a type's fields, and relations between candidates. A Page is immutable; the packages party, items, taxes, sums
// and prose extract values from it.
//
// Rank orders the candidates of a field by rules alone, scoring each by its label (beside.go, labels.go) and its
// position (features.go).
package page

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// Page holds a whole document, not just one page, prepared for extracting the fields of one document type. It
// lists the possible values found in the text, such as dates and amounts, and the places where field labels
// appear. It is created by New and is immutable.
type Page struct {
	Layout *layout.Text
	// Hints holds the conventions for parsing dates and amounts.
	Hints      value.Hints
	Type       doc.Type
	Fields     []doc.FieldSpec        // the fields of Type
	Candidates []Candidate            // all, top to bottom
	Site       *masterdata.MasterData // the organisation's master data, or nil
	Matches    []LabelMatch           // label matches of all fields, top to bottom

	Wide          bool          // include candidates that the rules skip, for a trained ranker
	NonLatin      bool          // the document has text in another script than Latin, or in Vietnamese
	Largest       int64         // largest absolute amount, in hundredths
	Tender        map[int64]int // by amount in hundredths: 1 for the amount due, -1 for the cash handed over
	TenderRounded map[int64]int // like Tender, allowing for cash rounding
	RoundedBy     []int64       // distinct amounts of rounding lines, in hundredths
	// ByRow holds Candidates by row index.
	ByRow [][]Candidate

	places    map[typedValue][]Candidate // occurrences of each value; see Places
	rowLabels [][]LabelMatch
	labels    *LabelIndex
	rounded   map[int64]bool        // amounts that equal another amount plus a printed rounding
	first     map[doc.FieldType]int // row of the first and last candidate of each type
	last      map[doc.FieldType]int
	// totalCurrencies holds the result of findTotalCurrencies.
	totalCurrencies []string
	// centsSeparator is the decimal separator that the text shows if its currency has two decimals, or 0.
	centsSeparator byte
	// informative is the currency in which amounts are only repeated; see withChangeover.
	informative string
	// account describes the running account, if the document is one, such as a hotel bill.
	account folio
	// origin is the evidence for the document's currency and country.
	origin   originEvidence
	patterns map[string]*pattern.Pattern   // compiled field patterns, keyed by their source text
	strength map[string]map[string]float64 // learned label strength by field and form; nil means by order
}

// New prepares the document text in reading for extracting the fields of type t. It finds the possible values,
// such as dates and amounts, and the field labels. strength holds the label weights learned from reviews, by field
// name and label; it may be nil. If wide is true, the Page also yields candidate values that the built-in rules
// would skip, for a trained ranking model.
func New(reading doc.Reading, t doc.Type, strength map[string]map[string]float64, wide bool) *Page {
	if usesCheckboxes(t) {
		reading = ticks.MergeIntoWords(reading)
	}
	l := layout.Arrange(joinCents(reading))
	r := &Page{Layout: l, Type: t, Fields: t.Fields, Wide: wide, origin: findOriginEvidence(l), strength: strength, patterns: compileFieldPatterns(t), labels: IndexFields(t.Fields)}
	r.NonLatin = r.origin.isNonLatin()
	r.findLabels()
	r.totalCurrencies = r.findTotalCurrencies()
	hints := r.origin.inferHints()
	r.centsSeparator = hints.Decimal
	return r.WithHints(r.withChangeover(r.withTotalCurrency(hints))).withOrderOfDueDate()
}

// At returns a copy of r that uses the organisation's master data (companies and suppliers).
func (r *Page) At(masterData *masterdata.MasterData) *Page {
	clone := *r
	clone.Site = masterData
	return &clone
}

// WithHints returns a copy of r with its candidates parsed using the date and amount conventions h.
func (r *Page) WithHints(h value.Hints) *Page {
	if h.HasThreeDecimals() && !r.Hints.HasThreeDecimals() && h.Decimal == r.centsSeparator {
		h.Decimal, h.UsualDecimal = r.origin.thousandthsSeparator()
	}
	w := *r
	w.Hints, w.Largest, w.RoundedBy = h, 0, nil
	w.findCandidates()
	return &w
}

// findCandidates finds the typed candidates and computes the relations between them.
func (r *Page) findCandidates() {
	r.Candidates = r.markOddTotals(r.dropFalseAmounts(r.dropSpecimens(findCandidates(r.Layout, r.Hints))))
	r.Candidates = r.markUnformattedTotals(r.markWholeAmounts(r.dropInformativeAmounts(r.Candidates)))
	r.Candidates = dropSuggestedTips(r.dropConvertedAmounts(r.dropLocalTaxSummary(r.Candidates)))
	if slices.ContainsFunc(r.Fields, func(f doc.FieldSpec) bool { return f.Type == doc.Duration }) { // search for durations only if a field needs them
		for _, rw := range r.Layout.Rows {
			r.Candidates = append(r.Candidates, candidatesFromMatches(rw, doc.Duration, value.Find(doc.Duration, strings.ReplaceAll(rw.Text, "\t", " "), r.Hints))...)
		}
	}
	r.ByRow = make([][]Candidate, len(r.Layout.Rows))
	r.places, r.first, r.last = map[typedValue][]Candidate{}, map[doc.FieldType]int{}, map[doc.FieldType]int{}
	for _, c := range r.Candidates {
		r.ByRow[c.Row] = append(r.ByRow[c.Row], c)
		r.places[typedValue{c.Type, c.Value}] = append(r.places[typedValue{c.Type, c.Value}], c)
		if _, ok := r.first[c.Type]; !ok {
			r.first[c.Type] = c.Row
		}
		r.last[c.Type] = c.Row
	}
	amounts := amountsWithCents(r.Candidates)
	for _, a := range amounts {
		r.Largest = max(r.Largest, value.Abs(a.n)) // on a credit note all amounts may be negative
	}
	r.rounded, r.Tender, r.account = r.findRoundedAmounts(amounts), r.tendered(amounts, 0), r.findFolio(amounts)
	if r.TenderRounded = r.Tender; r.TenderRounded == nil {
		r.TenderRounded = r.tendered(amounts, MaxTwin)
	}
}

// findLabels finds the field labels in the document and discards matches that their context rules out.
func (r *Page) findLabels() {
	found, boxes := r.labels.Matches(r.Layout.Rows), usesCheckboxes(r.Type)
	r.rowLabels = make([][]LabelMatch, len(r.Layout.Rows))
	isCustom := types.IsCustom(r.Type)
	for _, m := range found {
		if isCustom && r.isWordOfSentence(m) {
			continue
		}
		if m.nonLatinOnly && !r.NonLatin || locale.Is("bare number marks", m.Form) && !isStandaloneNumberLabel(m, r.NonLatin) {
			continue
		}
		if !(labelsOtherNumber(m) || isOrdinaryWord(m) || r.refersToOtherInvoice(m) ||
			qualifiesPreviousLabel(m, found) || beginsNumber(m, found) || boxes && r.isCheckboxOption(m)) {
			r.Matches, r.rowLabels[m.Row.Index] = append(r.Matches, m), append(r.rowLabels[m.Row.Index], m)
		}
	}
}

// usesCheckboxes reports whether any field of t may be read from checkboxes.
func usesCheckboxes(t doc.Type) bool {
	return t.OpenKeys || slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return f.Type == doc.Choice || f.Type == doc.YesNo || (f.Type == doc.Text || f.Type == doc.Table) && f.Role() == doc.RoleNone
	})
}

// isCheckboxOption reports whether m is the text of a checkbox option rather than a label: "☐ E-Mail ☐ Telefon".
func (r *Page) isCheckboxOption(m LabelMatch) bool {
	if m.At.From == 0 || r.Fields[m.Field].Type == doc.YesNo {
		return false
	}
	_, box := ticks.ParseBox(m.Row.Tokens[m.At.From-1].Text)
	return box
}

// compileFieldPatterns compiles the value patterns of the fields of t, keyed by their source text.
func compileFieldPatterns(t doc.Type) map[string]*pattern.Pattern {
	out := map[string]*pattern.Pattern{}
	for _, f := range t.Fields {
		if f.Pattern != "" && out[f.Pattern] == nil {
			out[f.Pattern], _ = pattern.Compile(f.Pattern) // a valid type's patterns compile
		}
	}
	return out
}

// Widened returns a copy of r that also yields the candidates that the rules would skip, for a trained ranking
// model.
func (r *Page) Widened() *Page {
	w := *r
	w.Wide = true
	return &w
}

// RowsOfPage returns the indexes of the first and last row of a page, or -1 and -1 if it has no rows.
func (r *Page) RowsOfPage(page int) (first, last int) {
	onPage := func(rw *layout.Row, page int) int { return rw.Page - page }
	first, some := slices.BinarySearchFunc(r.Layout.Rows, page, onPage)
	if !some {
		return -1, -1
	}
	next, _ := slices.BinarySearchFunc(r.Layout.Rows, page+1, onPage)
	return first, next - 1
}

// PageNumber returns the one-based page number of page i of the reading.
func (r *Page) PageNumber(i int) int { return cmp.Or(r.Layout.Pages[i].Number, i+1) }

// PageSize returns the size of p, or the extent of its words if p has no size.
func (r *Page) PageSize(p doc.Page) (w, h int) {
	if p.Width > 0 && p.Height > 0 {
		return p.Width, p.Height
	}
	var b doc.Box
	for _, x := range p.Words {
		b = b.Union(x.Box)
	}
	return b[2], b[3]
}

// typedValue is a canonical value with its type, used as a map key.
type typedValue struct {
	ft    doc.FieldType
	value string
}

// Places returns the occurrences of a value, in the order of Candidates. The result must not be modified.
func (r *Page) Places(ft doc.FieldType, value string) []Candidate {
	return r.places[typedValue{ft, value}]
}

// CandidatesOnRow returns the candidates of type ft in a row, from left to right.
func (r *Page) CandidatesOnRow(row int, ft doc.FieldType) []Candidate {
	all := r.ByRow[row]
	out := slices.Grow([]Candidate(nil), countOfType(all, ft))
	for i := range all {
		if all[i].Type == ft {
			out = append(out, all[i])
		}
	}
	return out
}

func countOfType(all []Candidate, ft doc.FieldType) (n int) {
	for i := range all {
		if all[i].Type == ft {
			n++
		}
	}
	return n
}

// NewCell converts the candidate value c to an extracted table cell. spec defines the cell's column. confidence
// and method, the name of the extraction method, are stored in the cell.
func (r *Page) NewCell(spec doc.FieldSpec, c Candidate, confidence float64, method string) doc.Field {
	box := c.Box
	f := doc.Field{Name: spec.Name, Value: c.Value, Raw: c.Raw, Type: spec.Type, Confidence: confidence, Page: r.PageNumber(c.Page),
		Box: &box, Source: layout.SourceAt(r.Layout.Pages[c.Page], box), Method: method}
	if spec.Type == doc.Money {
		f.Currency = r.Hints.Currency
	}
	return f
}

// FieldWithRole returns the index of the first field with the given role, or -1.
func (r *Page) FieldWithRole(role doc.Role) int {
	for i := range r.Fields {
		if r.Fields[i].Role() == role {
			return i
		}
	}
	return -1
}
