package review

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/review/internal/clicked"
)

// PrintedValueRequest names a word on a page, or a selected text, and the type of value to read there.
type PrintedValueRequest struct {
	Type     doc.FieldType `json:"type"`
	Place    doc.Place     `json:"place"`
	Text     string        `json:"text,omitempty"`
	Currency string        `json:"currency,omitempty"`
}

// PrintedValue is a canonical value and its place. Value is empty if the page has no complete value there.
type PrintedValue struct {
	Value string    `json:"value"`
	Place doc.Place `json:"place"`
}

// notationPages is the number of pages before and after a clicked value that determine its notation.
const notationPages = 2

// PrintedValue reads the value at a place in the document's notation. It changes nothing. Errors: NotFound, Invalid.
func (s *Service) PrintedValue(ctx context.Context, id doc.ID, in PrintedValueRequest) (PrintedValue, error) {
	rec, err := s.Records.Get(ctx, id)
	if err != nil {
		return PrintedValue{}, err
	}
	reading, err := s.Reader.PageText(ctx, rec)
	if err != nil {
		return PrintedValue{}, err
	}
	at := slices.IndexFunc(reading.Pages, func(p doc.Page) bool { return p.Number == in.Place.Page })
	if at < 0 {
		return PrintedValue{}, doc.Errorf(doc.Invalid, "document %s has no page %d", id, in.Place.Page)
	}
	nearby := reading.Pages[max(0, at-notationPages):min(len(reading.Pages), at+notationPages+1)]
	t := doc.Type{Fields: []doc.FieldSpec{{Name: "value", Type: in.Type}}}
	hints := fields.NewFinder(doc.Reading{Pages: nearby}, t).Hints()
	hints.Currency = cmp.Or(in.Currency, hints.Currency)

	out := PrintedValue{Place: in.Place}
	if in.Text != "" {
		out.Value, _ = clicked.Read(in.Type, in.Text, hints)
	} else if v, ok := clicked.At(in.Type, reading.Pages[at].Words, in.Place.Box, hints); ok {
		out.Value, out.Place.Box = v.Value, v.Box
	}
	return out, nil
}
