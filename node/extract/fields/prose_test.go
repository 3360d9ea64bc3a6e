package fields_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// valuesOf gives the values of each field, those of a repeated one one a line.
func valuesOf(fs []doc.Field) map[string]string {
	out, r := map[string]string{}, doc.Result{Fields: fs}
	for _, f := range fs {
		out[f.Name] = doc.JoinValues(r.Values(f.Name))
	}
	return out
}

// TestContractsCutAnywhere: a text that ends in the middle of anything is read as far as it goes.
func TestContractsCutAnywhere(t *testing.T) {
	t.Parallel()
	text := []rune("between the Oak Mill of the Elms & Sons, Inc., d/b/a Ash (\"Company\"), and Dr. J. Fir, III (the “Client”); and (b) 3D Pine AG. Term of this Agreement: two (2) years. Laws of the State of New York.")
	typ := shipped(t, "contract")
	for n := range text {
		for _, f := range fields.Pick(page(string(text[:n]), string(text[n:])), typ) {
			if f.Box == nil || f.Box.Empty() || f.Value == "" {
				t.Fatalf("cut behind %d letters: %+v", n, f)
			}
		}
		fields.Pick(page(string(text[:n])), typ)
		fields.Pick(page(string(text[n:])), typ)
	}
}

// TestLearnRepeated: a scorer learns of a repeated field each of its values, and finds as many as
// there are on documents of vendors that it has not seen.
func TestLearnRepeated(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "crew", Fields: []doc.FieldSpec{{Name: "fee", Type: doc.Money, Repeated: true, Labels: []string{"fee"}}}}
	var lessons []lesson.Lesson
	sheet := func(n int) (doc.Reading, string) {
		lines, fees := []string{"Crew of ship " + string(rune('A'+n))}, []string{}
		for k := range 2 + n%3 {
			fee := string(rune('1'+n%9)) + string(rune('1'+k)) + ".50"
			lines, fees = append(lines, "Fee | "+fee, "Deposit | "+string(rune('1'+k))+"00.00"), append(fees, fee)
		}
		return page(lines...), doc.JoinValues(fees)
	}
	for n := range 12 {
		r, fees := sheet(n)
		lessons = append(lessons, lesson.Lesson{ID: string(rune('a' + n)), Vendor: string(rune('a' + n)), Reading: r, Labels: map[string]string{"fee": fees}})
	}
	m, err := fields.Learn(typ, lessons, lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	r, want := sheet(13)
	got := fields.PickWith(r, typ, lesson.Knowledge{Model: m})
	if d := cmp.Diff(map[string]string{"fee": want}, valuesOf(got)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	for _, f := range got {
		if f.Model != m.Digest() || f.Confidence < 0.5 {
			t.Errorf("%+v was not judged by the model", f)
		}
	}
	if d := fields.Doubts(typ, []lesson.Lesson{{ID: "x", Reading: r, Labels: map[string]string{"fee": want + "\n77.77"}}}); len(d) != 1 {
		t.Errorf("doubts %v: 77.77 stands nowhere", d)
	}
}
