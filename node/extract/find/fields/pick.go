// Package fields turns words and their places into typed fields.
//
// Pick asks package choices for the candidates of each field, lets what was learned rank them
// (package lesson), proves amounts by their sums (package sums), and answers with the best
// of each. All of it is pure: a reading and a type in, fields out, no I/O, no clock, no state. It guarantees that
// every value it reports stands on the page it names (or is said to be derived), and it never
// invents a value and never logs document content.
package fields

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/rules/choices"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
	"github.com/recto-edge/recto/node/extract/rules/sums"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// reader chooses the fields of one document.
type reader struct {
	page    *page.Page
	party   *party.Reader
	taxes   *taxes.Reader
	items   *items.Reader
	sums    *sums.Reader
	choices *choices.Reader
	lesson  *lesson.Reader

	match      *template.Match   // the document's supplier and layout samples
	changes    []template.Change // from those samples
	examples   induction.Reading // what the confirmed examples read
	byExamples []string          // see Extraction.ByExamples
	byPlaces   []string          // the fields that a place of the type has read without a doubt

	checks validate.Sums // of the type
	found  []doc.Field   // while they are proven

	adjustmentRows map[int]bool // rows that a sum explains as discounts, charges or an account summary

	dates  map[int]map[string]dateRole // by field index; see dateRoles
	header *documentHeader             // see findHeader
	tables *structure.TableSet         // see findTables

	guesses []guess // see recordGuesses

	// omissions has an entry for each table that was read by its headings, with the warnings about what it lacks.
	omissions map[string][]doc.Warning
	taught    []string // see markTaught

	numbersOnly bool // see PickNumbers
}

func newReader(l *lesson.Reader) *reader {
	c := l.Choices
	return &reader{page: l.Page, party: c.Party, taxes: c.Taxes, items: c.Items, sums: c.Sums, choices: c, lesson: l, match: &template.Match{}, checks: validate.SumsOf(l.Page.Type)}
}

// The fields that are a document's own day, total and number.

func isDay(f doc.FieldSpec) bool    { return f.Type == doc.Date && f.Role() == doc.RoleIssueDate }
func isTotal(f doc.FieldSpec) bool  { return f.Type == doc.Money && f.Role() == doc.RoleTotal }
func isNumber(f doc.FieldSpec) bool { return f.Type == doc.Identifier && f.Required }

// isInvoice reports whether the type is of the kind invoice.
func (r *reader) isInvoice() bool { return r.page.Type.IsInvoice() }

// text gives the row of a candidate.
func (r *reader) text(c page.Candidate) string { return r.page.Layout.Rows[c.Row].Text }

// cellOf gives the cell in which a candidate begins.
func (r *reader) cellOf(c page.Candidate) layout.Span {
	return r.page.Layout.Rows[c.Row].CellOf(c.At.From)
}

// minLearnedScore is the probability under which what something learned has chosen
// is no answer: a doubtful value to look at is worth more to a person than none.
const minLearnedScore = 0.1

// likelyEnough says whether the first of ranked is likely enough to be an answer. A field
// that each document of the type has is answered by what something learned thinks little
// of, where all others together are less likely.
func likelyEnough(spec doc.FieldSpec, ranked []page.Scored) bool {
	if len(ranked) == 0 {
		return false
	}
	c := ranked[0]
	if c.Method != page.ByScorer {
		return c.Score >= page.MinScore
	}
	others := 0.0
	for _, o := range ranked[1:] {
		others += o.Score
	}
	return c.Score >= minLearnedScore || spec.Required && c.Score > others
}

// mayChange says whether field i is an optional term of a sum, such as a freight, and the first of ranked
// has its sign: without what proved to belong there the sum fails, however seldom documents have it.
func mayChange(t doc.Type, i int, ranked []page.Scored) bool {
	return len(ranked) > 0 && slices.ContainsFunc(slices.Concat(validate.SumsOf(t).All...), func(x validate.Term) bool {
		return x.Field == i && x.Optional && (x.Sign < 0 || ranked[0].Minor() >= 0)
	})
}

// completes says whether field i is the one term of a sum that is not likely by itself, and the others are.
func (r *reader) completes(i int, ranked [][]page.Scored) bool {
	return len(ranked[i]) > 0 && slices.ContainsFunc(r.checks.All, func(terms []validate.Term) bool {
		return slices.ContainsFunc(terms, func(x validate.Term) bool { return x.Field == i }) &&
			!slices.ContainsFunc(terms, func(x validate.Term) bool {
				return x.Field != i && !likelyEnough(r.page.Fields[x.Field], ranked[x.Field])
			})
	})
}

// Pick finds the fields of t in a reading with the rules that need no training.
// A field that is not found is left out. Values of tables stand in Rows.
func Pick(reading doc.Reading, t doc.Type) []doc.Field {
	return PickWith(reading, t, lesson.Knowledge{})
}

// PickWith is Pick with what was learned.
func PickWith(reading doc.Reading, t doc.Type, k lesson.Knowledge) []doc.Field {
	fs, _ := ExtractWithMasterData(reading, t, k, nil)
	return fs
}

// pick gives the fields of t with their checks, before anything proves them.
func (r *reader) pick(t doc.Type, k lesson.Knowledge) []doc.Field {
	var out []doc.Field
	answers, changes := r.answers(t, k)
	r.adjustmentRows, r.omissions = changes, map[string][]doc.Warning{}
	for _, a := range answers {
		if p, ok := k.Model.Confidence(a); ok {
			a.Field.Model = k.Model.Digest()
			accept.RecordFigure(&a.Field, accept.Scored, value.RoundConfidence(p))
		}
		out = append(out, a.Field)
	}
	totals := items.Totals{Fields: slices.Clip(out), AdjustmentRows: changes}
	for _, spec := range r.page.Fields { // with the captions that were learned
		if spec.Type == doc.Table {
			if f, ok := r.layoutTable(spec, totals); ok {
				out = append(out, f)
			}
		}
	}
	dropSharedRows(out)
	if t.OpenKeys {
		tables, occupied := r.openTables(t, out)
		out = slices.Concat(out, tables, r.keyValues(t, tables, occupied))
	}
	return validate.Fields(t, inOrder(t, out))
}

// inOrder puts fields in the order of their type; others stay behind.
func inOrder(t doc.Type, fs []doc.Field) []doc.Field {
	at := map[string]int{}
	for i, f := range t.Fields {
		at[f.Name] = i - len(t.Fields)
	}
	slices.SortStableFunc(fs, func(a, b doc.Field) int { return at[a.Name] - at[b.Name] })
	return fs
}

// Learn fits a model of type t. Confidence is fitted on documents held back, vendor by vendor, never on
// those that trained. Errors are of code Invalid: fewer than two vendors, no label that names a
// field of t, no readable page.
func Learn(t doc.Type, lessons []lesson.Lesson, o lesson.LearnOptions) (*lesson.Model, error) {
	return lesson.Learn(t, lessons, o, func(r *lesson.Reader, t doc.Type, k lesson.Knowledge) []lesson.Prediction {
		rules := newReader(r)
		rules.match.Issuer = k.Memory.Match(r.Page.Layout).Issuer // a model is trained on the rules with vendor memory, without templates
		out, _ := rules.answers(t, k)
		return out
	})
}

// rank returns the candidates of each wanted field of t, best first, before the sums are reconciled.
func (r *reader) rank(t doc.Type, k lesson.Knowledge, isWanted func(doc.FieldSpec) bool) [][]page.Scored {
	vendor := r.recalledVendor(k)
	ranked := make([][]page.Scored, len(t.Fields))
	for i, spec := range t.Fields {
		if isWanted(spec) {
			ranked[i] = k.Model.Rank(r.lesson, i, vendor)
			if spec.Type == doc.Name && spec.Role() == doc.RoleLetterhead {
				ranked[i] = r.party.FilterNames(ranked[i])
			}
			r.preferTextLayer(spec, ranked[i])
			if len(t.Schema) > 0 && !spec.Repeated {
				ranked[i] = r.preferExactLabel(spec, ranked[i])
			}
		}
	}
	r.party.SeparateParties(ranked)
	for i, spec := range t.Fields {
		switch {
		case !isWanted(spec):
		case isSenderName(spec):
			if !r.numbersOnly && (len(ranked[i]) == 0 || !ranked[i][0].Recalled) {
				ranked[i] = r.party.RankSellerNames(ranked[i])
			}
		case isDay(spec):
			ranked[i] = r.rankDays(i, ranked[i])
		case isTotal(spec):
			ranked[i] = slices.DeleteFunc(ranked[i], r.onlyWhere(doc.Money, r.speaksOfOther))
		case i == r.checks.Paid: // a model would take a line item that happens to fit; package sums finds unlabelled payments
			ranked[i] = slices.DeleteFunc(ranked[i], func(c page.Scored) bool { return c.Relation == page.NoLabel && !c.Recalled })
		case i == r.checks.Due:
			ranked[i] = slices.DeleteFunc(ranked[i], r.onlyWhere(doc.Money, r.isLateFee))
		case isNumber(spec):
			ranked[i] = r.rankNumbers(spec, ranked[i])
		case spec.Name == "seller_tax_no" && r.page.NonLatin:
			ranked[i] = slices.DeleteFunc(ranked[i], r.party.IsBuyerDetail)
		case spec.Name == orderReferenceField:
			ranked[i] = r.rankOrderReferences(ranked[i])
		case spec.Type == doc.Date && spec.Role() == doc.RoleNone && i > 0 && t.Fields[i-1].Type == doc.Date:
			ranked[i] = r.shareDates(ranked[i-1], ranked[i])
		}
	}
	return ranked
}

// answers returns the predictions for the fields of t, except tables, with the features that the confidence model
// uses. changes marks the rows that the totals confirm as discounts or charges, which are not line items.
func (r *reader) answers(t doc.Type, k lesson.Knowledge) (out []lesson.Prediction, changes map[int]bool) {
	ranked := r.rank(t, k, func(spec doc.FieldSpec) bool {
		return !r.numbersOnly || spec.Role().Part() == doc.PartNone || spec.Role().Part() == doc.PartVAT
	})
	proof := r.sums.Reconcile(t, ranked)
	r.currencyOfTotal(t, ranked)
	for i, spec := range t.Fields {
		if spec.Type == doc.Table || !likelyEnough(spec, ranked[i]) && !(proof.Proven[i] && (mayChange(t, i, ranked[i]) || r.completes(i, ranked))) {
			continue
		}
		for _, one := range page.SelectValues(spec, ranked[i]) {
			if r.isGuess(t, i, one) {
				r.guesses = append(r.guesses, guess{spec.Name, one[0].Value})
			}
			out = append(out, lesson.Prediction{Field: r.field(spec, one, proof.Proven[i]), View: r.lesson.ConfidenceFeatures(i, one, proof.Proven[i])})
		}
	}
	return r.withCurrency(t, out), proof.Changes
}

// A person is offered so many other values at most, from this score on.
const (
	mostAlternatives = 3
	leastAlternative = 0.1
)

// field makes the answer for spec of its ranked candidates.
func (r *reader) field(spec doc.FieldSpec, ranked []page.Scored, sum bool) doc.Field {
	c := ranked[0]
	box := c.Box
	f := doc.Field{Name: spec.Name, Value: c.Value, Raw: c.Raw, Unit: c.Unit, Type: spec.Type, Page: c.Page + 1, Box: &box,
		Source: r.sourceOf(c.Candidate), Method: c.Method}
	if c.Page < len(r.page.Layout.Pages) {
		f.Page = r.page.PageNumber(c.Page)
	}
	if spec.Type == doc.Money {
		f.Currency = cmp.Or(c.Currency, r.page.Hints.Currency)
	}
	next := 0.0
	for _, a := range ranked[1:] {
		next = max(next, a.Score)
		if len(f.Alternatives) < mostAlternatives && a.Score > leastAlternative {
			f.Alternatives = append(f.Alternatives, doc.Alternative{Value: a.Value, Confidence: value.RoundConfidence(confidence(a.Score, c.Score, false) / 2)})
		}
	}
	if sum {
		f.Method = "sum"
	}
	f.Confidence = value.RoundConfidence(confidence(c.Score, next, sum))
	r.recordReading(&f, c)
	if sum {
		accept.Check(&f, validate.Sum, true)
	}
	return f
}

// recordReading records how the value of f relates to the printed text of its candidate c.
func (r *reader) recordReading(f *doc.Field, c page.Scored) {
	switch {
	case c.Method == party.Domestic || c.Method == page.Derived:
		accept.Record(f, accept.Inferred)
		return
	case r.readsOtherwise(*f, c):
		accept.Record(f, accept.Ambiguous)
		return
	case page.IsSpellCorrected(c):
		accept.Check(f, "spelling", true) // Raw holds what is printed
	default:
		accept.Check(f, accept.FoundOnPage, true)
	}
	if c.Recalled {
		accept.Check(f, lesson.FromVendor, true)
	}
}

// settled is the confidence from which a picture settles what the text layer of a page says wrongly.
const settled = 0.95

// readsOtherwise says whether what is printed may mean another day, amount or currency, and nothing tells which.
func (r *reader) readsOtherwise(f doc.Field, c page.Scored) bool {
	isTextPage := c.Page < len(r.page.Layout.Pages) && layout.SourceOf(r.page.Layout.Pages[c.Page]) == doc.FromText
	if isTextPage && c.Conf > 0 && c.Conf < settled {
		return true // the text layer says otherwise than the picture, or too little
	}
	switch f.Type {
	case doc.Date:
		return r.page.Hints.Order == value.Guessed && value.IsAmbiguousDate(c.Raw)
	case doc.Money:
		return value.IsAmbiguousAmount(c.Raw, r.page.Hints)
	case doc.Currency:
		return r.page.Hints.Money == value.Guessed && len(value.CurrenciesForSign(strings.TrimRight(c.Raw, " .0123456789"))) > 0
	}
	return false
}

// What a confidence is made of. Learned models were calibrated on these.
const (
	baseConfidence = 0.25 // of any answer
	perScore       = 0.6
	perLead        = 0.25 // over the next candidate
	perSum         = 0.15 // that holds
	mostConfidence = 0.98 // less than what is accepted of exact sources
	signConfidence = 0.8  // in a currency that only the signs of amounts tell
)

// confidence is an honest guess until it is calibrated: it grows with the score
// and with the lead over the next candidate, and a sum that holds adds to it.
func confidence(score, next float64, sum bool) float64 {
	c := baseConfidence + perScore*score + perLead*max(0, score-next)
	if sum {
		c += perSum
	}
	return min(c, mostConfidence)
}

// currencyOfTotal puts the currency that the row of the total names first: others are named where
// amounts were converted.
func (r *reader) currencyOfTotal(t doc.Type, ranked [][]page.Scored) {
	total := r.page.FieldWithRole(doc.RoleTotal)
	if total < 0 || len(ranked[total]) == 0 || ranked[total][0].Score < sums.ProvenScore {
		return
	}
	rw := r.page.Layout.Rows[ranked[total][0].Row]
	cs := value.FindCurrencies(rw.Text, r.page.Hints)
	for i, spec := range t.Fields {
		if spec.Type == doc.Currency && len(cs) == 1 && cs[0].Value != "" && !strings.Contains(rw.Text, "$") {
			c := r.page.LineValue(spec.Type, rw, rw.SpanAt(cs[0].Start, cs[0].End), rw.Text[cs[0].Start:cs[0].End], currencyScore)
			c.Value = cs[0].Value
			ranked[i] = r.page.BestPerValue(append(ranked[i], c))
		}
	}
}

// currencyScore is above that of any label.
const currencyScore = 1

// withCurrency answers a currency field from the amounts and signs of the document.
func (r *reader) withCurrency(t doc.Type, fs []lesson.Prediction) []lesson.Prediction {
	for _, spec := range t.Fields {
		if spec.Type != doc.Currency || r.page.Hints.Currency == "" || slices.ContainsFunc(fs, func(a lesson.Prediction) bool { return a.Field.Name == spec.Name }) {
			continue
		}
		f := doc.Field{Name: spec.Name, Value: r.page.Hints.Currency, Type: doc.Currency, Confidence: signConfidence, Source: doc.FromOCR, Method: "sign"}
		if rw, s, ok := locate.New(r.page.Layout, r.page.Hints).FindCurrency(r.page.Hints.Currency); ok {
			box := rw.BoxOf(s)
			f.Raw, f.Page, f.Box, f.Source = rw.TextOf(s), r.page.Layout.Pages[rw.Page].Number, &box, layout.SourceAt(r.page.Layout.Pages[rw.Page], box)
			if r.page.Hints.Money == value.Guessed && len(value.CurrenciesForSign(f.Raw)) > 0 {
				accept.Record(&f, accept.Ambiguous) // the sign is that of several currencies
			} else {
				accept.Check(&f, accept.FoundOnPage, true)
			}
		}
		fs = append(fs, lesson.Prediction{Field: f, View: slices.Repeat([]float32{trees.Missing}, len(lesson.SureColumns))})
	}
	return fs
}
