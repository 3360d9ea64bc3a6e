package ui_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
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
			const svg = [...document.querySelectorAll('.example svg')].find((one) => one.getBoundingClientRect().width > 0), box = svg.getBoundingClientRect();
			svg.dispatchEvent(new MouseEvent('click', { bubbles: true, clientX: box.left + %d * box.width / %d, clientY: box.top + %d * box.height / %d }));
		}`, (w.Box[0]+w.Box[2])/2, p.Width, (w.Box[1]+w.Box[3])/2, p.Height)))
		return
	}
	b.t.Errorf("%q is not on the page", text)
}

// Three documents and clicks on their values make a type that reads a fourth one.
func TestATypeFromThreeExamples(t *testing.T) {
	t.Parallel()
	browser := openBrowser(t)
	s := openSite(t, true)
	pages := map[string]doc.Page{
		"weighed-1.pdf": weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn"),
		"weighed-2.pdf": weighing("WB-20903", "9,120 kg", "no", "Net weight", "Ben Holt"),
		"weighed-3.pdf": weighing("4471-C", "20,300 kg", "yes", "Weight of goods", "Cora Lund"),
		"weighed-4.pdf": weighing("8812-F", "7,260 kg", "no", "Weight of goods", "Dan Ruiz"),
	}
	for name, page := range pages {
		id := s.put(name, doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1}, time.Now().UTC().Add(time.Minute))
		s.pages[id] = []doc.Page{page}
	}
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/new-type")
	for _, name := range []string{"weighed-1.pdf", "weighed-2.pdf", "weighed-3.pdf"} {
		b.do("tick "+name, chromedp.Click(chromedp.CSS(fmt.Sprintf(`.example-choice [value="%s"]`, s.ids[name]))))
	}
	b.do("use them", chromedp.Click(chromedp.CSS(`.example-choice button`)))
	b.until("the pages and their words are there", `!!document.querySelector('[data-examples][data-ready]')`)
	if title := eval[string](b, `document.querySelector('[name=title]').value`); title != "Weighing ticket" {
		t.Errorf("the type is called %q", title)
	}
	turn := func(name string) {
		b.do("turn to "+name, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`[...document.querySelectorAll('[data-sheet]')].find((one) => one.textContent === %q).click()`, name)))
	}
	turn("weighed-1.pdf")
	for _, word := range []string{"WB-20871", "13,440", "yes"} {
		clickWord(b, pages["weighed-1.pdf"], word)
	}
	kinds := eval[string](b, `[0, 1, 2].map((i) => document.querySelector('[name="f.' + i + '.title"]').value + ':' + document.querySelector('[name="f.' + i + '.kind"]').value).join()`)
	if kinds != "Ticket number:identifier,Net weight:number,Load covered:yes_no" {
		t.Errorf("the fields are %s", kinds)
	}
	turn("weighed-3.pdf")
	third := pages["weighed-3.pdf"]
	clickWord(b, third, "4471-C") // it is known
	clickWord(b, third, "20,300")
	b.do("give it the name of the weight", chromedp.SendKeys(chromedp.CSS(`[name="f.3.title"]`), "Net weight\r"))
	if labels := eval[string](b, `document.querySelector('[name="f.1.labels"]').value`); labels != "Net weight, Weight of goods" {
		t.Errorf("the weight is found by %q", labels)
	}
	b.shot("type-examples")
	b.do("try it", chromedp.Click(chromedp.CSS(`.form-foot .primary`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .trial-read`)))
	b.shot("type-examples-read")
	if read := eval[string](b, `document.querySelector('.trial-read').textContent`); !strings.Contains(read, "13440 kg") || !strings.Contains(read, "20300 kg") || !strings.Contains(read, "4471-C") {
		t.Errorf("would be read: %s", read)
	}
	b.do("save it", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
	made, err := s.types.Get(t.Context(), "weighing_ticket")
	if err != nil {
		t.Fatal(err)
	}
	fourth, err := documents{s}.Get(t.Context(), s.ids["weighed-4.pdf"])
	if err != nil {
		t.Fatal(err)
	}
	got, err := drafts{s}.ExtractWithType(t.Context(), fourth, made)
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
	browser := openBrowser(t)
	s := openSite(t, true)
	page := weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn")
	id := s.put("weighed.pdf", doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1, Fields: []doc.Field{{Name: "driver", Value: "Ada Quinn", Type: doc.Text}},
		Warnings: []string{"no document type fits this document; the closest is order, with a probability of 20 %: choose the type by hand"}}, time.Now().UTC().Add(time.Minute))
	s.pages[id] = []doc.Page{page}
	b := openTab(t, browser, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/documents/" + string(id))
	b.shot("type-unknown")
	b.do("make a type of it", chromedp.Click(chromedp.CSS(`.new-type a`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [name=describe]`)))
	b.do("describe it", chromedp.SetValue(chromedp.CSS(`[name=describe]`), "Weighing tickets: ticket number, freight"), chromedp.Click(chromedp.CSS(`form[action="/new-type"] button`)),
		chromedp.WaitReady(chromedp.CSS(`html[data-started]:has([data-show]) [data-examples][data-ready]`)), chromedp.Click(chromedp.CSS(`[data-show="Freight"]`)))
	b.shot("type-show")
	clickWord(b, page, "13,440")
	b.until("the value is found", `document.documentElement.dataset.started !== undefined && document.querySelector('.trial-read')?.textContent.includes('13440 kg')`)
	b.shot("type-shown")
	b.do("save it", chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-doc]`)))
	made, err := s.types.Get(t.Context(), "weighing_tickets")
	if err != nil {
		t.Fatal(err)
	}
	if f, _ := made.Field("freight"); f.Type != doc.Number || f.Labels[0] != "Net weight" {
		t.Errorf("the freight is found as %+v", f)
	}
	if len(s.retries) == 0 || s.retries[0].Type != "weighing_tickets" {
		t.Errorf("read again: %+v", s.retries)
	}
}
