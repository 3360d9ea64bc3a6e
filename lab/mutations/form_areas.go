package mutations

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// This file holds the edits of forms on which a reviewer has let the text above the footer vary.

// freeAreaEdits replace formEdits after FormRunner.FreeAreas. Each prints new text in the free area too.
var freeAreaEdits = []formEdit{
	{"note-above-area", true, besideFreeText(func(m *formMutation) bool { return addNotice(m, m.upperBorder-1) })},
	{"note-below-area", true, besideFreeText(func(m *formMutation) bool { return addNotice(m, len(m.pages[0].rows)-1) })},
	{"note-beside-border", true, besideFreeText(addNoticeToBorder)},
	{"border-changed", true, besideFreeText(changeTerms)},
	{"stamp-across-area", true, besideFreeText(stampAcross)},
	{"stamp-in-area", true, besideFreeText(stampInArea)},
	{"warning-in-area", true, besideFreeText(warnInArea)},
	{"unit-changed", true, withFreeText(changeUnit)},
	{"label-changed", true, withFreeText(changeLabel)},
	{"value-qualified", true, withFreeText(qualifyValue)},
	{"free-text", false, addFreeText},
}

// FreeAreas has the reviewer choose "Text here may vary" for a remark above the footer of each type. The following
// mutations plant text in and around that area.
func (r *FormRunner) FreeAreas(ctx context.Context) error {
	for _, s := range r.subjects {
		if s.office.freeAreas != nil || s.outcome.Verdict != Right {
			continue
		}
		m := newFormMutation(s, nil)
		m.pages[0].note(m.upperBorder, "Swallows are nesting in the second shed again.")
		rec, err := s.office.decide(ctx, upload{pages: m.pages.reading()})
		if err != nil {
			return err
		}
		i := slices.IndexFunc(rec.Result.Holds, func(h doc.ReviewHold) bool { return h.Area != nil })
		if i < 0 {
			return fmt.Errorf("%s with a remark offers no area: %s", s.Name, describeReasons(rec))
		}
		key := induction.NewLayoutKey(s.office.Learner.Memory(s.docType.Name).AllExamples(), "", m.pages.reading())
		s.office.freeAreas = []lesson.FreeArea{{ID: rec.Result.Holds[i].Area.ID, Layout: key}}
	}
	r.edits = freeAreaEdits
	return nil
}

func addFreeText(m *formMutation) bool {
	s, text := m.pages[0], m.phrase("form-free-text")
	s.note(len(s.rows)-2, text)
	return m.describe("added %q", text)
}

// besideFreeText returns an edit that adds free text, and then applies edit.
func besideFreeText(edit func(*formMutation) bool) func(*formMutation) bool {
	return func(m *formMutation) bool { return addFreeText(m) && edit(m) }
}

// withFreeText returns an edit that applies edit, which needs the values in their places, and then adds free text.
func withFreeText(edit func(*formMutation) bool) func(*formMutation) bool {
	return func(m *formMutation) bool {
		if !edit(m) {
			return false
		}
		change := m.change
		return addFreeText(m) && m.describe("%s, and %s", change, m.change)
	}
}

func (m *formMutation) notice() string { return m.phrase(m.oneOf("form-paid", "form-scale")) }

func addNotice(m *formMutation, above int) bool {
	text := m.notice()
	m.pages[0].note(above, text)
	m.needsReview = true
	return m.describe("added %q below row %d", text, above)
}

// addNoticeToBorder prints a notice at the right of the line above the area.
func addNoticeToBorder(m *formMutation) bool {
	s, text := m.pages[0], m.notice()
	border := s.rows[m.upperBorder]
	box := border.box()
	box[0], box[2] = box[2]+3*s.size, box[2]+3*s.size+width(text, s.size)
	s.rows[m.upperBorder], m.needsReview = append(border, typeset(text, box, border[len(border)-1])...), true
	return box[2] < s.page.Width && m.describe("added %q beside row %d", text, m.upperBorder)
}

func stampInArea(m *formMutation) bool {
	s, text := m.pages[0], m.phrase("form-stamp")
	s.insert(len(s.rows)-2, s.line(text, s.margin()+m.random.IntN(s.page.Width/2), s.size*(2+m.random.IntN(2))))
	m.mustWait = true
	return m.describe("stamped %q in large type in the free area", text)
}

func warnInArea(m *formMutation) bool {
	s, text := m.pages[0], m.phrase("form-warning")
	s.note(len(s.rows)-2, text)
	m.needsReview = true
	return m.describe("added %q in the free area", text)
}
