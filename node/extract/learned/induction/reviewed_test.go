package induction

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// review is like process with a reviewer as the teacher, who clicks the token with the given index, unless it is -1.
func (r *replay) review(d document, clicked int) {
	reading := r.read(d)
	wrong, a := r.differences(d, reading), Answer{IsConfirmed: true, IsReviewed: true}
	mark := []string{".", "X"}[bit(len(wrong) > 0)]
	if len(wrong) > 0 {
		a.Corrected = []string{"v"}
	}
	r.distort = func(f *doc.Field) {
		if clicked >= 0 {
			at := d.placeOf(newPage(d.transcript).tokens[clicked])
			f.Source, f.Page, f.Box = doc.FromPerson, at.Page, &at.Box
		}
	}
	if len(reading.Doubts) > 0 {
		mark = "M"
		r.teach(d, a)
	}
	r.log = append(r.log, fmt.Sprint(len(r.course), " ", mark, " ", reading.Doubts, wrong))
	r.course += mark
}

// The first two documents have the same option, so a place that shows no option gives a wrong third document.
func TestRead_PointedOptions(t *testing.T) {
	const enum, boolean = `{"type":"string","enum":["passed","failed"]}`, `{"type":"boolean"}`
	values := map[string][]any{enum: {"passed", "failed"}, boolean: {true, false}}
	for name, c := range map[string][3]string{ // the schema, and the text of each value; ^ marks the click
		"one word of a phrase": {enum, "Send to the depot\nState: Safe ^to use", "Send to the depot\nState: Not safe ^to use"},
		"label of a phrase":    {enum, "^State:    Safe to use", "^State:    Keep locked"},
		"boolean in words":     {boolean, "Goods are ^insured", "Goods are not ^insured"},
		"ticked box":           {enum, "State:   ^☒ Good   ☐ Poor", "State:   ☐ Good   ^☒ Poor"},
		"caption in a column":  {enum, "☒ ^Good\n☐ Poor", "☐ Good\n☒ ^Poor"},
		"label of boxes":       {enum, "^State     ☒ Good   ☐ Poor", "^State     ☐ Good   ☒ Poor"},
		"single box":           {enum, "^☒ Fit for use", "^☐ Fit for use"},
		"caption of one box":   {boolean, "☒ Dried\n☒ ^Insured", "☒ Dried\n☐ ^Insured"},
		"one of equal captions": {
			boolean, "Dried:    ☒ Yes   ☐ No\nSealed:   ☒ ^Yes   ☐ No", "Dried:    ☒ Yes   ☐ No\nSealed:   ☐ ^Yes   ☒ No",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := formSeries{schema: c[0]}.replay(t)
			for n, option := range []int{0, 0, 1, 0, 1, 1, 0, 1, 0} {
				compose := func(text string) document {
					return generated(formSeries{write: func(f *form) any {
						f.line("Lot: %d\n\n%s", f.amount(), text)
						return values[c[0]][option]
					}}.document(n))
				}
				marked := newPage(compose(strings.Replace(c[1+option], "^", "CLICK ", 1)).transcript)
				clicked := slices.IndexFunc(marked.tokens, func(t *token) bool { return t.text == "CLICK" })
				r.review(compose(strings.Replace(c[1+option], "^", "", 1)), clicked)
			}
			r.expect(4)
		})
	}
}

// These are the corrections that package tablelayout repeats on invoices.
func TestRead_CorrectedTables(t *testing.T) {
	const columns, documents = "%-14v%-12v%-28v%8v", 20
	for name, c := range map[string]struct {
		maxReviews int
		write      func(f *form, row object, i int) // prints a row, and edits the reviewer's version of it
	}{
		"a reassigned column on two pages": {3, func(f *form, row object, i int) {
			if row["x"] = fmt.Sprint("K-", f.amount()); i == 2 {
				f.line("\f"+columns, "Article", "Stock key", "Description", "Sacks")
			}
			f.line(columns, fmt.Sprint("A-", f.amount()), row["x"], row["name"], row["n"])
		}},
		"a part of a cell": {3, func(f *form, row object, _ int) {
			f.line(columns, f.amount(), f.amount(), fmt.Sprint(50000+f.amount(), " ", row["name"]), row["n"])
		}},
		"a cleared column": {3, func(f *form, row object, _ int) {
			f.line(columns, fmt.Sprint("A-", f.amount()), fmt.Sprint("K-", f.amount()), row["name"], row["n"])
		}},
		"deleted rows": {4, func(f *form, row object, i int) {
			if i == 1 || f.IntN(4) == 0 {
				f.line(columns, f.amount(), f.amount(), "Backorder "+f.pick(goods...), f.amount())
			}
			f.line(columns, f.amount(), f.amount(), row["name"], row["n"])
		}},
		"merged texts": {4, func(f *form, row object, i int) {
			if f.line(columns, f.amount(), f.amount(), row["name"], row["n"]); i == 1 || f.IntN(4) == 0 {
				f.line(columns, "", "", "cleaned and dried", "")
				row["name"] = fmt.Sprint(row["name"], " cleaned and dried")
			}
		}},
		"a retyped number always waits": {documents, func(f *form, row object, i int) {
			if f.line(columns, f.amount(), f.amount(), row["name"], row["n"]); i == 1 {
				row["n"] = 1000 + f.amount()
			}
		}},
		"merged amounts": {4, func(f *form, row object, i int) {
			if f.line(columns, f.amount(), f.amount(), row["name"], row["n"]); i == 1 {
				extra := f.amount()
				f.line(columns, f.amount(), f.amount(), "Second load", extra)
				row["name"], row["n"] = fmt.Sprint(row["name"], " Second load"), row["n"].(int)+extra
			}
		}},
		"merged amounts after months without any": {4, func(f *form, row object, i int) {
			if f.line(columns, f.amount(), f.amount(), row["name"], row["n"]); i == 1 && f.day.Month()%5 == 1 {
				extra := f.amount()
				f.line(columns, f.amount(), f.amount(), "Second load", extra)
				row["name"], row["n"] = fmt.Sprint(row["name"], " Second load"), row["n"].(int)+extra
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := formSeries{name, rowsSchema(textSchema), func(f *form) any {
				f.line(columns, "Article", "Stock key", "Description", "Sacks")
				for i, name := range f.some() {
					row := object{"name": name, "n": f.amount()}
					c.write(f, row, i)
					f.add(row)
				}
				return nil
			}}
			r := s.replay(t)
			for n := range documents {
				r.review(generated(s.document(n)), -1)
			}
			r.expect(c.maxReviews)
		})
	}
}

func TestRead_IncompleteLastRowIsADoubt(t *testing.T) {
	list := func(n int, end string) document {
		return generated(formSeries{write: func(f *form) any {
			f.line(threeColumns+"\n", "Crop", "Sold", "Stored")
			for _, name := range f.some() {
				sold := f.amount()
				f.line(threeColumns+"\n", name, sold, f.amount())
				f.add(object{"name": name, "n": sold})
			}
			f.line("%s\n\n", end)
			return nil
		}}.document(n))
	}
	r := formSeries{schema: rowsSchema("")}.replay(t)
	for n := range 6 {
		r.review(list(n, ""), -1)
	}
	r.expect(3)
	if v := r.read(list(6, goods[0])).Values["v"]; v.State == Verified {
		t.Error("the table is verified without its last row")
	}
}

func TestRead_SingleValuesOfLongDocuments(t *testing.T) {
	terms := strings.Repeat("\f"+strings.Repeat("The goods remain our property until they are paid for.\n", 50), 41)
	r := formSeries{schema: numberSchema}.replay(t)
	for n := range 3 {
		words := wordsOf(strings.Split(fmt.Sprintf("Storage contract\n\nLot: %d\n%s", 700+n, terms), "\f")...)
		if n < minConfirmed {
			result := doc.Result{Fields: []doc.Field{{Name: "v", Type: doc.Number, Value: fmt.Sprint(700 + n)}}}
			a := Answer{ID: doc.ID(fmt.Sprint(n)), Result: result, IsConfirmed: true, IsAccepted: true}
			r.examples = append(r.examples, Learn(r.docType, words, a))
		} else if got := Read(r.examples, r.docType, "new", words, nil); got.Doubts != nil || got.Values["v"].Fields[0].Value != "702" {
			t.Errorf("got %+v with the doubts %v", got.Values, got.Doubts)
		}
	}
}
