package read

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

func TestPagesAsPart_ReusesValidReadings(t *testing.T) {
	t.Parallel()
	source := func(kind decode.Kind, pages ...doc.Page) Source {
		return Source{decode.Input{Name: "scans/post.pdf"}, File{Kind: kind, Reading: doc.Reading{Pages: pages}}}
	}
	form := doc.Page{Number: 1, Form: []doc.Field{{Name: "iban", Page: 1}}}
	pdf := source(decode.KindPDF, form)
	pages := []decode.SourcePage{{Source: 1, Page: 1}, {Source: 0, Page: 1}}
	r := New(Config{})

	part := r.PagesAsPart([]Source{pdf, source(decode.KindJPEG, doc.Page{Number: 1, Width: 3000, Height: 4000, Rotation: 270, Turned: 180})}, pages)
	if part.Reading == nil || part.Name != "post, joined.pdf" {
		t.Fatalf("%s has the reading %v", part.Name, part.Reading)
	}
	if photo, second := part.Reading.Pages[0], part.Reading.Pages[1]; photo.DPI != 200 || photo.Rotation != 180 || second.Number != 2 || second.Form[0].Page != 2 || form.Form[0].Page != 1 {
		t.Errorf("the pages are %+v and %+v", photo, second)
	}
	for name, other := range map[string]Source{
		"was not read":         source(decode.KindPDF),
		"is read at 300 dpi":   source(decode.KindTIFF, doc.Page{Width: 4960, Height: 7016, DPI: 600}),
		"has too many pixels":  source(decode.KindJPEG, doc.Page{Width: 6000, Height: 8000}),
		"has a form field too": pdf,
	} {
		if r.PagesAsPart([]Source{pdf, other}, pages).Reading != nil {
			t.Errorf("the reading is reused although a file %s", name)
		}
	}
}
