package ui_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// printed makes a page of lines: pieces of text with the place where each begins.
func printed(lines ...[]any) doc.Page {
	p := doc.Page{Number: 1, Width: 1600, Height: 2260, DPI: 200, Source: doc.FromText}
	for n, line := range lines {
		high, y := 26, 150+90*n
		if n == 0 {
			high = 44
		}
		for i := 0; i < len(line); i += 2 {
			x := line[i].(int)
			for _, text := range strings.Fields(line[i+1].(string)) {
				wide := len([]rune(text)) * high / 2
				p.Words = append(p.Words, doc.Word{Text: text, Box: doc.Box{x, y, x + wide, y + high}, Confidence: 1, Line: n})
				x += wide + high/3
			}
		}
	}
	return p
}

// weighing is a note of a weighbridge: other firms name the same things otherwise.
func weighing(number, net, state string, net1, other string) doc.Page {
	boxes := map[string]string{"yes": "☒ yes ☐ no", "no": "☐ yes ☒ no"}[state]
	return printed(
		[]any{150, "Weighing ticket"},
		[]any{150, "Ticket number", 700, number},
		[]any{150, "Date", 700, "14 May 2026"},
		[]any{150, net1, 700, net},
		[]any{150, "Load covered", 700, boxes},
		[]any{150, "Driver", 700, other},
	)
}

// clickWord clicks the first word that reads so on the page in view, or, of "14 ", right behind it.
func clickWord(b *tab, p doc.Page, text string) {
	for _, w := range p.Words {
		if w.Text != strings.TrimSpace(text) {
			continue
		}
		if w.Text != text {
			w.Box[0] = w.Box[2] + 8 // between two words
		}
		b.do("click "+text, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
			const svg = document.querySelector('.editor-page svg'), { x, y } = new DOMPoint(%d, %d).matrixTransform(svg.getScreenCTM());
			svg.dispatchEvent(new MouseEvent('click', { bubbles: true, clientX: x, clientY: y }));
		}`, (w.Box[0]+w.Box[2])/2, (w.Box[1]+w.Box[3])/2)))
		typeEditor{b}.waitUntilIdle()
		return
	}
	b.t.Errorf("%q is not on the page", text)
}

// Three documents and clicks on their values make a type that reads a fourth one.
func TestATypeFromThreeExamples(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	pages := map[string]doc.Page{
		"weighed-1.pdf": weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn"),
		"weighed-2.pdf": weighing("WB-20903", "9,120 kg", "no", "Net weight", "Ben Holt"),
		"weighed-3.pdf": weighing("4471-C", "20,300 kg", "yes", "Weight of goods", "Cora Lund"),
		"weighed-4.pdf": weighing("8812-F", "7,260 kg", "no", "Weight of goods", "Dan Ruiz"),
	}
	for name, page := range pages {
		s.putUntyped(name, page)
	}
	b := openTab(t, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/new-type")
	e := typeEditor{b}
	e.setValue("#source", string(s.ids["weighed-1.pdf"]))
	e.activate(`[data-do=clear]`)
	for _, word := range []string{"WB-20871", "13,440", "yes"} {
		clickWord(b, pages["weighed-1.pdf"], word)
	}
	e.expectRows(rowFormat, "Ticket number:identifier|Net weight:number|Load covered:yes_no")
	e.setValue("#source", string(s.ids["weighed-2.pdf"]))
	e.expectRows(rowValue, "Ticket number=WB-20903|Net weight=9120 kg|Load covered=no")
	e.setValue("#source", string(s.ids["weighed-3.pdf"]))
	clickWord(b, pages["weighed-3.pdf"], "4471-C") // its field exists
	clickWord(b, pages["weighed-3.pdf"], "20,300")
	b.do("give it the name of the weight", chromedp.KeyEvent("Net weight\r"))
	e.activate(`[data-do=preview]`)
	b.shot("type-examples")
	e.expectRows(rowValue, "Ticket number=4471-C|Net weight=20300 kg|Load covered=yes")
	made := e.save(s, "weighing_ticket")
	if f, _ := made.Field("net_weight"); strings.Join(f.Labels, ", ") != "Net weight, Weight of goods" {
		t.Errorf("the weight is found by %q", f.Labels)
	}
	fourth, err := documents{s}.Get(t.Context(), s.ids["weighed-4.pdf"])
	if err != nil {
		t.Fatal(err)
	}
	got, err := s.reader().ExtractWithType(t.Context(), fourth, made)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"ticket_number": "8812-F", "net_weight": "7260", "load_covered": "no"} {
		if f := got.Field(name); f == nil || f.Value != want {
			t.Errorf("%s of the fourth is %+v, want %s", name, f, want)
		}
	}
}

// A type that is described in words has its values shown on the example; one that is not found there is clicked. Once it is
// saved, the example is read as what it is.
func TestATypeFromWords(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	page := weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn")
	unknown := doc.Warning{Code: doc.WarnNoTypeFits, Text: "no document type fits this document; the closest is order, with a probability of 20 %: choose the type by hand"}
	id := s.put("weighed.pdf", doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1, Fields: []doc.Field{{Name: "driver", Value: "Ada Quinn", Type: doc.Text}},
		Warnings: []string{unknown.Text}, WarningDetails: []doc.Warning{unknown}}, time.Now().UTC().Add(time.Minute))
	s.pages[id] = []doc.Page{page}
	b := openTab(t, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/documents/" + string(id))
	b.shot("type-unknown")
	e := typeEditor{b}
	e.activate(`.new-type a`)
	e.waitForDocument()
	e.activate(`[data-do=clear]`)
	e.setValue("#title", "Weighing tickets")
	e.addFields("ticket number, freight")
	e.activate(`[data-field=freight] [data-do=point]`)
	b.shot("type-show")
	clickWord(b, page, "13,440")
	e.expectRows(rowValue, "Ticket number=WB-20871|Freight=13440 kg")
	made := e.save(s, "weighing_tickets")
	if f, _ := made.Field("freight"); f.Type != doc.Number || f.Labels[0] != "Net weight" {
		t.Errorf("the freight is found as %+v", f)
	}
	if len(s.retries) == 0 || s.retries[0].Type != "weighing_tickets" {
		t.Errorf("read again: %+v", s.retries)
	}
}

// Proposed fields can be removed and renamed, and become the columns of the list.
func TestProposedType_IsSavedAndListed(t *testing.T) {
	t.Parallel()
	s, e, _ := openTypeEditor(t, weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn"))
	e.activate(`[data-field=date] [data-do=remove]`)
	e.activate(`[data-field=driver] [data-do=remove]`)
	e.setValue(`[data-field=net_weight] [name=name]`, "Load")
	e.activate(`[data-do=preview]`)
	e.expectRows(rowValue, "Ticket number=WB-20871|Load=13440 kg|Load covered=yes")
	e.save(s, "weighing_ticket")
	s.mu.Lock()
	s.put("next.pdf", doc.StateReview, nil, &doc.Result{Type: "weighing_ticket", Pages: 1, Fields: []doc.Field{
		{Name: "ticket_number", Type: doc.Identifier, Value: "WB-7"}, {Name: "load", Type: doc.Number, Value: "120", Unit: "kg"},
	}}, time.Now().UTC().Add(time.Hour))
	s.mu.Unlock()
	e.open("/documents?type=weighing_ticket")
	got := eval[string](e.tab, `[...document.querySelectorAll('.documents tr:first-child :is(.col-field, .col-due)')]
		.map((cell) => cell.textContent).join('|')`)
	if want := "Ticket number|Load|Load covered|WB-7|120 kg|"; got != want {
		t.Errorf("the list shows %q, want %q", got, want)
	}
}
