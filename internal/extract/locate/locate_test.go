package locate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/locate"
	"github.com/recto-edge/recto/internal/extract/papertest"
	"github.com/recto-edge/recto/node/doc"
)

func newIndex(page string) *locate.Index {
	return locate.New(layout.Arrange(papertest.Pages(page)), value.Hints{Decimal: ','})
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
