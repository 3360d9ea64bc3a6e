package fields_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestGenericDocumentHasTables(t *testing.T) {
	t.Parallel()
	const header = "Test         Result   Unit     Reference\n"
	got := fields.Pick(fixturetest.Pages(
		"Riverside Clinic - Lab Report\nPatient Name: Jane Roe\nMRN: 445566\n\n"+header+"Glucose      92       mg/dL    70-99\nCholesterol  210      mg/dL    <200",
		header+"Sodium       140      mmol/L   135-145\nPotassium    4.1               3.5-5.0",
	), fixturetest.Type(t, "generic"))
	var names []string
	for _, f := range got {
		names = append(names, f.Name)
	}
	if want := []string{"table", "patient_name", "mrn"}; !slices.Equal(names, want) {
		t.Errorf("the fields are %q, want %q", names, want)
	}
	want := []string{"Glucose|92|mg/dL|70-99", "Cholesterol|210|mg/dL|<200", "Sodium|140|mmol/L|135-145", "Potassium|4.1||3.5-5.0"}
	if rows := rowsAs(fixturetest.Field(got, "table"), "test", "result", "unit", "reference"); !slices.Equal(rows, want) {
		t.Errorf("the rows are %q", rows)
	}
}

func TestDefinedTableTakesRuledCells(t *testing.T) {
	t.Parallel()
	reading := fixturetest.Pages("Task     Part     Room\nCheck    Door     Hall\nbrakes   sensor   east\nOil      Rope")
	for _, y := range []int{35, 65, 125, 155} {
		reading.Pages[0].Rulings = append(reading.Pages[0].Rulings, doc.Box{30, y, 300, y + 1})
	}
	for _, x := range []int{30, 120, 210, 300} {
		reading.Pages[0].Rulings = append(reading.Pages[0].Rulings, doc.Box{x, 35, x + 1, 155})
	}
	column := func(name string) doc.FieldSpec {
		return doc.FieldSpec{Name: name, Type: doc.Text, Labels: []string{name}}
	}
	tasks := doc.Type{Name: "plan", Fields: []doc.FieldSpec{{Name: "tasks", Type: doc.Table, Columns: []doc.FieldSpec{column("task"), column("part"), column("room")}}}}
	rows := rowsAs(fixturetest.Field(fields.Pick(reading, tasks), "tasks"), "task", "part", "room")
	if want := []string{"Check brakes|Door sensor|Hall east", "Oil|Rope|"}; !slices.Equal(rows, want) {
		t.Errorf("the rows are %q", rows)
	}
}
