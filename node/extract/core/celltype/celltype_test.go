package celltype

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

// describe returns the type, the notation and the values of a column, with ? for an unreadable cell.
func describe(cells string, in Input) string {
	in.Cells = strings.Split(cells, "|")
	column, unreadable := Decide(in)
	values := column.Values
	if values == nil {
		values = in.Cells
	}
	for _, row := range unreadable {
		values[row] = "?"
	}
	return fmt.Sprintf("%s/%s %s", column.Type, column.Notation, strings.Join(values, "|"))
}

func TestDecide(t *testing.T) {
	number, percent, date, yesNo, text := string(doc.Number), string(doc.Percent), string(doc.Date), string(doc.YesNo), string(doc.Text)
	for cells, want := range map[string]string{
		"1|25||300":                       number + "/ 1|25||300",
		"1.125|57.70|1,200.00|.5":         number + "/decimal-point 1.125|57.70|1200.00|0.5",
		"1.125|57,70|100,00 €|EUR 5|12,-": number + "/decimal-comma 1125|57.70|100.00|5|12.00",
		"1.125|7":                         number + "/ambiguous ?|7",
		"1.125|1,5|2.5":                   number + "/ambiguous ?|1.5|2.5",
		"1,5|2.5":                         number + "/ 1.5|2.5",
		"14\u2009000,12|14\u202f000|1'200|1’200": number + "/decimal-comma 14000.12|14000|1200|1200",
		"-5|−5|5-|(5)|-$5|$-5|+5|--5|12 kg":      number + "/ -5|-5|-5|-5|-5|-5|5|?|12",
		"1|2|3|4|5|6|5k|2 Mio|< 5|1-2|1E+15":     number + "/ 1|2|3|4|5|6|?|?|?|?|?",
		"n/a|n/a|n/a|12,34,567.50":               number + "/decimal-point ?|?|?|1234567.50",
		"57.699999999999996|0.30000000000000004": number + "/decimal-point 57.7|0.3",
		"19%|7,5 %|10|0,25|0":                    percent + "/decimal-comma 19|7.5|10|?|0",

		"03/04/1958|25/12/1960":            date + "/day-first 1958-04-03|1960-12-25",
		"03/04/1958|12/25/1960 3:00:00 PM": date + "/month-first 1958-03-04|1960-12-25",
		"03/04/1958|25.12.1960|4/4/1958":   date + "/ambiguous ?|1960-12-25|1958-04-04",
		"03/04/1958|25/12/1960|12/25/1960": date + "/ambiguous ?|1960-12-25|1960-12-25",
		"23.04.1958 00:00:00|3. 4. 1958|2027-01-13 12:00|2026-03-04T10:00:00Z|9999-12-31|31.02.2026": date +
			"/ 1958-04-23|1958-04-03|2027-01-13|2026-03-04|9999-12-31|?",
		"23 Apr 1958|April 23, 1958|23. März 1958|23-Apr-58|23.04.58": date + "/ 1958-04-23|1958-04-23|1958-03-23|?|?",

		"WAHR|FALSCH|Y|n|oui|TRUE|0|maybe": yesNo + "/ yes|no|yes|no|yes|yes|no|?",
		"Ulm|Kiel|12":                      text + "/ Ulm|Kiel|12",
		"P004711|R-1003|Ward 1":            text + "/ P004711|R-1003|Ward 1",
		"|":                                text + "/ |",
	} {
		if got := describe(cells, Input{}); got != want {
			t.Errorf("%s: got %s, want %s", cells, got, want)
		}
	}
	for _, c := range []struct {
		cells string
		in    Input
		want  string
	}{
		{"03/04/1958|25/12/1960", Input{Chosen: reflist.MonthFirst}, date + "/month-first 1958-03-04|?"},
		{"03/04/1958", Input{Remembered: reflist.MonthFirst}, date + "/month-first 1958-03-04"},
		{"03/04/1958|25/12/1960", Input{Remembered: reflist.MonthFirst}, date + "/day-first 1958-04-03|1960-12-25"},
		{"1.125|2.5|1.125", Input{Numbers: []string{"1.125", "2.5", ""}}, number + "/ambiguous 1.125|2.5|?"},
		{"20260304", Input{Expected: doc.Date}, date + "/ 2026-03-04"},
		{"about 5", Input{Expected: doc.Number}, number + "/ ?"},
		{"1.10", Input{Chosen: reflist.AsText, Expected: doc.Number}, text + "/ 1.10"},
	} {
		if got := describe(c.cells, c.in); got != c.want {
			t.Errorf("%s with %+v: got %s, want %s", c.cells, c.in, got, c.want)
		}
	}
}

func FuzzDecide(f *testing.F) {
	f.Add("(1.234,50 €)", "3/4/1958, 10:00")
	f.Fuzz(func(t *testing.T, a, b string) {
		for _, format := range append(reflist.Choices, "") {
			column, _ := Decide(Input{Cells: []string{a, b}, Chosen: format})
			for _, v := range column.Values {
				if v != "" && column.Type == doc.Number && !doc.IsDecimal(v) {
					t.Errorf("%q is not a decimal", v)
				}
			}
		}
	})
}
