package lesson

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Contribution is what one reviewed document adds to a Memory. Making a Contribution needs the document's words,
// and adding it does not, so a Memory can be rebuilt without reading its documents again. A Contribution must not be
// changed once it has been added.
//
// It depends on earlier documents only through the learned labels that its own document prints; see
// [Memory.IsCurrent].
type Contribution struct {
	// Sample is nil if nobody has confirmed the document's values.
	Sample *template.Sample `json:"sample"`
	// Cut is set if a reviewer has chosen the document's pages; see [LearnCut].
	Cut *template.Sample `json:"cut,omitempty"`
	// Example is set for a document that a model has read or a reviewer has confirmed, if its type relies on layouts.
	Example *induction.Example `json:"example,omitempty"`
	// IsOutdated means that Example was confirmed for an earlier definition of the type. Extraction still reads by it,
	// but it spares no request, because the type may now ask for another format.
	IsOutdated bool `json:"outdated,omitempty"`
	// Audit is set if the document was audited.
	Audit *Audit `json:"audit,omitempty"`
	// Vendor holds the observations of this document alone. It is nil if the issuer is unknown.
	Vendor *VendorMemory `json:"vendor,omitempty"`
	// Wording holds the labels that the document adds, and how each label fared on the document.
	Wording Wording `json:"wording,omitempty"`
	// Text is a Bloom filter of the document's text. It is nil if the document depends on no labels.
	Text []byte `json:"text,omitempty"`
	// Context is the digest of the learned labels with which the document was read.
	Context uint64 `json:"context,omitempty"`

	learned Learned // Vendor and Places only
}

// Learn returns the contribution of the document l, whose fields a reviewer confirmed, as the next document of m. It
// does not change m.
func (m *Memory) Learn(t doc.Type, l Lesson) *Contribution {
	l.Reading.Pages = pageroles.HeadFirst(new(layout.Analysis).Attach(l.Reading.Pages)) // shared by the readers below
	c := &Contribution{}
	if slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return learnsLabels(f) || learnsColumns(f) }) {
		c.Text = newTextFilter(l.Reading)
	}
	c.Context = m.labelDigest(c.Text)
	before := m.printedLabels(c.Text)
	wording := Wording(cloneNestedMap(before))
	wording.Learn(t, l)
	c.Wording = wording.subtract(before)
	r := NewWithLearnedLabels(l.Reading, t, func(string) Wording { return wording }, true)
	c.Sample = learnLayout(r, t, m.withTime(l))
	c.learnVendor(r, t, l)
	if types.ReliesOnLayouts(t.Name) {
		c.Example = induction.Learn(t, l.Reading, AnswerOf(t, m.withTime(l)))
	}
	return c
}

// learnVendor records the values and positions of the document l, which r reads, if c.Sample identifies its issuer.
func (c *Contribution) learnVendor(r *Reader, t doc.Type, l Lesson) {
	if issuer := c.Sample.Issuer(); issuer != "" {
		c.Vendor = &VendorMemory{Issuer: issuer}
		c.learned = c.Vendor.learnDocument(r, t, l)
	}
}

// LearnForm is like Learn for a document whose values no reviewer entered or checked. The contribution has only the
// layout, by which similar documents are recognised as type t, and the values in l.Approved.
func (m *Memory) LearnForm(t doc.Type, l Lesson) *Contribution {
	l.Labels, l.Tables, l.ApprovedTables = nil, nil, nil
	return &Contribution{Sample: learnLayout(nil, t, m.withTime(l))}
}

// LearnCut returns the layouts of the first and later pages of the document id, whose pages a reviewer has chosen.
func LearnCut(id doc.ID, at time.Time, words doc.Reading) *template.Sample {
	straight, _ := layout.Deskew(doc.Reading{Pages: pageroles.HeadFirst(words.Pages)})
	return template.LearnPages(template.NewPage(layout.Arrange(straight)), string(id), at)
}

// withTime gives a lesson without a time one that orders it by its arrival.
func (m *Memory) withTime(l Lesson) Lesson {
	if l.At.IsZero() {
		l.At = time.Unix(int64(m.Templates.Len()), 0)
	}
	return l
}

// IsCurrent reports whether learning the document of c as the next document of m would give c again.
func (m *Memory) IsCurrent(c *Contribution) bool { return m.labelDigest(c.Text) == c.Context }

// Add adds the contribution of a document of type t, and returns what m has learned from it.
func (m *Memory) Add(t doc.Type, c *Contribution) Learned {
	out, labels := c.learned, m.Wording.activeLabels(t)
	out.New, out.DayFirst = m.addVendor(c.Vendor)
	m.addWording(c.Wording)
	if m.Templates == nil {
		m.Templates = &template.Set{}
	}
	if c.Sample != nil {
		m.Templates.Add(c.Sample)
	}
	if c.Cut != nil {
		m.Cuts = cmp.Or(m.Cuts, &template.Set{})
		m.Cuts.Add(c.Cut)
	}
	m.addExample(c)
	m.key.Store(nil)
	out.Labels = slices.DeleteFunc(m.Wording.activeLabels(t), func(l LearnedLabel) bool { return slices.Contains(labels, l) })
	return out
}

// Rebuild returns a new Memory of n documents, which equals the result of adding them to an empty Memory in order.
// It does not change m, but reuses the index of the samples that m already has.
//
// contribute returns the contribution of document i, or nil to leave the document out. It may call Learn, LearnForm
// and IsCurrent on earlier, which represents the preceding documents. Lessons must have a time.
func (m *Memory) Rebuild(n int, contribute func(i int, earlier *Memory) *Contribution) *Memory {
	next := &Memory{}
	var samples, cuts []*template.Sample
	for i := range n {
		if c := contribute(i, next); c != nil {
			next.addVendor(c.Vendor)
			next.addWording(c.Wording)
			if next.addExample(c); c.Sample != nil {
				samples = append(samples, c.Sample)
			}
			if c.Cut != nil {
				cuts = append(cuts, c.Cut)
			}
		}
	}
	next.Templates, next.Cuts = m.Templates.WithSamples(samples), m.Cuts.WithSamples(cuts)
	return next
}

// addVendor adds the observations of one document to its vendor's. It reports whether the vendor was unknown, and
// returns the vendor's date order if that has changed. observed may be nil.
func (m *Memory) addVendor(observed *VendorMemory) (isNew bool, dayFirst *bool) {
	if observed == nil {
		return false, nil
	}
	at, found := m.findVendor(observed.Issuer)
	if !found {
		m.Vendors = slices.Insert(m.Vendors, at, &VendorMemory{Issuer: observed.Issuer})
		if m.own != nil {
			m.own[m.Vendors[at]] = true
		}
	}
	v := m.writableVendor(m.Vendors[at])
	before := v.dayFirst()
	v.add(observed)
	if after := v.dayFirst(); after != nil && (before == nil || *before != *after) {
		dayFirst = after
	}
	return !found, dayFirst
}

// add adds the counts and positions of other to v.
func (v *VendorMemory) add(other *VendorMemory) {
	v.Seen += other.Seen
	addCounts(&v.Lasts, other.Lasts)
	addCounts(&v.Lines, other.Lines)
	addCounts(&v.Notes, other.Notes)
	for field, added := range other.Habits {
		habits := ensureFieldMap(&v.Habits, field)
		for words, a := range added {
			h := habits[words]
			habits[words] = habit{h.N + a.N, (h.X*float64(h.N) + a.X*float64(a.N)) / float64(h.N+a.N)}
		}
	}
}

func addCounts(total *map[string]map[string]int, added map[string]map[string]int) {
	for field, counts := range added {
		for key, n := range counts {
			ensureFieldMap(total, field)[key] += n
		}
	}
}

// addWording adds the labels of one document, and records their outcomes in m.Recent.
func (m *Memory) addWording(added Wording) {
	for field, forms := range added {
		all, recent := ensureFieldMap(&m.Wording, field), ensureFieldMap(&m.Recent, field)
		for form, n := range forms {
			all[form] = CaptionStats{n.Label, all[form].Right + n.Right, all[form].Of + n.Of}
			if n.Of > 0 {
				recent[form] = recent[form]<<1 | uint8(min(n.Right, 1))
			}
		}
		if len(all) > maxLearned {
			Wording{field: all}.keepBest(func(_, form string) int { return all[form].Right })
			maps.DeleteFunc(recent, func(form string, _ uint8) bool { _, kept := all[form]; return !kept })
		}
	}
}

// subtract returns the labels of w that differ from those in before, with the difference of their counts.
func (w Wording) subtract(before Wording) (out Wording) {
	for field, forms := range w {
		for form, n := range forms {
			if old := before[field][form]; n != old {
				ensureFieldMap(&out, field)[form] = CaptionStats{n.Label, n.Right - old.Right, n.Of - old.Of}
			}
		}
	}
	return out
}
