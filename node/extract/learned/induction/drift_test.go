package induction

import (
	"fmt"
	"testing"
)

const booleanSchema = `{"type":"boolean"}`

// writeMoisture prints readings with their limits, and returns the rows. One reading is too high if rare is 1.
func writeMoisture(f *form, rare int) (rows []object) {
	f.line(threeColumns, "Crop", "Moisture", "Permitted")
	odd := f.IntN(4)
	for i, name := range goods[:4] {
		n := 21 + i + f.IntN(30) + 40*rare*bit(i == odd)
		f.line(threeColumns, name, n, fmt.Sprintf("%d - %d", 20+i, 55+i))
		rows = append(rows, object{"name": name, "n": n, "x": n > 55+i})
	}
	return rows
}

// writeRanking prints descending amounts, and returns them. The third is the highest if rare is 1.
func writeRanking(f *form, rare int) (sold []int) {
	f.line(threeColumns, "Crop", "Sold", "Stored")
	for i, name := range goods[:4] {
		sold = append(sold, 800-200*i+f.IntN(50)+500*rare*bit(i == 2))
		f.line(threeColumns, name, sold[i], f.amount())
	}
	return sold
}

var rareChanges = []struct {
	name, schema string
	maxRequests  int
	write        func(f *form, rare int) any
}{
	{"debit mark in its own cell", rowsSchema(""), 7, func(f *form, rare int) any {
		f.line(threeColumns, "Crop", "Balance", "Side")
		for i, name := range f.some() {
			n, debit := f.amount(), rare*bit(i == 1)
			f.line(threeColumns, name, n, []string{"H", "S"}[debit])
			f.add(object{"name": name, "n": n * (1 - 2*debit)})
		}
		return nil
	}},
	{"unit in its own cell", numberSchema, 7, func(f *form, rare int) any {
		n := f.amount()
		f.line(threeColumns, "Weight", n, []string{"kg", "t"}[rare])
		return n * []int{1, 1000}[rare]
	}},
	{"remark after an amount", numberSchema, 7, func(f *form, rare int) any {
		n := f.amount()
		f.line("Balance       %d        %s", n, []string{"", "in your favour"}[rare])
		return n * (1 - 2*rare)
	}},
	{"cell judged by a limit", rowsSchema(booleanSchema), 20, func(f *form, rare int) any {
		return writeMoisture(f, rare)
	}},
	{"document judged by limits", booleanSchema, 20, func(f *form, rare int) any {
		writeMoisture(f, rare)
		return rare == 0
	}},
	{"limit in the description", `{"type":"boolean","description":"over 1,000"}`, 20, func(f *form, rare int) any {
		f.line("Sold: %d", f.amount()+1000*rare)
		return rare == 1
	}},
	{"highest amount", numberSchema, 20, func(f *form, rare int) any { return writeRanking(f, rare)[2*rare] }},
	{"name with the highest amount", textSchema, 20, func(f *form, rare int) any {
		writeRanking(f, rare)
		return goods[2*rare]
	}},
	{"rows above a limit", rowsSchema(""), 22, func(f *form, rare int) any {
		for i, n := range writeRanking(f, rare)[:2+rare] {
			f.add(object{"name": goods[i], "n": n})
		}
		return nil
	}},
	{
		"absent property appears as a row",
		`{"type":"object","properties":{"bonus":` + numberSchema + `,"rows":` + rowsSchema("") + `}}`, 7,
		func(f *form, rare int) any {
			f.line(threeColumns, "Item", "Paid", "To date")
			amounts, rows := object{}, []object{}
			for _, name := range []string{"Wages", "Overtime", "Travel", "Premium"}[:3+rare] {
				amounts[name] = f.amount()
				f.line(threeColumns, name, amounts[name], f.amount())
				rows = append(rows, object{"name": name, "n": amounts[name]})
			}
			return object{"bonus": amounts["Premium"], "rows": rows}
		},
	},
	{"second paragraph", textSchema, 10, func(f *form, rare int) any {
		text, more := "Demand for "+f.pick(goods...)+" was firm.", []string{"", " Prices may fall next week."}[rare]
		f.line("Outlook\n%s\n\n%s", text, more)
		return text + more
	}},
	{"first conjunction", listSchema, 7, func(f *form, rare int) any {
		names := f.some()
		f.line("Traded: %s%s", names[0], []string{"", " and " + names[1]}[rare])
		return names[:1+rare]
	}},
	{"foreign placeholder", textSchema, 7, func(f *form, rare int) any {
		name := f.pick(goods...)
		f.line("Traded: %s", []string{name, "geen"}[rare])
		return []any{name, nil}[rare]
	}},
}

// A change comes after the layout is learned, and recurs when it might pass for a teacher's slip.
func TestRead_RareChanges(t *testing.T) {
	for _, c := range rareChanges {
		t.Run(c.name, func(t *testing.T) {
			r := formSeries{schema: c.schema}.replay(t)
			for i := range 25 {
				s := formSeries{write: func(f *form) any { return c.write(f, bit(i >= 12 && i%4 == 0)) }}
				r.process(generated(s.document(i)))
			}
			r.expect(c.maxRequests)
		})
	}
}

func TestMeanings_OneExceptionDoesNotMakeNumbersIrrelevant(t *testing.T) {
	m := newMeanings(formSeries{schema: booleanSchema}.replay(t).docType.Fields[0])
	for range 6 {
		m.add("Owing 0.00", "yes", nil)
	}
	m.add("Owing 24.78", "no", nil)
	if got := m.lookUp("Owing 32.85"); got.reason != ReasonNewOption {
		t.Errorf("got %q with reason %q, want %q", got.value, got.reason, ReasonNewOption)
	}
}
