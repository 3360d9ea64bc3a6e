package lesson

import (
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Memory is what people confirmed about vendors of one document type: which
// values a vendor's documents repeat, and by which words the others stand. It
// raises and lowers candidates, and reads one that is almost a confirmed value, by misread
// letters (slip.go) or a hole in the paper (torn.go), as that value. Of what does not stand on the
// page nothing is found, whatever is remembered. Memory is made again from the lessons
// when one of them is taken back. Not safe for concurrent use while it is written.
type Memory struct {
	Vendors []*VendorMemory `json:"vendors"`
	Wording Wording         `json:"wording,omitempty"`
	Forms   []*Form         `json:"forms,omitempty"` // never changed once they are here

	key atomic.Pointer[string] // of what is remembered; nil until somebody asks
	own map[*VendorMemory]bool // vendors that no other memory has; nil: all
}

// Next gives a memory that begins with what m remembers, and can be added to while others read m. A vendor is
// copied when something is learned of it: that costs the same however many there are.
func (m *Memory) Next() *Memory {
	return &Memory{Vendors: slices.Clone(m.Vendors), Wording: cloned(m.Wording), Forms: m.Forms, own: map[*VendorMemory]bool{}}
}

// mine gives a vendor that may be written to.
func (m *Memory) mine(v *VendorMemory) *VendorMemory {
	if m.own == nil || m.own[v] {
		return v
	}
	next := &VendorMemory{Marks: maps.Clone(v.Marks), Lasts: cloned(v.Lasts), Lines: cloned(v.Lines), Habits: cloned(v.Habits), Notes: cloned(v.Notes), Seen: v.Seen}
	m.Vendors[slices.Index(m.Vendors, v)] = next
	m.own[next] = true
	return next
}

func cloned[V any](all map[string]map[string]V) map[string]map[string]V {
	out := maps.Clone(all)
	for field, m := range all {
		out[field] = maps.Clone(m)
	}
	return out
}

// VendorMemory is one vendor as it was confirmed.
type VendorMemory struct {
	// Marks are what the vendor is known by: VAT numbers, IBANs, telephone and
	// register numbers, and the folded name.
	Marks  map[string]int              `json:"marks"`
	Lasts  map[string]map[string]int   `json:"lasts,omitempty"`  // values by field, with how often
	Lines  map[string]map[string]int   `json:"lines,omitempty"`  // lines of addresses as they were read, by field
	Habits map[string]map[string]habit `json:"habits,omitempty"` // places by field
	Notes  map[string]map[string]int   `json:"notes,omitempty"`  // what else was seen of a field, with how often, see noted
	Seen   int                         `json:"seen"`             // documents
}

// What is noted of a field of a vendor, beside runMarks.
const (
	noteFound   = "found"   // the confirmed value was a candidate
	noteMissed  = "missed"  // and not the one that the rules would take
	noteRounded = "rounded" // it was the rounded form of another amount
	noteExact   = "exact"   // it had a rounded form on the document
)

// habit is where a field's value stood.
type habit struct {
	N int     `json:"n"`
	X float64 `json:"x"` // mean centre of the page's width, 0..1
}

// NewMemory remembers lessons.
func NewMemory(t doc.Type, lessons []Lesson) *Memory {
	m := &Memory{}
	for _, l := range lessons {
		m.Remember(t, l)
	}
	return m
}

// Key names what is remembered. It is made once after each change.
func (m *Memory) Key() string {
	if k := m.key.Load(); k != nil {
		return *k
	}
	key := keyOf(m)
	m.key.Store(&key)
	return key
}

// Remember adds a document whose fields a person confirmed, and says what that taught.
func (m *Memory) Remember(t doc.Type, l Lesson) Learned {
	if m.Wording == nil {
		m.Wording = Wording{}
	}
	before := m.Wording.used(t)
	m.Wording.Learn(t, l)
	m.key.Store(nil)
	r := NewTaught(l.Reading, t, func(string) Wording { return m.Wording }, true)
	m.learnForm(r, t, l)
	out := m.remember(r, t, l)
	out.Labels = slices.DeleteFunc(m.Wording.used(t), func(l LearnedLabel) bool { return slices.Contains(before, l) })
	return out
}

func (m *Memory) remember(r *Reader, t doc.Type, l Lesson) (out Learned) {
	marks, name := r.marks(), value.Fold(sellerOf(t, l.Labels))
	if name != "" {
		marks = append(marks, "name "+name)
	}
	if len(marks) == 0 {
		return out
	}
	m.key.Store(nil)
	v := m.find(marks, r, name)
	if v == nil {
		v, out.New = &VendorMemory{Marks: map[string]int{}}, true
		m.Vendors = append(m.Vendors, v)
		if m.own != nil {
			m.own[v] = true
		}
	}
	v = m.mine(v)
	wrote := v.dayFirst()
	v.Seen++
	for _, k := range marks {
		v.Marks[k]++
	}
	for i, spec := range t.Fields {
		if label := l.Labels[spec.Name]; label != "" && remembers(spec) {
			missed := v.Notes[spec.Name][noteMissed]
			v.learn(r, i, label, l.Places[spec.Name])
			v.learnWriting(r, spec, label)
			if len(l.Places[spec.Name]) > 0 && v.Notes[spec.Name][noteMissed] > missed && len(v.Habits[spec.Name]) > 0 {
				out.Places = append(out.Places, spec.Name)
			}
		}
	}
	out.Vendor = sellerOf(t, l.Labels)
	if now := v.dayFirst(); now != nil && (wrote == nil || *wrote != *now) {
		out.DayFirst = now
	}
	return out
}

// learn adds the confirmed value of field i of a document: the value itself where
// a vendor's documents repeat it, and where on the page it stands. Where a person pointed at it, an
// equal one elsewhere is none of its places.
func (v *VendorMemory) learn(r *Reader, i int, label string, places []doc.Place) {
	spec := r.Page.Fields[i]
	if repeats(spec.Type) {
		value, _ := value.Canonical(spec.Type, label, r.Page.Hints)
		count(&v.Lasts, spec.Name, value)
	}
	if amount, ok := value.Minor(label); ok && spec.Type == doc.Money {
		switch r.Choices.Sums.Facts().Twin[amount] {
		case 1:
			count(&v.Notes, spec.Name, noteRounded)
		case -1:
			count(&v.Notes, spec.Name, noteExact)
		}
	}
	list, want := r.Choices.Of(i), value.CompareForm(spec.Type, label)
	same := func(c page.Scored) bool { return value.CompareForm(spec.Type, c.Value) == want }
	if k := slices.IndexFunc(list, same); k >= 0 {
		count(&v.Notes, spec.Name, noteFound)
		if k > 0 {
			count(&v.Notes, spec.Name, noteMissed)
		}
		count(&v.Lines, spec.Name, list[k].Lines...)
		count(&v.Notes, spec.Name, r.runMarks(&list[k])...)
	} else if k := slices.IndexFunc(list, func(c page.Scored) bool { return value.MisreadOf(c.Value, label) }); k >= 0 {
		count(&v.Lines, spec.Name, value.LinesLike(list[k].Lines, label)...)
		count(&v.Notes, spec.Name, r.runMarks(&list[k])...)
	}
	seen := map[string]bool{}
	for _, c := range slices.DeleteFunc(slices.Clone(list), func(c page.Scored) bool { return !same(c) }) {
		for _, at := range r.positions(shown(r.equals(c.Candidate), places, func(c page.Candidate) (int, doc.Box) { return c.Page, c.Box })) {
			if habits := of(&v.Habits, spec.Name); !seen[at.words] {
				h := habits[at.words]
				habits[at.words], seen[at.words] = habit{h.N + 1, (h.X*float64(h.N) + at.x) / float64(h.N+1)}, true
			}
		}
	}
}

func count(by *map[string]map[string]int, field string, what ...string) {
	for _, w := range what {
		of(by, field)[w]++
	}
}

// of gives what is kept of a field, to be added to.
func of[M ~map[string]map[string]V, V any](by *M, field string) map[string]V {
	if *by == nil {
		*by = M{}
	}
	if (*by)[field] == nil {
		(*by)[field] = map[string]V{}
	}
	return (*by)[field]
}

// remembers says whether anything is learned of a field. An account is none: one that was confirmed once would vouch for
// itself ever after, and a thief's would.
func remembers(spec doc.FieldSpec) bool {
	return spec.Type != doc.Table && spec.Type != doc.IBAN && !spec.Repeated
}

// repeats says whether a vendor's documents repeat values of this type.
func repeats(ft doc.FieldType) bool {
	switch ft {
	case doc.Money, doc.Number, doc.Date, doc.Identifier, doc.Percent, doc.Table:
		return false
	}
	return true
}

// sellerOf gives the name of the vendor among confirmed values.
func sellerOf(t doc.Type, labels map[string]string) string {
	for _, spec := range t.Fields {
		if spec.Type == doc.Name && (spec.Hint == "top" || strings.HasPrefix(spec.Hint, "seller")) {
			return labels[spec.Name]
		}
	}
	return ""
}

// position is where a value stands: the words before it on its row, or over it.
type position struct {
	words string
	x     float64
}

// equals gives c with all candidates of its type and value.
func (r *Reader) equals(c page.Candidate) (out []page.Candidate) {
	for _, o := range r.Page.Candidates {
		if o.Type == c.Type && o.Value == c.Value {
			out = append(out, o)
		}
	}
	return append(out, c)
}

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
		w, _ := r.Page.Extent(r.Page.Layout.Pages[o.Page])
		out = append(out, position{strings.Join(words, ""), float64(o.Box[0]+o.Box[2]) / 2 / float64(max(w, 1))})
	}
	return out
}

// VendorOf gives the known vendor of a document, or nil.
func (m *Memory) VendorOf(r *Reader) *VendorMemory {
	if m == nil || len(m.Vendors) == 0 {
		return nil
	}
	return m.find(r.marks(), r, "")
}
