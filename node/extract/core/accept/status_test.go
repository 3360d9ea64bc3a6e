package accept

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// A cell is stored without evidence, and must keep its status all the same.
func TestStatusOf_IsTheSameForFieldsAndCells(t *testing.T) {
	t.Parallel()
	with := func(source doc.Source, reasons ...*Reason) doc.Field {
		f := doc.Field{Name: "a", Type: doc.Text, Value: "1", Confidence: 0.5, Source: source, Box: &doc.Box{0, 0, 9, 9}}
		for _, r := range reasons {
			Record(&f, r)
		}
		return f
	}
	invented, unprinted := with(doc.FromLLMCloud), with(doc.FromXML)
	Check(&invented, FoundOnPage, false)
	Check(&unprinted, FoundOnPage, false)
	for i, c := range []struct {
		field doc.Field
		want  doc.ValueStatus
	}{
		{with(doc.FromText, ReadersAgree), doc.ValueConfirmed},
		{with(doc.FromText), doc.ValuePrinted},
		{with(doc.FromText, WeakContext), doc.ValuePrinted},
		{with(doc.FromText, ModelTaught), doc.ValuePrinted},
		{with(doc.FromText, GuessedLabel, ModelAgrees), doc.ValuePrinted},
		{with(doc.FromLLMCloud, Inferred), doc.ValueDerived},
		{with(doc.FromText, GuessedLabel), doc.ValueGuessed},
		{with(doc.FromLLMCloud, Inferred, PassageDiffers), doc.ValueDisputed},
		{with(doc.FromLLMCloud, TwoReadings), doc.ValueDisputed},
		{with(doc.FromLLMCloud, TwoReadings, UsualReading), doc.ValuePrinted},
		{unprinted, doc.ValueDisputed},
		{invented, doc.ValueNotOnPage},
	} {
		fs := Decide(doc.Type{}, []doc.Field{c.field, {Name: "t", Type: doc.Table, Rows: [][]doc.Field{{c.field}}}})
		if field, cell := StatusOf(fs[0]), StatusOf(fs[1].Rows[0][0]); field != c.want || cell != c.want {
			t.Errorf("case %d: the field is %s and the cell %s, want %s", i, field, cell, c.want)
		}
	}
}
