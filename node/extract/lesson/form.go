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

// Form is a document layout that was learned from reviewed documents. It records the labels printed in that layout
// and how reliably each field is extracted from it. It is used to recognise new documents with the same layout and
// to decide when they need no review.
type Form struct {
	Printed map[string]int `json:"printed"`         // by label: number of documents that showed the label
	Seen    int            `json:"seen"`            // number of reviewed documents with this layout
	Right   map[string]int `json:"right,omitempty"` // by field name: number of consecutive documents on which the field was extracted correctly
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

// similarity rates, from 0 to 1, how closely a document matches the learned layout f. printed is the set of labels
// on the document. The result is the fraction of the layout's usual labels that are in printed. It is 0 if the two
// have too few labels in common.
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

// FormOf returns the learned document layout that best matches text, and their similarity from 0 to 1. best is nil
// if no layout matches.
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

// RememberForm learns the layout of the reviewed document l, so that similar documents are recognised as type t.
// It is used when a reviewer approved the document's type without checking its values.
func (m *Memory) RememberForm(t doc.Type, l Lesson) {
	l.Labels, l.Tables = nil, nil
	m.key.Store(nil)
	m.learnForm(New(l.Reading, t), t, l)
}

// learnForm records the layout of the reviewed document l. For each field, it also updates the number of
// consecutive documents with that layout on which extraction was correct. r is the Reader that extracts l for this
// test. It must already use everything learned so far, including from l.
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
	cs := r.Choices.Candidates(i)
	if len(cs) == 0 || cs[0].Score < page.MinScore {
		return confirmed == "", known
	}
	return confirmed != "" && value.MatchesLabel(spec, cs[0].Value, confirmed), known
}

// MarkReliableFields marks the extracted fields in fs that have proved reliable on documents with the same layout as
// text. A field is reliable if it was extracted correctly on the latest reviewed documents with that layout. The
// mark is the entry AsForm in the field's Checks. Fields with a failed check are not marked.
func (m *Memory) MarkReliableFields(text *layout.Text, fs []doc.Field) {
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
