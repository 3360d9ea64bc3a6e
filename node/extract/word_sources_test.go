package extract_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestTextLayerPrevailsOverItsMisreading(t *testing.T) {
	t.Parallel()
	for inImage, want := range map[string]doc.Field{
		"28999528": {Value: "26999528", Source: doc.FromText},
		"79994130": {Value: "79994130", Source: doc.FromOCR},
	} {
		reading := fixturetest.Lines("Kestrel Joinery Ltd", "Permit number: "+inImage, "", "Permit number: 26999528")
		p := &reading.Pages[0]
		p.Source = doc.FromText
		for i, w := range p.Words {
			if w.Text == inImage {
				p.Words[i].Source = doc.FromOCR
			}
		}
		spec := doc.FieldSpec{Name: "number", Type: doc.Identifier, Labels: []string{"Permit number"}}
		got := fixturetest.Field(fields.Pick(reading, doc.Type{Name: "permit", Fields: []doc.FieldSpec{spec}}), "number")
		if got.Value != want.Value || got.Source != want.Source {
			t.Errorf("with %s in an image: got %s from %s, want %s from %s", inImage, got.Value, got.Source, want.Value, want.Source)
		}
	}
}
