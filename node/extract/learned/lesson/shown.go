package lesson

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

// WithPlaces returns a view of m, which may be nil, with the examples of a type's places. They are kept apart from the
// confirmed examples, so they verify no value and explain no text. Neither m nor the view may be changed afterwards.
func WithPlaces(m *Memory, examples []*induction.Example) *Memory {
	if len(examples) == 0 {
		return m
	}
	view := &Memory{}
	if m != nil {
		view = m.view()
	}
	view.shown = examples
	return view
}

// ReadPlaces reads a document of type t by the examples of WithPlaces. m may be nil.
func ReadPlaces(m *Memory, t doc.Type, words doc.Reading) induction.Reading {
	if m == nil {
		return induction.Reading{}
	}
	return induction.Read(m.shown, t, "", words, nil)
}
