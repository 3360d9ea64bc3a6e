package lesson

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/forms"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Form is a kind of paper as people confirmed it: what is printed on each sheet, and how well its fields are read by now. It
// says what a new sheet is, and when nobody else need be asked about it.
type Form struct {
	Printed map[string]int `json:"printed"`         // captions, with on how many documents
	Seen    int            `json:"seen"`            // documents
	Right   map[string]int `json:"right,omitempty"` // by field: how many of the latest in a row are read as somebody confirmed them
}

// AsForm is the check that a value is read where it was on the last documents of the same form, and was right there.
const AsForm = "same-form"

// Bounds of what makes a form known.
const (
	mostForms   = 200 // of a type
	printedRows = 100 // at the top of a document say which one it is
	leastShared = 4   // captions
	sameForm    = 0.7 // of the captions that all documents of a form have
	knownForm   = 0.5 // of the captions of a new document: a short form may be a part of a longer one
	rightEnough = 2   // documents in a row
)

// printedOn gives the captions of a document.
func printedOn(text *layout.Text) map[string]bool {
	head := *text
	head.Rows = text.Rows[:min(len(text.Rows), printedRows)]
	out := map[string]bool{}
	for _, c := range forms.Captions(&head) {
		out[value.Squash(c)] = true
	}
	return out
}

// like says how much of a form a document has, 0 where it is another one.
func (f *Form) like(printed map[string]bool) float64 {
	all, shared, known := 0, 0, 0
	for c, n := range f.Printed {
		if 4*n >= 3*f.Seen {
			all++
			if printed[c] {
				shared++
			}
		}
		if printed[c] {
			known++
		}
	}
	share := float64(shared) / float64(max(1, all))
	if shared < leastShared || share < sameForm || float64(known) < knownForm*float64(len(printed)) {
		return 0
	}
	return share
}

// FormOf gives the confirmed form that a document has, nil for none, and how much of it.
func (m *Memory) FormOf(text *layout.Text) (best *Form, like float64) {
	if m == nil || len(m.Forms) == 0 {
		return nil, 0
	}
	printed := printedOn(text)
	for _, f := range m.Forms {
		if s := f.like(printed); s > like {
			best, like = f, s
		}
	}
	return best, like
}

// RememberForm adds a document that a person approved as one of the type, and at whose values nobody looked.
func (m *Memory) RememberForm(t doc.Type, l Lesson) {
	l.Labels, l.Tables = nil, nil
	m.key.Store(nil)
	m.learnForm(New(l.Reading, t), t, l)
}

// learnForm adds a document whose fields a person confirmed. r reads it with all that was learned, this document included.
func (m *Memory) learnForm(r *Reader, t doc.Type, l Lesson) {
	printed := printedOn(r.Page.Layout)
	if len(printed) < leastShared {
		return
	}
	next := &Form{Printed: map[string]int{}, Right: map[string]int{}}
	if old, _ := m.FormOf(r.Page.Layout); old != nil { // others read with the old one
		next = &Form{Printed: maps.Clone(old.Printed), Seen: old.Seen, Right: maps.Clone(old.Right)}
		m.Forms = slices.DeleteFunc(slices.Clone(m.Forms), func(f *Form) bool { return f == old })
	}
	next.Seen++
	for c := range printed {
		next.Printed[c]++
	}
	for i, spec := range t.Fields {
		if right, known := r.readsRight(i, spec, l); known && right {
			next.Right[spec.Name]++
		} else if known {
			next.Right[spec.Name] = 0
		}
	}
	m.Forms = append(slices.Clone(m.Forms), next)
	m.Forms = m.Forms[max(0, len(m.Forms)-mostForms):]
}

// readsRight says whether a field is read as somebody confirmed it; known is false where nobody said what is right.
func (r *Reader) readsRight(i int, spec doc.FieldSpec, l Lesson) (right, known bool) {
	if spec.Type == doc.Table {
		k := slices.IndexFunc(l.Tables, func(f doc.Field) bool { return f.Name == spec.Name })
		if k < 0 || !learnsColumns(spec) {
			return false, false
		}
		read, ok := (forms.Reader{Page: r.Page}).Table(r.Page.Fields[i])
		return ok && sameRows(read, l.Tables[k]), true
	}
	label, known := l.Labels[spec.Name]
	cs := r.Choices.Of(i)
	if len(cs) == 0 || cs[0].Score < page.MinScore {
		return label == "", known
	}
	return label != "" && value.Agrees(spec, cs[0].Value, label), known
}

// AsConfirmed marks the fields that are read as they were right on the last documents of the same form.
func (m *Memory) AsConfirmed(text *layout.Text, fs []doc.Field) {
	form, _ := m.FormOf(text)
	if form == nil {
		return
	}
	for i := range fs {
		if f := &fs[i]; form.Right[f.Name] >= rightEnough && len(f.FailedChecks) == 0 {
			f.Checks = append(slices.Clone(f.Checks), AsForm)
		}
	}
}
