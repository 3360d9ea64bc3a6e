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

// Form is a document layout learned from confirmed documents: the labels printed on it and how reliably each field
// is extracted. It is used to recognise new documents and to decide when they need no further review.
type Form struct {
	Printed map[string]int `json:"printed"`         // number of documents per label
	Seen    int            `json:"seen"`            // number of documents
	Right   map[string]int `json:"right,omitempty"` // per field: current streak of correctly extracted documents
}

// AsForm is the check passed by a value whose field was extracted correctly on the latest documents of the same
// form.
const AsForm = "same-form"

// Limits and thresholds for recognising a form.
const (
	maxForms            = 200 // per document type
	printedRows         = 100 // rows at the top of a document that identify its form
	minSharedLabels     = 4   // minimum labels in common
	minFormCoverage     = 0.7 // minimum fraction of the form's usual labels
	minDocumentCoverage = 0.5 // minimum fraction of the document's labels; a short form may be part of a longer one
	minCorrectStreak    = 2   // consecutive correct documents required for AsForm
)

// printedLabels returns the set of normalised labels in the first printedRows rows of a document.
func printedLabels(text *layout.Text) map[string]bool {
	head := *text
	head.Rows = text.Rows[:min(len(text.Rows), printedRows)]
	out := map[string]bool{}
	for _, c := range forms.FindLabels(&head) {
		out[value.Squash(c)] = true
	}
	return out
}

// similarity returns the fraction of the form's usual labels that are in printed, or 0 if the document is a
// different form.
func (f *Form) similarity(printed map[string]bool) float64 {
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
	if shared < minSharedLabels || share < minFormCoverage || float64(known) < minDocumentCoverage*float64(len(printed)) {
		return 0
	}
	return share
}

// FormOf returns the known form that best matches text, or nil, and its similarity.
func (m *Memory) FormOf(text *layout.Text) (best *Form, similarity float64) {
	if m == nil || len(m.Forms) == 0 {
		return nil, 0
	}
	printed := printedLabels(text)
	for _, f := range m.Forms {
		if s := f.similarity(printed); s > similarity {
			best, similarity = f, s
		}
	}
	return best, similarity
}

// RememberForm learns the layout of the document l, whose type a reviewer approved without checking its values, so
// that similar documents are recognised as type t.
func (m *Memory) RememberForm(t doc.Type, l Lesson) {
	l.Labels, l.Tables = nil, nil
	m.key.Store(nil)
	m.learnForm(New(l.Reading, t), t, l)
}

// learnForm records the layout of the confirmed document l and updates, for each field, the number of consecutive
// correct extractions on that layout. r must use everything learned so far, including this document.
func (m *Memory) learnForm(r *Reader, t doc.Type, l Lesson) {
	printed := printedLabels(r.Page.Layout)
	if len(printed) < minSharedLabels {
		return
	}
	next := &Form{Printed: map[string]int{}, Right: map[string]int{}}
	if old, _ := m.FormOf(r.Page.Layout); old != nil { // copy: the old form may be in concurrent use
		next = &Form{Printed: maps.Clone(old.Printed), Seen: old.Seen, Right: maps.Clone(old.Right)}
		m.Forms = slices.DeleteFunc(slices.Clone(m.Forms), func(f *Form) bool { return f == old })
	}
	next.Seen++
	for c := range printed {
		next.Printed[c]++
	}
	for i, spec := range t.Fields {
		if right, known := r.extractsCorrectly(i, spec, l); known && right {
			next.Right[spec.Name]++
		} else if known {
			next.Right[spec.Name] = 0
		}
	}
	m.Forms = append(slices.Clone(m.Forms), next)
	m.Forms = m.Forms[max(0, len(m.Forms)-maxForms):]
}

// extractsCorrectly reports whether the field at index i is extracted with the value that a reviewer confirmed in
// l. known is false if l has no confirmed value for the field.
func (r *Reader) extractsCorrectly(i int, spec doc.FieldSpec, l Lesson) (correct, known bool) {
	if spec.Type == doc.Table {
		k := slices.IndexFunc(l.Tables, func(f doc.Field) bool { return f.Name == spec.Name })
		if k < 0 || !learnsColumns(spec) {
			return false, false
		}
		read, ok := (forms.Reader{Page: r.Page}).Table(r.Page.Fields[i])
		return ok && sameRows(read, l.Tables[k]), true
	}
	confirmed, known := l.Labels[spec.Name]
	cs := r.Choices.Of(i)
	if len(cs) == 0 || cs[0].Score < page.MinScore {
		return confirmed == "", known
	}
	return confirmed != "" && value.Agrees(spec, cs[0].Value, confirmed), known
}

// AsConfirmed adds the check AsForm to those fields in fs that have no failed checks and were extracted correctly
// on the latest reviewed documents with the same layout as text.
func (m *Memory) AsConfirmed(text *layout.Text, fs []doc.Field) {
	form, _ := m.FormOf(text)
	if form == nil {
		return
	}
	for i := range fs {
		if f := &fs[i]; form.Right[f.Name] >= minCorrectStreak && len(f.FailedChecks) == 0 {
			f.Checks = append(slices.Clone(f.Checks), AsForm)
		}
	}
}
