package pagination

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

const prose = "Risk passes when goods leave our yard, whereas title remains with the seller until payment arrives.\n" +
	"Complaints must reach head office within seven working days, otherwise every claim lapses entirely."

var unnumbered = map[string]string{
	"blank":  "",
	"note":   "ok Anna",
	"terms":  "Terms and Conditions\n" + prose,
	"letter": "\n\n\n\nDear customer\n" + prose,
}

// pagesOf returns the pages that list describes, separated by ";". An entry is a key of unnumbered, or a letter that
// selects the rows of a delivery note, followed by its footer. "~" marks a footer that OCR is unsure of, and ">" a text
// in the body instead of a footer.
func pagesOf(list string, source doc.Source) []doc.Page {
	entries, texts := strings.Split(list, ";"), []string{}
	for _, entry := range entries {
		text, ok := unnumbered[entry]
		if !ok {
			body, footer, rows := "", strings.Trim(entry[1:], " ~"), ""
			if inBody, ok := strings.CutPrefix(footer, ">"); ok {
				body, footer = inBody, ""
			}
			for i := range 6 {
				rows += fmt.Sprintf("%d%d07    Brass hinge, polished    %d pieces\n", entry[0], i, int(entry[0])+7*i)
			}
			text = "Pellwick Fixings Limited\nDelivery note DN-41207\n\n" + rows + body + "\nGoods remain ours until paid\nCinder Road Dudley\n...\n" + footer
		}
		texts = append(texts, text)
	}
	pages := fixturetest.Pages(texts...).Pages
	for i := range pages {
		p := &pages[i]
		p.Source, p.Blank = source, len(p.Words) == 0
		if strings.HasSuffix(entries[i], "~") {
			p.Words[len(p.Words)-1].Confidence = 0.6
		}
	}
	return pages
}

func describe(r Report) string {
	var out []string
	for _, g := range r.Gaps {
		out = append(out, fmt.Sprintf("missing %v of %d", g.Missing, g.At.Of))
	}
	for _, n := range r.Repeated {
		out = append(out, fmt.Sprintf("%d repeats %d", n.Page, n.Number))
	}
	for _, n := range r.Misplaced {
		out = append(out, fmt.Sprintf("%d is %d", n.Page, n.Number))
	}
	return strings.Join(out, ", ")
}

func expect(t *testing.T, cases map[string]string, sources ...doc.Source) {
	t.Helper()
	for list, want := range cases {
		for _, source := range sources {
			if got := describe(Check(Document{Account: pageroles.Of(pagesOf(list, source))})); got != want {
				t.Errorf("%s, as %s: got %q, want %q", list, source, got, want)
			}
		}
	}
}

func TestCheck_FindsMishaps(t *testing.T) {
	t.Parallel()
	expect(t, map[string]string{
		"a Page 1 of 2":                           "missing [2] of 2",
		"b Page 2 of 2":                           "missing [1] of 2",
		"a Page 1 of 3;c Page 3 of 3":             "missing [2] of 3",
		"b Page 2 of 5;c Page 3 of 5":             "missing [1 4 5] of 5",
		"a;c Page 3 of 3":                         "missing [2] of 3",
		"a Page 1;c Page 3":                       "missing [2] of 0",
		"a Page 1;c Page 3 of 3":                  "missing [2] of 3",
		"b Page 2":                                "missing [1] of 0",
		"a - 1 -;c - 3 -":                         "missing [2] of 0",
		"a 1;c 3":                                 "missing [2] of 0",
		"a Folio 1 no 3;c Folio 3 no 3":           "missing [2] of 3",
		"a Page 1 of 2;blank":                     "missing [2] of 2",
		"blank;b Page 2 of 2":                     "missing [1] of 2",
		"a Page 1 of 2;letter":                    "missing [2] of 2",
		"a Page 1 of 2;x Page 1 of 1":             "missing [2] of 2",
		"a Page 1 of 3;blank;c Page 3 of 3;blank": "missing [2] of 3",
		"a Page 1 of 3;terms;c Page 3 of 3;terms": "missing [2] of 3",
		"a Page 1 of 3;b Page 2 of 3;b Page 2 of 3;c Page 3 of 3": "3 repeats 2",
		"a Page 1 of 2;a Page 1 of 2;b Page 2 of 2":               "2 repeats 1",
		"a Page 1 of 2;b Page 2 of 2;b Page 2 of 2":               "3 repeats 2",
		"a Page 1 of 3;b Page 2 of 3;a Page 1 of 3;c Page 3 of 3": "3 repeats 1",
		"a Page 1 of 3;a Page 1 of 3;c Page 3 of 3":               "missing [2] of 3, 2 repeats 1",
		"a Page 1 of 2;b Page 2 of 2;a Page 1 of 2":               "3 repeats 1",
		"a Page 1;b Page 2;b Page 2":                              "3 repeats 2",
		"a Page 1 of 3;c Page 3 of 3;b Page 2 of 3":               "2 is 3",
		"b Page 2 of 2;a Page 1 of 2":                             "1 is 2",
		"b Page 2 of 3;a Page 1 of 3;c Page 3 of 3":               "1 is 2",
		"a 1/4;c 3/4;b 2/4;d 4/4":                                 "2 is 3",
	}, doc.FromText, doc.FromOCR)
	expect(t, map[string]string{"a Page 1 of 2;note": "missing [2] of 2"}, doc.FromOCR)
}

func TestCheck_PassesCompleteDocuments(t *testing.T) {
	t.Parallel()
	complete := func(lists ...string) map[string]string {
		cases := map[string]string{}
		for _, list := range lists {
			cases[list] = ""
		}
		return cases
	}
	expect(t, complete(
		"a", "a Page 1", "a Page 1 of 1;b Page 1 of 1", "a Page 1;b Page 1", "a 1/1;b 2/2;c 3/3", "a Sheet 17;b Sheet 18",
		"a;b Page 2 of 2", "a;b Page 2;c Page 3", "letter;a Page 1 of 2;b Page 2 of 2", "a Page 1 of 3;b;c Page 3 of 3",
		"a Page 1 of 2;b", "a Page 1 of 2;terms", "a Page 1 of 2;blank;b Page 2 of 2;blank",
		"a Page 1 of 2;terms;b Page 2 of 2;terms", "a Page 1 of 2;b Page 2 of 2;x Page 1 of 2;y Page 2 of 2",
		"a Page 1 of 2;b Page 2 of 2;x Page 1 of 3;y Page 2 of 3;z Page 3 of 3", "a Page 1 of 2;x Page 1 of 1;b Page 2 of 2",
		"a Page 1 of 2;b Page 2 of 2;a COPY  Page 1 of 2;b COPY  Page 2 of 2", "a;b Page 2 of 2;a COPY;b Page 2 of 2",
		"a Page 1 of 2  Page 2 of 2", "a See page 3", "a Terms are on page 2 of 4", "a Siehe Seite 3", "a Übertrag Seite 2",
		"a >Details are on page 3 of 4", "a >Page 3 has the details", "a >Plywood sheet 1/2 inch", "a >1/2    Coffee    3.50",
		"a Date    1/2", "a 1/2    Coffee    3.50", "a 01/02", "a 3/26", "a 1/2;b 1/2", "a Parcel 1 of 3", "a 7", "a Page 12.03.2026",
	), doc.FromText, doc.FromOCR)
	expect(t, complete(
		"a Page 1 of 7~", "a Page 1 of 2;b Page 1 of 2~", "a Page 1 of 2;b Page 2 of 7", "a Page 1 of 8;b Page 2 of 3;c Page 3 of 3",
		"a Page 1 of 3;b Page 7 of 3;c Page 3 of 3", "a Page 1 of 3;b Page 3 of 3;c Page 3 of 3", "a Page 1 of 3;b Page 1 of 3;c Page 3 of 3",
		"a Page 1 of 3;b Page 2 of 3;c Page 2 of 3", "a Page 1;b Page 7;c Page 3",
	), doc.FromOCR)
}

func TestCheck_NoBlankPageStandsIn(t *testing.T) {
	t.Parallel()
	expect(t, map[string]string{
		"a Page 1 of 3;blank;c Page 3 of 3":       "missing [2] of 3",
		"a Strana 1/3;blank;c Strana 3/3":         "missing [2] of 3",
		"a Page 1;blank;c Page 3":                 "missing [2] of 0",
		"a Page 1 of 4;blank;blank;d Page 4 of 4": "missing [2 3] of 4",
	}, doc.FromText, doc.FromOCR)
}

func TestCheck_IgnoresPagesInItemsAndSentences(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"Advertisement, page 3 of 48", "Advertisement, page 3 of 48, Bath Chronicle", "Advertisement, Page 3 of 48", "Advertisement, page 1 of 4",
		"Advertisement 12/2026 - Page 2 of 4", "Anzeige Ausgabe 51, Seite 1 von 48", "Page 3 of 48, Bath Chronicle",
		"Advertisement Page 1 of 2    1    250.00", "Advertisement    Page 3 of 48    250.00",
	} {
		// In the second layout, the line is among the last rows of the page.
		for _, rest := range []string{"\nGoods remain ours until paid\nCinder Road Dudley\n...\nThank you", "\n...\nThank you"} {
			pages := fixturetest.Pages("Pellwick Fixings Limited\nInvoice 41207" + strings.Repeat("\n", 20) + line + rest).Pages
			if got := describe(Check(Document{Account: pageroles.Of(pages)})); got != "" {
				t.Errorf("%s: got %q", line, got)
			}
		}
	}
	expect(t, map[string]string{
		"a >Invoice 4711 - Page 1 of 2":                               "missing [2] of 2",
		"a >Invoice 4711 - Page 1 of 9;c >Invoice 4711 - Page 3 of 9": "missing [2 4 5 6 7 8 9] of 9",
		"a Pellwick, page 1 of 2":                                     "missing [2] of 2",
		"a Page 17 of 18":                                             "missing [1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 18] of 18",
	}, doc.FromText, doc.FromOCR)
}

func TestCheck_TakesAnUnreadablePageForTheMissingOne(t *testing.T) {
	t.Parallel()
	pages, w := pagesOf("a Page 1 of 2;blank", doc.FromOCR), doc.NewWarning(doc.WarnPageUnreadable, "timeout")
	pages[1].Warnings, pages[1].WarningDetails = []string{w.Text}, []doc.Warning{w}
	if got := describe(Check(Document{Account: pageroles.Of(pages)})); got != "" {
		t.Errorf("got %q", got)
	}
}

func TestCheck_IgnoresATableOfContents(t *testing.T) {
	t.Parallel()
	contents := func(n int) string {
		return fmt.Sprintf("Contents  Page\nScope     %d\nPrice     4%sRisk      5\nTerm      %[1]d", n, strings.Repeat("\n", 51))
	}
	if got := Check(Document{Account: pageroles.Of(fixturetest.Pages(contents(1), contents(3)).Pages)}); got.Numbered != nil {
		t.Errorf("got %+v", got)
	}
}

func TestCheck_TellsACopyFromARepeatedPage(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		list   string
		marked []int // the indexes of the pages that are marked as copies
		want   string
	}{
		{"a Page 1 of 2;b Page 2 of 2;a Page 1 of 2", []int{2}, ""},
		{"a Page 1 of 2;a Page 1 of 2;b Page 2 of 2;b Page 2 of 2", []int{1, 3}, ""},
		{"a Page 1 of 2;b Page 2 of 2;b Page 2 of 2", []int{0, 1, 2}, "3 repeats 2"},
	} {
		pages := pagesOf(c.list, doc.FromText)
		for _, i := range c.marked {
			pages[i].Words = append(pages[i].Words, doc.Word{Text: "COPY", Confidence: 1, Line: 99, Box: doc.Box{900, 100, 960, 120}})
		}
		if got := describe(Check(Document{Account: pageroles.Of(pages)})); got != c.want {
			t.Errorf("%s: got %q, want %q", c.list, got, c.want)
		}
	}
}

func TestCheck_ReadsWordings(t *testing.T) {
	t.Parallel()
	for _, footer := range []string{
		"Seite 1/2", "1 / 2", "1 of 2", "Page:    1 of 2", "Pag. 1/2", "Sida 1 (2)", "Page 1 ol 2", "Seite1 von2", "第1页，共2页", "1/2ページ",
		"Страница 1 из 2", "Invoice 4711 - Page 1 of 2", "Page 1 of 2 printed on Monday", "Page\n1/2",
	} {
		expect(t, map[string]string{"a " + footer: "missing [2] of 2"}, doc.FromText)
	}
	learned := Document{Account: pageroles.Of(pagesOf("a Folio 1 no 2", doc.FromText))}
	if got := describe(Check(learned)); got != "" {
		t.Errorf("an unknown wording: got %q", got)
	}
	if learned.Wordings = []string{"foliono"}; describe(Check(learned)) != "missing [2] of 2" {
		t.Errorf("a learned wording: got %q", describe(Check(learned)))
	}
}

func TestReport_LacksOnlyLastPage(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]bool{
		"a Page 1 of 2": true, "a Page 1 of 3;b Page 2 of 3;blank": true, "a;b Page 2 of 3": true,
		"a Page 1 of 1": false, "a Page 1 of 3": false, "b Page 2 of 2": false, "a Page 1 of 3;c Page 3 of 3": false,
		"b Page 2 of 3;a Page 1 of 3": false, "a Page 1 of 2;a Page 1 of 2": false, "x Page 1 of 1;a Page 1 of 3;b Page 2 of 3": false,
	} {
		if got := Check(Document{Account: pageroles.Of(pagesOf(list, doc.FromText))}).LacksOnlyLastPage(); got != want {
			t.Errorf("%s: got %v, want %v", list, got, want)
		}
	}
}
