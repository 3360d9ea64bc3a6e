package induction

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

// form composes one document whose only property is v.
type form struct {
	*rand.Rand
	strings.Builder
	day  time.Time
	rows []any
}

func (f *form) line(format string, args ...any) { fmt.Fprintf(f, format+"\n", args...) }
func (f *form) amount() int                     { return 100 + f.IntN(900) }
func (f *form) pick(from ...string) string      { return from[f.IntN(len(from))] }
func (f *form) add(row any)                     { f.rows = append(f.rows, row) }

var goods = strings.Split("Oats,Winter wheat,Barley,Rye,Field beans,Linseed,Maize,Red lentils,Spelt,Millet,Hops", ",")

// some returns from three to six goods.
func (f *form) some() (names []string) {
	for _, i := range f.Perm(len(goods))[:3+f.IntN(4)] {
		names = append(names, goods[i])
	}
	return names
}

const (
	textSchema, numberSchema = `{"type":"string"}`, `{"type":"number"}`
	listSchema               = `{"type":"array","items":{"type":"string"}}`
	threeColumns             = "%-26v%14v%14v"
)

// rowsSchema returns the schema of a table with a name, a number n, and a column x if its schema is given.
func rowsSchema(x string) string {
	if x != "" {
		x = `,"x":` + x
	}
	return `{"type":"array","items":{"type":"object","properties":` +
		`{"name":{"type":"string"},"n":{"type":"number"}` + x + `}}}`
}

type formSeries struct {
	name, schema string
	write        func(*form) any // returns the value, unless that is form.rows
}

func (s formSeries) replay(tb testing.TB) *replay {
	return newReplay(tb, `{"type":"object","properties":{"v":`+s.schema+`}}`)
}

func (s formSeries) document(n int) seriestest.Document {
	f := &form{Rand: rand.New(rand.NewPCG(1, uint64(n))), day: time.Date(2026, 1, 14+17*n, 5*n, 7*n, 0, 0, time.UTC)}
	f.line("Garsby Corn Exchange\nMarket report for members\n")
	v := s.write(f)
	if f.line("\nPublished by the clerk without any guarantee."); f.rows != nil {
		v = f.rows
	}
	return seriestest.Document{Pages: strings.Split(f.String(), "\f"), Data: object{"v": v}}
}

func dated(printed, answered string, months ...string) formSeries {
	return formSeries{"date " + printed, textSchema, func(f *form) any {
		text := f.day.Format(printed)
		if months != nil {
			text = strings.Replace(text, f.day.Month().String(), months[f.day.Month()-1], 1)
		}
		f.line("Valid: %s", text)
		return f.day.Format(answered)
	}}
}

var valueForms = []formSeries{
	dated("Monday, January 2nd, 2006", time.DateOnly), dated("20060102", time.DateOnly), dated("02Jan06", time.DateOnly),
	dated("2006年1月2日", time.DateOnly), dated("January 2006", "2006-01"), dated("3:04 PM", "15:04"),
	dated("02.01.2006, 15.04 Uhr", "2006-01-02T15:04:05"), dated("Jan 2 15:04:05 2006", time.DateOnly),
	dated("2 de January del 2006", time.DateOnly,
		strings.Fields("enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre")...),
	dated("2 January 2006 r.", time.DateOnly, strings.Fields(
		"stycznia lutego marca kwietnia maja czerwca lipca sierpnia września października listopada grudnia")...),
	{"start of a range", textSchema, func(f *form) any {
		end, layout := f.day.AddDate(0, 0, 6), "2"
		if end.Month() != f.day.Month() {
			layout = "2 January"
		}
		f.line("Week of %s - %s", f.day.Format(layout), end.Format("2 January 2006"))
		return f.day.Format(time.DateOnly)
	}},
	{"name of the month as a number", numberSchema, func(f *form) any {
		f.line("Prices for %s", f.day.Format("January 2006"))
		return int(f.day.Month())
	}},
	{"scaled number", numberSchema, func(f *form) any {
		n, unit := f.amount(), f.pick("million", "billion")
		f.line("Turnover was $%d.%d %s this week.", n/10, n%10, unit)
		return n * map[string]int{"million": 1e5, "billion": 1e8}[unit]
	}},
	{"sign in words", numberSchema, func(f *form) any {
		n, verb := f.amount(), f.pick("rose", "fell")
		f.line("The index %s by %d points to %d.", verb, n, f.amount())
		return n * map[string]int{"rose": 1, "fell": -1}[verb]
	}},
	{"dash for zero", numberSchema, func(f *form) any {
		n := f.amount() * bit(f.IntN(3) > 0)
		f.line("Sold        %6d\nReturned    %6s", f.amount(), []string{"-", fmt.Sprint(n)}[bit(n > 0)])
		return n
	}},
	{"number in running text", numberSchema, func(f *form) any {
		n := f.amount()
		f.line("%s", wrapped(fmt.Sprintf("Trade in %s was brisk, and a total of %d lots changed hands among %d buyers.",
			strings.Join(f.some(), " and "), n, f.amount()), 50, "\n"))
		return n
	}},
	{"paragraph", textSchema, func(f *form) any {
		text := "Demand for " + strings.Join(f.some(), " as well as ") + " was firm."
		f.line("Remarks: %s\nClerk: Varga", wrapped(text, 40, "\n"))
		return text
	}},
	{"list in a line", listSchema, func(f *form) any {
		names := f.some()
		f.line("Traded: %s", strings.Join(names, ", "))
		return names
	}},
	{"list with a conjunction", listSchema, func(f *form) any {
		names := f.some()
		f.line("Traded: %s and %s.", strings.Join(names[:len(names)-1], ", "), last(names))
		return names
	}},
	{"numbered list", listSchema, func(f *form) any {
		f.line("Traded goods")
		for i, name := range f.some() {
			f.line("%d. %s", i+1, name)
			f.add(name)
		}
		return nil
	}},
	{"dictionary", `{"type":"object","additionalProperties":{"type":"number"}}`, func(f *form) any {
		v := object{"high": f.amount(), "low": f.amount()}
		f.line("Highest     %v\nLowest      %v", v["high"], v["low"])
		return v
	}},
	{"last row of a growing table", numberSchema, func(f *form) (n any) {
		f.line(threeColumns, "Month", "Sold", "Stored")
		for m := time.January; m <= f.day.Month(); m++ {
			n = f.amount()
			f.line(threeColumns, m, n, f.amount())
		}
		return n
	}},
}

func wrapped(text string, width int, lineBreak string) string {
	if len(text) <= width {
		return text
	}
	i := strings.LastIndex(text[:width], " ")
	return text[:i] + lineBreak + wrapped(text[i+1:], width, lineBreak)
}

// tableOf returns a series in which row prints one row and returns its answer, or nil if the row is not wanted.
func tableOf(name, x string, row func(f *form, i int, name string, n int) object) formSeries {
	return formSeries{name, rowsSchema(x), func(f *form) any {
		f.line("Issued %s\n\n"+threeColumns, f.day.Format("2 January 2006"), "Crop", "Sold", "Stored")
		for i, name := range f.some() {
			if answer := row(f, i, name, f.amount()); answer != nil {
				f.add(answer)
			}
		}
		return nil
	}}
}

var plainTable = tableOf("plain", "", func(f *form, _ int, name string, n int) object {
	f.line(threeColumns, name, n, f.amount())
	return object{"name": name, "n": n}
})

func grouped(name, schema string, add func(f *form, group string, rows []object)) formSeries {
	return formSeries{name, schema, func(f *form) any {
		f.line(threeColumns, "Crop", "Sold", "Stored")
		for _, group := range []string{f.pick("NORTH", "UPPER VALE"), f.pick("SOUTH", "COAST", "FENS")} {
			var rows []object
			f.line("%s", group)
			total := 0
			for _, name := range f.some() {
				n := f.amount()
				f.line(threeColumns, "  "+name, n, f.amount())
				rows, total = append(rows, object{"name": name, "n": n}), total+n
			}
			f.line(threeColumns, "Subtotal", total, "")
			add(f, group, rows)
		}
		return nil
	}}
}

var tableForms = []formSeries{
	plainTable,
	tableOf("blank cells", numberSchema, func(f *form, _ int, name string, n int) object {
		x, text := f.amount(), f.pick("", "n/a", "-", fmt.Sprint(n), fmt.Sprint(n), fmt.Sprintf("(%d)", n))
		f.line(threeColumns, name, text, x)
		return object{"name": name, "x": x, "n": object{"-": 0, fmt.Sprint(n): n, fmt.Sprintf("(%d)", n): -n}[text]}
	}),
	tableOf("sign by column", "", func(f *form, _ int, name string, n int) object {
		cells, k := []any{name, "", ""}, f.IntN(2)
		cells[1+k] = n
		f.line(threeColumns, cells...)
		return object{"name": name, "n": n * (2*k - 1)}
	}),
	tableOf("dates without a year", textSchema, func(f *form, i int, name string, n int) object {
		day := f.day.AddDate(0, 0, i)
		f.line(threeColumns, name, n, day.Format("02 Jan"))
		return object{"name": name, "n": n, "x": day.Format(time.DateOnly)}
	}),
	tableOf("days of a month", "", func(f *form, i int, _ string, n int) object {
		f.line(threeColumns, i+1, n, f.amount())
		return object{"name": f.day.AddDate(0, 0, i+1-f.day.Day()).Format(time.DateOnly), "n": n}
	}),
	tableOf("a name runs into its number", "", func(f *form, i int, name string, n int) object {
		if i == 1 {
			name = "Mixed feed in bags of 25, no. 2"
			f.line("%s %d.0%17d", name, n, f.amount())
		} else {
			f.line(threeColumns, name, n, f.amount())
		}
		return object{"name": name, "n": n}
	}),
	tableOf("two lines for each row", textSchema, func(f *form, _ int, name string, n int) object {
		lot := fmt.Sprint("K", f.amount())
		f.line(threeColumns+"\n  Lot: %s", name, n, f.amount(), lot)
		return object{"name": name, "n": n, "x": lot}
	}),
	tableOf("merged cells", textSchema, func(f *form, i int, name string, n int) object {
		barn := []string{"Tithe barn", "Granary"}[(i/3+f.day.Day())%2]
		f.line(threeColumns, name, n, strings.Repeat(barn, bit(i%3 == 0)))
		return object{"name": name, "n": n, "x": barn}
	}),
	tableOf("rows with a status", "", func(f *form, i int, name string, n int) object {
		isOpen := i == 0 || f.IntN(2) == 0
		f.line(threeColumns, name, n, []string{"closed", "open"}[bit(isOpen)])
		return []object{nil, {"name": name, "n": n}}[bit(isOpen)]
	}),
	tableOf("list in a cell", listSchema, func(f *form, _ int, name string, n int) object {
		barns := []string{f.pick("Ash", "Elm"), f.pick("Oak", "Yew")}[:1+f.IntN(2)]
		f.line(threeColumns, name, n, strings.Join(barns, ", "))
		return object{"name": name, "n": n, "x": barns}
	}),
	tableOf("several pages", "", func(f *form, i int, name string, n int) object {
		if i > 0 && i%2 == 0 {
			f.line("\n\nPage %d\fGarsby Corn Exchange\n\n"+threeColumns, i/2, "Crop", "Sold", "Stored")
		}
		f.line(threeColumns, name, n, f.amount())
		return object{"name": name, "n": n}
	}),
	tableOf("single spaces", "", func(f *form, _ int, name string, n int) object {
		f.line("%s %d.50 %d.00", name, n, f.amount())
		return object{"name": name, "n": float64(n) + 0.5}
	}),
	grouped("group heading as a column", rowsSchema(textSchema), func(f *form, group string, rows []object) {
		for _, row := range rows {
			row["x"] = group
			f.add(row)
		}
	}),
	grouped("nested rows", rowsSchema(rowsSchema("")), func(f *form, group string, rows []object) {
		f.add(object{"name": group, "x": rows})
	}),
	{"second of two tables", rowsSchema(""), func(f *form) any {
		for _, title := range []string{"Imports", "Exports"} {
			f.rows = nil
			f.line("\n%s", title)
			plainTable.write(f)
		}
		return nil
	}},
	{"varying heading", rowsSchema(""), func(f *form) any {
		f.line(threeColumns, "Crop", "Lot "+string(rune('A'+f.IntN(26)))+string(rune('A'+f.IntN(26))), "Stored")
		for _, name := range f.some() {
			n := f.amount()
			f.line(threeColumns, name, n, f.amount())
			f.add(object{"name": name, "n": n})
		}
		return nil
	}},
	{"transposed", rowsSchema(""), func(f *form) any {
		names, a, b := f.some(), f.amount(), f.amount()
		f.line(strings.Repeat("%-20v%20v%20v\n", 3),
			"Crop", names[0], names[1], "Sold", a, b, "Stored", f.amount(), f.amount())
		return []object{{"name": names[0], "n": a}, {"name": names[1], "n": b}}
	}},
	{"side by side", rowsSchema(""), func(f *form) any {
		const format = "%-16v%6v          %-16v%6v"
		f.line(format, "Crop", "Sold", "Crop", "Sold")
		f.rows = make([]any, 8)
		for i := range 4 {
			a, b := f.amount(), f.amount()
			f.line(format, goods[i], a, goods[4+i], b)
			f.rows[i], f.rows[4+i] = object{"name": goods[i], "n": a}, object{"name": goods[4+i], "n": b}
		}
		return nil
	}},
}

func TestRead_Forms(t *testing.T) {
	for _, s := range append(valueForms, tableForms...) {
		t.Run(s.name, func(t *testing.T) {
			r := s.replay(t)
			for i := range 30 {
				r.process(generated(s.document(i)))
			}
			r.expect(8)
		})
	}
}
