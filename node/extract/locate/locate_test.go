package locate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/locate"
)

func newIndex(page string) *locate.Index {
	return locate.New(layout.Arrange(fixturetest.Pages(page)), value.Hints{Decimal: ','})
}

func TestFindText_Best(t *testing.T) {
	for _, c := range []struct{ name, page, text, want string }{
		{"as spelled", "01_Nordholm\nNORDHOLM\nNordholm,", "Nordholm", "[Nordholm,]"},
		{"whole word", "01_Nordholm\nNORDHOLM", "Nordholm", "[NORDHOLM]"},
		{"text in one case", "NORDHOLM\nNordholm", "NORDHOLM", "[NORDHOLM Nordholm]"},
		{"signs", "AA+\nAA-", "AA-", "[AA-]"},
		{"part of a word", "01_nordholm/7", "Nordholm", "[01_nordholm/7 01_ /7]"},
		{"no boundary", "Nordholmen 14711", "Nordholm", "[]"},
		{"part of a number", "14711 47110", "4711", "[]"},
		{"wrapped beside a sign", "Kontor Nord        € 12\nGmbH", "Kontor Nord GmbH", "[Kontor Nord GmbH]"},
		{"centred", "       Kontor\nAm Alten Hafen GmbH", "Kontor Am Alten Hafen GmbH", "[Kontor Am Alten Hafen GmbH]"},
		{"other column", "Anna           Paul\nBerger         Lind", "Anna Lind", "[]"},
		{"skipped word", "Anna Berger\nLind", "Anna Lind", "[]"},
		{"repetitive page", strings.Repeat("ab\n", 50), strings.Repeat("ab ", 40) + "c", "[]"},
		{"no letters", "a - b", "-", "[]"},
	} {
		var got []string
		for _, m := range locate.Best(newIndex(c.page).FindText(c.text), func(m locate.Match) locate.Grade { return m.Grade }) {
			got = append(got, strings.TrimSpace(m.Raw+" "+m.Prefix+" "+m.Suffix))
		}
		if fmt.Sprint(got) != c.want {
			t.Errorf("%s: found %v, want %s", c.name, got, c.want)
		}
	}
}

func TestFind_OnlyWholeWords(t *testing.T) {
	x := newIndex("Order A-4711/2\nTotal EUR 1.234,50")
	if got := x.Find(doc.Money, "1234.5"); len(got) != 1 || got[0].Raw != "1.234,50" {
		t.Errorf("the total was found at %+v", got)
	}
	if got := append(x.Find(doc.Identifier, "4711"), x.Find(doc.Money, "234,50")...); len(got) > 0 {
		t.Errorf("found parts of words: %+v", got)
	}
}

func TestNumbers_Find(t *testing.T) {
	x := locate.Numbers[int]{}
	for i, n := range []locate.Figure{{Printed: "1.250"}, {Printed: "1,250.00"}, {Printed: "1.25"}, {Printed: "1", Stored: "1250"}, {Printed: "1251"}} {
		x.Add(i, n)
	}
	got := ""
	for _, m := range x.Find("-1250") {
		got += fmt.Sprintf("%d%v", m.At, m.Formats)
	}
	if want := "0[{true 0}]1[{false 0}]2[{false 3}]3[{false 0} {true 0}]"; got != want {
		t.Errorf("found %s, want %s", got, want)
	}
}

func TestFindDateOrders_MostExplicit(t *testing.T) {
	for classes, want := range map[string]string{"nnY": "[{0 1 2} {1 0 2}]", "MnY": "[{1 0 2}]", "MY": "[{-1 0 1} {-2 0 1}]", "Y": "[]"} {
		if got := locate.FindDateOrders(classes, func(locate.DateOrder) bool { return true }); fmt.Sprint(got) != want {
			t.Errorf("%s: found %v, want %s", classes, got, want)
		}
	}
}

func TestReadings(t *testing.T) {
	printed := []string{"1.250", "1,250.00", "1,25", "\u00ad1250", "03/04/2026", "04/03/2026", "3 April 2026"}
	for _, c := range []struct {
		kind        doc.FieldType
		value, want string
	}{
		{doc.Number, "1250", "1.250|1,250.00"},
		{doc.Number, "1.25", "1.250|1,25"},
		{doc.Number, "-1250", "\u00ad1250"},
		{doc.Date, "2026-03-04", "03/04/2026|04/03/2026"},
	} {
		if got := strings.Join(locate.Readings(c.kind, printed, strings.TrimSpace)[c.value], "|"); got != c.want {
			t.Errorf("%s: got %q, want %q", c.value, got, c.want)
		}
	}
}

func TestDates(t *testing.T) {
	var x locate.Dates[int]
	for i, months := range [][]int{{4, 4, 2026}, {14, 3}, {locate.AnyMonth}, nil} {
		x.Add(i, months...)
	}
	for text, want := range map[string]string{"2026-03-14": "[1 2]", "04/03/2026": "[0 1 2]", "09:30": "[0 1 2 3]", "soon": "[]"} {
		if got := x.Find(locate.ParseDateQuery(text)); fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, want %s", text, got, want)
		}
	}
	if got := x.Find(locate.ParseMonthQuery("April")); fmt.Sprint(got) != "[0]" {
		t.Errorf("April: got %v, want [0]", got)
	}
}
