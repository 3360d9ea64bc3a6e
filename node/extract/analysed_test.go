package extract

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// extractionLog is empty Knowledge that records the type of each extraction.
type extractionLog []string

func (l *extractionLog) Of(typeName string) lesson.Knowledge {
	*l = append(*l, typeName)
	return lesson.Knowledge{}
}
func (*extractionLog) Models(string) []string         { return nil }
func (*extractionLog) MemoryOf(string) *lesson.Memory { return nil }

func TestSchemaDiscardsNoExtraction(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"type":"object",`+numberAndTotal), jsonschema.AdHocName)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{OCR: noOCR{}})
	for _, heading := range []string{"Invoice", "Delivery note"} {
		var log extractionLog
		words, detection := WordsFromPages(editedInvoice(heading)), Question{Types: types.Shipped(), Knowledge: &log}
		q := Question{Type: typ.Name, Types: append(types.Shipped(), typ), Knowledge: &log}
		_, detected, err := r.AnswerAndDetect(words, q, detection)
		if want := []string{typ.Name, types.Invoice}; err != nil || !slices.Equal(log, want) {
			t.Errorf("%s: extracted as %q, want %q: %v", heading, log, want, err)
		}
		if plain, err := r.Answer(words, detection); err != nil || plain.Result.Type != detected.Name {
			t.Errorf("%s: detected %q, but %q without a schema: %v", heading, detected.Name, plain.Result.Type, err)
		}
	}
}

func TestDetectionIsRepeatedOnlyForOtherTypes(t *testing.T) {
	t.Parallel()
	a := analyse(WordsFromPages(editedInvoice("Invoice")))
	detectAmong := func(q Question) *detection {
		if _, err := a.detectType(q); err != nil {
			t.Fatal(err)
		}
		return a.detected
	}
	first, edited := detectAmong(Question{Types: types.Shipped()}), types.Shipped()
	edited[0].Title = "Edited"
	if detectAmong(Question{Types: types.Shipped()}) != first {
		t.Error("the detection was repeated for the same types")
	}
	if detectAmong(Question{Types: edited}) == first {
		t.Error("the detection was reused for other types")
	}
}
