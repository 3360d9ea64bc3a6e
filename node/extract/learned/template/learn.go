package template

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/tablelayout"
	"github.com/recto-edge/recto/node/extract/learned/wording"
	"github.com/recto-edge/recto/node/extract/locate"
)

// Confirmation is what a person confirmed about one document. All maps are keyed by field name.
type Confirmation struct {
	ID string
	At time.Time
	// Values holds the confirmed values; "" means that the document has no such value.
	Values map[string]string
	// Read holds the values that had been extracted before the review.
	Read map[string]string
	// Places holds the positions that the reviewer pointed at.
	Places map[string][]doc.Place
	// Shown holds the positions at which the reviewer was shown the values that needed no correction.
	Shown map[string][]doc.Place
	// Supplier is the confirmed name of the issuer, or "".
	Supplier string
	// Marks are the issuer's identifiers, in the form of MarkOf.
	Marks []string
	// VATIDs are all VAT IDs on the document, in the form of MarkOf.
	VATIDs []string
	// Fields holds the reviewed fields with their evidence, and ClearedHolds the holds that the approval cleared.
	Fields       []doc.Field
	ClearedHolds []doc.ReviewHold
	// LooseAmounts holds the loose amounts of an approved document, with their roles.
	LooseAmounts []doc.LooseAmount
}

// Sample is what one confirmed document shows about its layout. It must not be changed once it is in a Set.
type Sample struct {
	ID       string    `json:"id"`
	At       time.Time `json:"at"`
	Supplier string    `json:"supplier,omitempty"`
	// Tables holds, by table, the corrections that lead from the extracted rows to the confirmed rows.
	Tables map[string]*tablelayout.Lesson `json:"tables,omitempty"`
	// Headings holds the printed headings of the columns of Tables, by table and column name.
	Headings map[string]map[string]string `json:"headings,omitempty"`
	// RulesRight reports, by field, whether the extraction rules find the confirmed value without any learning.
	RulesRight map[string]bool `json:"rules_right,omitempty"`
	// Reliable reports, by field, whether the rules find the confirmed value with the labels learned so far.
	Reliable map[string]bool `json:"reliable,omitempty"`

	// Outline is set for the types that rely on layouts.
	Outline *outline `json:"outline,omitempty"`

	Title      titleSample             `json:"title,omitzero"`
	Fields     map[string]*fieldSample `json:"fields,omitempty"`
	Names      []namePlace             `json:"names,omitempty"` // where the supplier's name is printed
	Marks      []string                `json:"marks,omitempty"`
	VATIDs     []string                `json:"vat_ids,omitempty"` // of all parties
	Words      []placedWord            `json:"words"`             // of the first page, sorted
	Vocabulary []hash                  `json:"other,omitempty"`   // words of the other pages that have values, sorted
	Cells      []hash                  `json:"cells,omitempty"`   // the cells under which the sample is indexed
	Phrases    []hash                  `json:"phrases,omitempty"`
	Currencies []hash                  `json:"currencies,omitempty"`
	Negative   bool                    `json:"negative,omitempty"` // a negative amount is printed
	// LabelledAsBuyer means that the reviewer confirmed the supplier although its name follows a label for the buyer.
	LabelledAsBuyer bool `json:"labelled_as_buyer,omitempty"`
	// Amounts holds the labels of the amounts other than zero near the total, sorted.
	Amounts []hash `json:"amounts,omitempty"`
	// LaterPages holds the fingerprints of the pages after the first, one for each layout.
	LaterPages [][]placedWord `json:"later_pages,omitempty"`
	// Dismissed holds the sorted fingerprints of the doubts and holds that the reviewer dismissed.
	Dismissed []hash `json:"dismissed,omitempty"`
	// OptionalLastPage is the habit of the hold about the missing last page, if the reviewer stated that the page is not needed.
	OptionalLastPage string `json:"optional_last_page,omitempty"`
	// Choices holds what the reviewer chose for the payment instruction.
	Choices []payment.Choice `json:"choices,omitempty"`
	// Wording is set if the document is an invoice whose wording was read.
	Wording *wording.Reading `json:"wording,omitempty"`
	// Notes reports, by the digest of a loose amount, whether the reviewer found that it does not change what to pay.
	Notes map[uint64]bool `json:"notes,omitempty"`
	// TotalTerms lead from the net amount and the tax to the total, and DueTerms from the total to the amount due.
	TotalTerms []term `json:"total_terms,omitempty"`
	DueTerms   []term `json:"due_terms,omitempty"`
}

// fieldSample is a confirmed value with the places where it was printed.
type fieldSample struct {
	Value string `json:"value"`
	Slots []slot `json:"slots,omitempty"`
	// Wrong is the extracted value that the reviewer replaced, and WrongSlots are the places where that was printed.
	Wrong      string `json:"wrong,omitempty"`
	WrongSlots []slot `json:"wrong_slots,omitempty"`
	// Literal means that Wrong is also wrong on the supplier's other documents, which is not so for an amount or date.
	Literal bool `json:"literal,omitempty"`
}

// namePlace is one occurrence of a supplier's name: the cells that contain it, and the position of the first.
type namePlace struct {
	Cells []hash `json:"cells"`
	X     int    `json:"x"`
	Y     int    `json:"y"`
	Page  int    `json:"page,omitempty"` // counted from the first page with text
}

// placedWord packs a word's digest with its left edge, in 250ths of the page width.
type placedWord uint32

func placeWord(w word) placedWord { return placedWord(w.key)<<8 | placedWord(min(max(w.x0/4, 0), 255)) }
func (w placedWord) key() hash    { return hash(w >> 8) }
func (w placedWord) x() int       { return int(w&0xff) * 4 }

// Limits on the size of a sample.
const (
	maxSlots      = 8
	maxWords      = 600
	maxIndexCells = 24
	maxMarks      = 12
)

// Learn returns the sample of a document of type t.
func Learn(p *Page, t doc.Type, c Confirmation) *Sample {
	s := &Sample{ID: c.ID, At: c.At.UTC(), Supplier: c.Supplier, Fields: map[string]*fieldSample{}, Words: p.fingerprint(),
		Currencies: p.findCurrencies(), Negative: p.findNegativeAmount() != nil}
	s.Phrases = p.findPhrases()
	pages := map[int]bool{}
	for _, spec := range t.Fields {
		label, known := c.Values[spec.Name]
		if !known || spec.Type == doc.Table || spec.Repeated {
			continue
		}
		f := p.learnField(spec, label, c)
		if spec.Role() == doc.RoleDocumentKind && len(c.Places[spec.Name]) == 0 {
			f.Slots, f.WrongSlots = nil, nil // the code follows from the heading, even if an amount has the same digits
		}
		if spec.Name == totals.FieldDue && len(c.Places[spec.Name]) == 0 && payment.IsZeroDerived(c.Fields) {
			f.Slots = nil // a printed zero is another amount, such as the tax
		}
		isDeduction := totals.IsDeductionField(t, spec.Name) ||
			spec.Name == totals.FieldPaid && Same(doc.Money, label, c.Values[totals.FieldTax])
		if isDeduction && len(c.Places[spec.Name]) == 0 {
			p.preferNegativeAmounts(f)
		}
		s.Fields[spec.Name] = f
		for _, at := range f.Slots {
			pages[at.Page] = true
		}
	}
	s.Amounts, s.Outline = p.learnAmounts(t, s), p.learnOutline(t)
	p.learnArithmetic(amountFieldsOf(t), s)
	s.Marks, s.Dismissed = p.issuerMarks(t, c), p.learnDismissed(t, s, c)
	s.Title, s.LaterPages = p.learnTitle(c), p.learnLaterPages()
	s.VATIDs = sortedSet(slices.DeleteFunc(slices.Clone(c.VATIDs), func(m string) bool { return !p.identifiers()[m] }), maxMarks)
	s.Names, s.Notes = p.findName(c.Supplier), p.learnNotes(t, s, c)
	for _, w := range p.words {
		if w.page != p.firstPage() && pages[w.page] {
			s.Vocabulary = append(s.Vocabulary, w.key)
		}
	}
	s.Vocabulary, s.Cells = sortedSet(s.Vocabulary, maxWords), sortedSet(slices.Collect(maps.Keys(p.cells(true))), maxIndexCells)
	return s
}

// issuerMarks returns the confirmation's marks without those that identify the document or its recipient: dates,
// the document's number and the buyer's identifiers.
func (p *Page) issuerMarks(t doc.Type, c Confirmation) []string {
	other := map[string]bool{}
	for _, date := range p.spansOf(dateSpan).all {
		other[MarkOf(date.text)] = true
	}
	for _, spec := range t.Fields {
		if spec.Type == doc.Identifier && spec.Required || spec.Role().Party() == doc.PartyBuyer {
			other[MarkOf(c.Values[spec.Name])] = true
		}
	}
	return sortedSet(slices.DeleteFunc(slices.Clone(c.Marks), func(m string) bool { return other[m] || !p.identifiers()[m] }), maxMarks)
}

// Issuer returns a key for the issuer of the sample's document: its normalised name, or else one of its
// identifiers. It returns "" if there is neither.
func (s *Sample) Issuer() string {
	if key := SupplierKey(s.Supplier); key != "" || len(s.Marks) == 0 {
		return key
	}
	return "#" + s.Marks[0]
}

// ModelPrefix precedes the digest of a sample in the list of models that read a document.
const ModelPrefix = "template@sha256:"

// Digest returns a reference to the sample that does not reveal the ID of its document.
func (s *Sample) Digest() string {
	sum := sha256.Sum256([]byte("layout " + s.ID))
	return hex.EncodeToString(sum[:])
}

// Value returns the confirmed value of a field, or "".
func (s *Sample) Value(field string) string {
	if f := s.Fields[field]; f != nil {
		return f.Value
	}
	return ""
}

func (s *Sample) amount(field string) int64 { return value.Hundredths(s.Value(field)) }

// HasValues reports whether any field of the sample was confirmed.
func (s *Sample) HasValues() bool { return len(s.Fields) > 0 }

// Lacks reports whether a reviewer confirmed that the sample has no value for a field.
func (s *Sample) Lacks(field string) bool { return s.Fields[field] != nil && s.Value(field) == "" }

// sortedSet returns the smallest distinct elements of list, at most limit. It reorders list.
func sortedSet[T cmp.Ordered](list []T, limit int) []T {
	slices.Sort(list)
	list = slices.Compact(list)
	return slices.Clone(list[:min(len(list), limit)])
}

// fingerprint returns the fingerprint of the first page.
func (p *Page) fingerprint() []placedWord { return p.fingerprintOf(p.firstPage(), maxWords) }

func (p *Page) learnField(spec doc.FieldSpec, label string, c Confirmation) *fieldSample {
	f := &fieldSample{Value: canonical(spec.Type, label), Literal: kindOf(spec.Type) == textSpan}
	if spec.Role() == doc.RoleDocumentKind { // follows from the heading; see ConfirmedKinds
		return &fieldSample{Value: f.Value}
	}
	f.Slots = p.findSlots(spec.Type, f.Value, c.Places[spec.Name], c.Shown[spec.Name])
	if read := c.Read[spec.Name]; read != "" && !Same(spec.Type, read, label) {
		f.Wrong = canonical(spec.Type, read)
		f.WrongSlots = p.findSlots(spec.Type, f.Wrong, nil, nil)
	}
	return f
}

// preferNegativeAmounts moves the slots of the deduction f to the places that print it with a minus sign, if there are
// any. Tax is often withheld at the rate of VAT, so the same amount without a sign may be the VAT.
func (p *Page) preferNegativeAmounts(f *fieldSample) {
	if value.Hundredths(f.Value) <= 0 {
		return
	}
	found := firstAndLast(p.findValue(doc.Money, value.Negate(f.Value)), maxSlots)
	for i := range found {
		found[i].format.Negated = true
	}
	if len(found) > 0 {
		f.Slots = p.newSlots(doc.Money, f.Value, found)
	}
}

func canonical(ft doc.FieldType, text string) string {
	if v, ok := value.Canonical(ft, text, value.Hints{Decimal: '.'}); ok {
		return v
	}
	return text
}

// Same reports whether two values of a field type are equal; see [value.Equal].
func Same(ft doc.FieldType, a, b string) bool {
	return value.Equal(ft, a, b)
}

// hasSlots reports whether values of a type are read at a position. Accounts never are, so that no template can
// vouch for an account. The other types are inferred, or read from checkboxes.
func hasSlots(ft doc.FieldType) bool {
	return !slices.Contains([]doc.FieldType{doc.IBAN, doc.Currency, doc.Country, doc.Choice, doc.YesNo, doc.Table}, ft)
}

// findSlots returns the slots of a canonical value: the places that the reviewer pointed at, or else the place that the
// reviewer was shown, or else its best occurrences.
// The other occurrences of a shown value are kept as echoes. Amounts keep all occurrences, among which arithmetic
// chooses.
func (p *Page) findSlots(ft doc.FieldType, want string, pointed, shown []doc.Place) []slot {
	if value.Squash(want) == "" || !hasSlots(ft) {
		return nil
	}
	found := p.findValue(ft, want)
	if ft == doc.Date && len(found) == 0 {
		return p.findDateParts(want)
	}
	if ft == doc.Money && isZero(want) { // a bare 0 within a row is more likely a rate or a quantity
		found = slices.DeleteFunc(found, func(o occurrence) bool {
			return o.span.text == "0" && o.span.rank > 0 || o.span.text != "0" && decimalsOf(o.span.text) == 0
		})
	} else if len(found) == 0 && ft == doc.Money {
		found = p.findValue(ft, value.Negate(want))
		for i := range found {
			found[i].format.Negated = true
		}
	}
	var echoes []occurrence
	if own, _ := p.splitByPlaces(found, pointed); len(own) > 0 {
		found = own
	} else if own, others := p.splitByPlaces(found, shown); len(own) > 0 && ft != doc.Money {
		found, echoes = own, others
	} else {
		found = locate.Best(found, func(o occurrence) locate.Grade { return o.grade })
	}
	found = firstAndLast(found, maxSlots)
	return slices.Concat(p.newSlots(ft, want, found), asEchoes(p.newSlots(ft, want, firstAndLast(echoes, maxSlots-len(found)))))
}

// splitByPlaces divides occurrences into those at one of the places, and the others.
func (p *Page) splitByPlaces(all []occurrence, places []doc.Place) (own, others []occurrence) {
	for _, o := range all {
		if p.isAt(o.span, places) {
			own = append(own, o)
		} else {
			others = append(others, o)
		}
	}
	return own, others
}

// firstAndLast returns at most limit of the occurrences, because headers come first and totals last.
func firstAndLast(all []occurrence, limit int) []occurrence {
	if len(all) <= limit {
		return all
	}
	return slices.Delete(all, limit/2, len(all)-(limit+1)/2)
}

func asEchoes(slots []slot) []slot {
	for i := range slots {
		slots[i].Echo = true
	}
	return slots
}

// newSlots returns the slots for occurrences of the canonical value want.
func (p *Page) newSlots(ft doc.FieldType, want string, found []occurrence) []slot {
	var out []slot
	for _, o := range found {
		s := p.newSlot(kindOf(ft), o.span)
		s.Format, s.Extent = o.format, o.extent
		s.Extent.OmitsSign = signBefore(o.span) != "" && !strings.HasPrefix(want, signBefore(o.span))
		out = append(out, s)
	}
	return out
}

// occurrence is a place where a known value is printed.
type occurrence struct {
	span   *span
	format format
	extent extent
	cells  []hash
	grade  locate.Grade
}

// findValue returns the occurrences of a canonical value that a slot can read, with the format or extent that does so.
func (p *Page) findValue(ft doc.FieldType, want string) (out []occurrence) {
	spans := p.spansOf(kindOf(ft))
	if kindOf(ft) != textSpan {
		for _, s := range spans.withValue(ft, want) {
			if f, ok := formatOf(ft, s.text, want); ok {
				out = append(out, occurrence{span: s, format: f})
			}
		}
		return out
	}
	matches := map[[2]int]locate.Match{} // by row and first token
	for _, m := range slices.Backward(p.index.FindText(want)) {
		matches[[2]int{m.Row, m.Lines[0].At.From}] = m
	}
	for _, s := range spans.all {
		if m, isFound := matches[[2]int{s.row.Index, s.at.From}]; isFound {
			if e, cells, ok := p.extentOf(s, m); ok {
				e.Digits = value.HasDigit(want)
				out = append(out, occurrence{span: s, extent: e, cells: cells, grade: m.Grade})
			}
		}
	}
	return out
}

// findAmount returns the places where an amount, in hundredths, is printed.
func (p *Page) findAmount(amount int64) []occurrence {
	found, known := p.amounts[amount]
	if !known {
		found = p.findValue(doc.Money, value.FromMinor(amount))
		p.amounts[amount] = found
	}
	return found
}

// isAt reports whether s overlaps one of the places.
func (p *Page) isAt(s *span, places []doc.Place) bool {
	return slices.ContainsFunc(places, func(place doc.Place) bool {
		return place.Page == p.pageNumber(s.page) && place.Box.Overlaps(s.row.BoxOf(s.at))
	})
}

// findName returns the places where a supplier's name is printed.
func (p *Page) findName(name string) (out []namePlace) {
	if lettersOf(name) == "" {
		return nil
	}
	for _, o := range p.findValue(doc.Name, name) {
		if len(out) < maxSlots {
			at := p.rectOf(o.span.page, o.span.row.BoxOf(o.span.row.CellOf(o.span.at.From)))
			out = append(out, namePlace{o.cells, at.x0, at.y, at.page - p.firstPage()})
		}
	}
	return out
}

// cells returns the positions of the document's cells by the digest of their letters.
func (p *Page) cells(firstPageOnly bool) map[hash][]rect {
	out := map[hash][]rect{}
	for _, row := range p.rows {
		if firstPageOnly && row.Page != p.firstPage() {
			break
		}
		for _, cell := range row.Cells {
			if key := cellKey(row, cell); key != 0 {
				out[key] = append(out[key], p.rectOf(row.Page, row.BoxOf(cell)))
			}
		}
	}
	return out
}
