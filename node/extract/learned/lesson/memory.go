package lesson

import (
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Memory holds what was learned from reviews about the vendors of one document type. For each vendor, it stores
// the values that the vendor's documents repeat and the words printed next to other values.
//
// Templates identifies a document's vendor and layout, and reads born-digital documents in a known layout. For the
// vendor's other documents, extraction uses Vendors to adjust the scores of candidate values. Memory also corrects a candidate that differs
// from a confirmed value only by OCR errors (misread.go) or a hole in the paper (torn.go). It never supplies a
// value that is not on the page.
//
// Memory is the sum of one Contribution for each document. When a review is withdrawn, it is rebuilt from the
// remaining contributions. It is not safe for concurrent use while being written.
type Memory struct {
	Vendors []*VendorMemory `json:"vendors"` // ordered by Issuer
	// Wording holds the learned field labels.
	Wording Wording `json:"wording,omitempty"`
	// Recent holds the latest outcomes of each label in Wording, one bit each, the newest lowest; 1 means right.
	Recent map[string]map[string]uint8 `json:"recent,omitempty"`
	// Templates holds a layout sample of each reviewed document.
	Templates *template.Set `json:"templates,omitempty"`
	// Cuts holds the page layouts of each document whose first and last pages a reviewer has chosen. Only the splitter reads them.
	Cuts *template.Set `json:"-"`
	// Examples holds the answered and reviewed documents of a user's type that may take the place of a language model,
	// oldest first. Audits holds the outcomes of the audited ones.
	Examples []*induction.Example `json:"-"`
	Audits   []Audit              `json:"-"`

	confirmed []*induction.Example // see ReadByConfirmed
	free      []FreeArea           // see WithFreeAreas
	shown     []*induction.Example // see WithPlaces

	key atomic.Pointer[string] // cached result of Fingerprint, or nil
	own map[*VendorMemory]bool // vendors not shared with another Memory; nil means all
}

// Clone returns a copy-on-write copy of m that can be updated while m is being read. A vendor is copied only when
// it changes, so the cost of an update does not grow with the number of vendors.
func (m *Memory) Clone() *Memory {
	return &Memory{
		Vendors: slices.Clone(m.Vendors), Wording: cloneNestedMap(m.Wording), Recent: cloneNestedMap(m.Recent),
		Templates: m.Templates.Clone(), Examples: slices.Clip(m.Examples), own: map[*VendorMemory]bool{},
		Cuts: m.Cuts.Clone(), Audits: slices.Clip(m.Audits), confirmed: slices.Clip(m.confirmed),
	}
}

// writableVendor implements copy-on-write for vendor records. It returns v if m owns it; otherwise it replaces v
// in m with a copy and returns the copy.
func (m *Memory) writableVendor(v *VendorMemory) *VendorMemory {
	if m.own == nil || m.own[v] {
		return v
	}
	next := &VendorMemory{Issuer: v.Issuer, Lasts: cloneNestedMap(v.Lasts), Lines: cloneNestedMap(v.Lines), Habits: cloneNestedMap(v.Habits), Notes: cloneNestedMap(v.Notes), Seen: v.Seen}
	m.Vendors[slices.Index(m.Vendors, v)] = next
	m.own[next] = true
	return next
}

func cloneNestedMap[V any](all map[string]map[string]V) map[string]map[string]V {
	out := maps.Clone(all)
	for field, m := range all {
		out[field] = maps.Clone(m)
	}
	return out
}

// VendorMemory holds what was learned about one vendor from reviewed documents. In the nested maps, the outer key
// is the field name.
type VendorMemory struct {
	// Issuer is the key under which layout templates identify the vendor.
	Issuer string `json:"issuer"`

	Lasts  map[string]map[string]int   `json:"lasts,omitempty"`  // how often reviewers confirmed each value
	Lines  map[string]map[string]int   `json:"lines,omitempty"`  // how often each address line was read
	Habits map[string]map[string]habit `json:"habits,omitempty"` // where the value appeared, keyed by the words before it
	Notes  map[string]map[string]int   `json:"notes,omitempty"`  // counts of other observations, such as noteFound
	Seen   int                         `json:"seen"`             // number of documents
}

// Keys of VendorMemory.Notes, in addition to those from runMarks.
const (
	noteFound   = "found"   // the confirmed value was a candidate
	noteMissed  = "missed"  // it was a candidate, but not the rules' first choice
	noteRounded = "rounded" // it was the rounded form of another amount
	noteExact   = "exact"   // a rounded form of it was also printed
)

// habit records how often a field's value appeared after certain words on a vendor's documents, and where.
type habit struct {
	// N is the number of occurrences.
	N int     `json:"n"`
	X float64 `json:"x"` // mean centre as a fraction of the page width
}

// NewMemory builds a Memory by learning from lessons, which are reviewed documents of type t. It learns their
// vendors, field labels and layouts.
func NewMemory(t doc.Type, lessons []Lesson) *Memory {
	m := &Memory{}
	for _, l := range lessons {
		m.Remember(t, l)
	}
	return m
}

// Fingerprint returns a fingerprint of the contents of m. It is cached until m changes.
func (m *Memory) Fingerprint() string {
	if k := m.key.Load(); k != nil {
		return *k
	}
	key := keyOf([]any{m.Vendors, m.Wording}, m.Templates.Digest())
	if m.Cuts.Len() > 0 {
		key = keyOf(m.Cuts.Digest(), key)
	}
	if len(m.free) > 0 {
		key = keyOf(m.free, key)
	}
	if len(m.shown) > 0 {
		key = keyOf(m.shown, key)
	}
	m.key.Store(&key)
	return key
}

// Remember adds a document whose fields a reviewer confirmed, and returns what was learned from it.
func (m *Memory) Remember(t doc.Type, l Lesson) Learned { return m.Add(t, m.Learn(t, l)) }

// learnDocument records the values and positions of the confirmed document l, which r reads.
func (v *VendorMemory) learnDocument(r *Reader, t doc.Type, l Lesson) (out Learned) {
	v.Seen++
	for i, spec := range t.Fields {
		if label := l.Labels[spec.Name]; label != "" && isMemorisable(spec) {
			missed := v.Notes[spec.Name][noteMissed]
			places := l.Places[spec.Name]
			if template.IsForm(t) { // elsewhere, the model weighs all positions
				places = l.placesOf(spec.Name)
			}
			v.learnField(r, i, label, places)
			v.learnConventions(r, spec, label)
			if len(l.Places[spec.Name]) > 0 && v.Notes[spec.Name][noteMissed] > missed && len(v.Habits[spec.Name]) > 0 {
				out.Places = append(out.Places, spec.Name)
			}
		}
	}
	v.learnCellConventions(l)
	out.Vendor = confirmedSellerName(t, l.Labels)
	return out
}

// learnField learns from the value that a reviewer confirmed for one field of this vendor's document. field is an
// index into the document type's fields. It records the value's position on the page. It also records the value
// itself if it is of a kind that vendors repeat, such as an address. places lists any page regions that the
// reviewer pointed to; equal values elsewhere are ignored.
func (v *VendorMemory) learnField(r *Reader, field int, confirmed string, places []doc.Place) {
	spec := r.Page.Fields[field]
	if isConstantPerVendor(spec.Type) {
		value, _ := value.Canonical(spec.Type, confirmed, r.Page.Hints)
		incrementCounts(&v.Lasts, spec.Name, value)
	}
	if amount, ok := value.Minor(confirmed); ok && spec.Type == doc.Money {
		switch r.Choices.Sums.Facts().Twin[amount] {
		case 1:
			incrementCounts(&v.Notes, spec.Name, noteRounded)
		case -1:
			incrementCounts(&v.Notes, spec.Name, noteExact)
		}
	}
	list, want := r.Choices.Candidates(field), value.CompareForm(spec.Type, confirmed)
	same := func(c page.Scored) bool { return value.CompareForm(spec.Type, c.Value) == want }
	if k := slices.IndexFunc(list, same); k >= 0 {
		incrementCounts(&v.Notes, spec.Name, noteFound)
		if k > 0 {
			incrementCounts(&v.Notes, spec.Name, noteMissed)
		}
		incrementCounts(&v.Lines, spec.Name, list[k].Lines...)
		incrementCounts(&v.Notes, spec.Name, r.runMarks(&list[k])...)
	} else if k := slices.IndexFunc(list, func(c page.Scored) bool { return value.MisreadOf(c.Value, confirmed) }); k >= 0 {
		incrementCounts(&v.Lines, spec.Name, value.LinesLike(list[k].Lines, confirmed)...)
		incrementCounts(&v.Notes, spec.Name, r.runMarks(&list[k])...)
	}
	seen := map[string]bool{}
	for _, c := range slices.DeleteFunc(slices.Clone(list), func(c page.Scored) bool { return !same(c) }) {
		for _, at := range r.positions(filterByPlaces(r.equalCandidates(c.Candidate), places, func(c page.Candidate) (int, doc.Box) { return c.Page, c.Box })) {
			if habits := ensureFieldMap(&v.Habits, spec.Name); !seen[at.words] {
				h := habits[at.words]
				habits[at.words], seen[at.words] = habit{h.N + 1, (h.X*float64(h.N) + at.x) / float64(h.N+1)}, true
			}
		}
	}
}

// incrementCounts increments (*counts)[field][key] for each of keys, allocating maps as needed.
func incrementCounts(counts *map[string]map[string]int, field string, keys ...string) {
	for _, w := range keys {
		ensureFieldMap(counts, field)[w]++
	}
}

// ensureFieldMap returns (*outer)[field], allocating both maps as needed.
func ensureFieldMap[M ~map[string]map[string]V, V any](outer *M, field string) map[string]V {
	if *outer == nil {
		*outer = M{}
	}
	if (*outer)[field] == nil {
		(*outer)[field] = map[string]V{}
	}
	return (*outer)[field]
}

// isMemorisable reports whether a field's values and positions may be learned for each vendor. It is false for
// tables, repeated fields and bank accounts. If bank accounts were learned, an account that was confirmed once
// would be trusted from then on, even a fraudster's.
func isMemorisable(spec doc.FieldSpec) bool {
	return spec.Type != doc.Table && spec.Type != doc.IBAN && !spec.Repeated
}

// isConstantPerVendor reports whether values of type ft usually repeat across a vendor's documents.
func isConstantPerVendor(ft doc.FieldType) bool {
	switch ft {
	case doc.Money, doc.Number, doc.Date, doc.Identifier, doc.Percent, doc.Table:
		return false
	}
	return true
}

// confirmedSellerName returns the vendor's name from a reviewer's confirmed values, keyed by field name, or "".
func confirmedSellerName(t doc.Type, confirmed map[string]string) string {
	for _, spec := range t.Fields {
		if spec.Type == doc.Name && (spec.Role() == doc.RoleLetterhead || spec.Role().Party() == doc.PartySeller) {
			return confirmed[spec.Name]
		}
	}
	return ""
}

// position locates a value by the words before it on its row and its horizontal centre, as a fraction of the page
// width.
type position struct {
	words string
	x     float64
}

// equalCandidates returns every occurrence of the value of c in the document, that is, all candidates with the
// same type and value. c itself is appended at the end.
func (r *Reader) equalCandidates(c page.Candidate) (out []page.Candidate) {
	for _, o := range r.Page.Candidates {
		if o.Type == c.Type && o.Value == c.Value {
			out = append(out, o)
		}
	}
	return append(out, c)
}

// positions returns the position of each candidate, using up to four preceding words.
func (r *Reader) positions(all []page.Candidate) []position {
	var out []position
	for _, o := range all {
		rw := r.Page.Layout.Rows[o.Row]
		var words []string
		for k := o.At.From - 1; k >= 0 && len(words) < 4; k-- {
			if w := shapeOf(rw.Tokens[k]); w != "" && !strings.HasPrefix(w, "#") {
				words = append(words, w)
			}
		}
		slices.Reverse(words)
		w, _ := r.Page.PageSize(r.Page.Layout.Pages[o.Page])
		out = append(out, position{strings.Join(words, ""), float64(o.Box[0]+o.Box[2]) / 2 / float64(max(w, 1))})
	}
	return out
}

// VendorOf returns the known vendor of the document in r, or nil.
func (m *Memory) VendorOf(r *Reader) *VendorMemory {
	if m == nil || len(m.Vendors) == 0 {
		return nil
	}
	return m.Vendor(m.Match(r.Page.Layout))
}

// Vendor returns the memory of the issuer that match identifies, or nil. m may be nil.
func (m *Memory) Vendor(match *template.Match) *VendorMemory {
	if m == nil {
		return nil
	}
	if at, found := m.findVendor(match.Issuer); found {
		return m.Vendors[at]
	}
	return nil
}

// findVendor returns the position of an issuer in m.Vendors, or where it would be inserted.
func (m *Memory) findVendor(issuer string) (at int, found bool) {
	return slices.BinarySearchFunc(m.Vendors, issuer, func(v *VendorMemory, issuer string) int { return strings.Compare(v.Issuer, issuer) })
}
