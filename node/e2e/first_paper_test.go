package e2e_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// firstKind is a kind of paper that no type is for: how a person describes it, its n-th sheet, and what a model reads on that.
type firstKind struct {
	name, describe string
	sheet          func(n int) (content []byte, labels map[string]string)
	slip           [3]string // of the first sheet: a field, what stands there, and what the model says
	cell           string    // in the browser, where the slip is in a table
}

func firstKinds() []firstKind {
	return []firstKind{
		{"payslips", "Payslips: employee, month, net pay, and all deductions as a table", wageSlip, [3]string{"deductions", "Pension fund", "Pension"}, "description"},
		{"delivery_notes", "Delivery notes: note number, delivery date, consignee, and all goods (article, quantity, unit) as a table", deliveryNote, [3]string{"goods", "Oak board planed", "Oak board"}, "article"},
		{"insurance_letters", "Insurance letters: policy number, insured person, annual premium, start of cover", insuranceLetter, [3]string{"insured_person", "Mara Okoye", "Mara"}, ""},
		{"gehaltsabrechnungen", "Gehaltsabrechnungen: Mitarbeiter, Monat, Auszahlung und alle Bezüge (Lohnart, Betrag) als Tabelle", germanSlip, [3]string{"bezuege", "Zuschlag Nacht", "Zuschlag"}, "lohnart"},
	}
}

// draft returns the model's response to the description of k.
func (k firstKind) draft() string {
	field := func(name, label, kind string, columns ...prompt.DraftField) prompt.DraftField {
		children := append([]prompt.DraftField{}, columns...)
		return prompt.DraftField{Name: name, Label: label, Kind: kind, Options: []string{}, Children: children}
	}
	title, _, _ := strings.Cut(k.describe, ":")
	return string(prompt.Marshal(prompt.Draft{Title: title, Fields: map[string][]prompt.DraftField{
		"payslips": {
			field("Employee", "For", "name"), field("Month", "Period", "text"),
			field("Net pay", "Paid to you", "money"),
			field("Deductions", "", "table",
				field("Description", "Taken off", "text"), field("Amount", "GBP", "money")),
		},
		"delivery_notes": {
			field("Note number", "Our ref", "identifier"), field("Delivery date", "On", "date"),
			field("Consignee", "Unload at", "name"),
			field("Goods", "", "table",
				field("Article", "Goods", "text"), field("Quantity", "How many", "number"), field("Unit", "Measure", "text")),
		},
		"insurance_letters": {
			field("Policy number", "Contract", "identifier"), field("Insured person", "Covers", "name"),
			field("Annual premium", "You pay a year", "money"), field("Start of cover", "Begins on", "date"),
		},
		"gehaltsabrechnungen": {
			field("Mitarbeiter", "Name", "name"), field("Monat", "Zeitraum", "text"),
			field("Auszahlung", "Ihr Geld", "money"),
			field("Bezüge", "", "table",
				field("Lohnart", "Text", "text"), field("Betrag", "EUR", "money")),
		},
	}[k.name]}))
}

// labelled gives the labels of a sheet with its rows.
func labelled(labels map[string]string, table string, rows any, typeName, about string) map[string]string {
	if table != "" {
		b, err := json.Marshal(rows)
		if err != nil {
			panic(err)
		}
		labels[table] = string(b)
	}
	labels[llmtest.LabelType], labels[llmtest.LabelAbout] = typeName, about
	return labels
}

func money(cents int) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }

func wageSlip(n int) (content []byte, labels map[string]string) {
	employee := []string{"Anna Berger", "Jonas Lind", "Mara Okoye", "Piet de Wit"}[n]
	month := []string{"September 2026", "October 2026", "November 2026", "December 2026"}[n]
	gross := 310000 + 4310*n
	taken := []struct {
		what   string
		amount int
	}{{"Health insurance", 25185 + 310*n}, {"Pension fund", 18600 + 290*n}, {"Wage tax", 40210 + 1170*n}}[:3-n%2]
	lines := [][3]any{
		{60, 790, "Kontor Nord Ltd"}, {60, 774, "12 Quay Street, Harbour Town"}, {60, 758, "Tel +44 20 7946 0111"},
		{60, 715, "Statement of earnings"},
		{60, 680, "For"}, {160, 680, employee}, {330, 680, "Period"}, {430, 680, month},
		{60, 640, "Taken off"}, {430, 640, "GBP"},
	}
	var rows [][2]string
	y, net := 620, gross
	for _, x := range taken {
		lines = append(lines, [3]any{60, y, x.what}, [3]any{430, y, money(x.amount)})
		rows = append(rows, [2]string{x.what, money(x.amount)})
		y, net = y-18, net-x.amount
	}
	lines = append(lines, [3]any{60, y - 30, "Paid to you"}, [3]any{430, y - 30, money(net)})
	return page(lines...), labelled(map[string]string{"employee": employee, "month": month, "net_pay": money(net)}, "deductions", rows,
		"payslips", "Statement of earnings: For, Period, Taken off (Taken off, GBP), Paid to you")
}

func deliveryNote(n int) (content []byte, labels map[string]string) {
	number, day := fmt.Sprintf("DN-%d", 40117+n*13), 3+n*7
	to := []string{"Harbour Joinery", "Mill Lane Kitchens", "Oakfield School", "Stone & Son"}[n]
	goods := [][3]string{{"Pine batten 24x48", fmt.Sprint(40 + n), "pcs"}, {"Oak board planed", fmt.Sprint(12 + 3*n), "m"}, {"Wood glue D3", fmt.Sprint(2 + n), "kg"}, {"Screws 5x60", fmt.Sprint(400 + 50*n), "pcs"}}[:4-n%2]
	lines := [][3]any{
		{60, 790, "Northway Timber Yard"}, {60, 774, "Dock Road 4, Harbour Town"},
		{60, 720, "What we bring you today"}, {60, 690, "Our ref"}, {160, 690, number}, {330, 690, "On"}, {400, 690, fmt.Sprintf("%d November 2026", day)},
		{60, 672, "Unload at"}, {160, 672, to},
		{60, 630, "Goods"}, {330, 630, "How many"}, {430, 630, "Measure"},
	}
	y := 610
	for _, g := range goods {
		lines = append(lines, [3]any{60, y, g[0]}, [3]any{330, y, g[1]}, [3]any{430, y, g[2]})
		y -= 18
	}
	lines = append(lines, [3]any{60, y - 40, "Received in good order"})
	return page(lines...), labelled(map[string]string{"note_number": number, "delivery_date": fmt.Sprintf("2026-11-%02d", day), "consignee": to}, "goods", goods,
		"delivery_notes", "What we bring you today: Our ref, On, Unload at, Goods (Goods, How many, Measure)")
}

func insuranceLetter(n int) (content []byte, labels map[string]string) {
	who := []string{"Mara Okoye", "Piet de Wit", "Anna Berger", "Jonas Lind"}[n]
	number, premium := fmt.Sprintf("HX-%d-%d", 3301+n*7, 77+n), 81240+n*1130
	return page([][3]any{
			{60, 790, "Lakeside Mutual"}, {60, 774, "1 Assembly Square, Harbour Town"},
			{60, 720, "Your household cover"},
			{60, 690, "Contract"}, {200, 690, number}, {60, 672, "Covers"}, {200, 672, who},
			{60, 630, "We are pleased to confirm that your cover goes on for another year."},
			{60, 600, "You pay a year"}, {200, 600, money(premium)}, {60, 582, "Begins on"}, {200, 582, fmt.Sprintf("%d January 2027", 1+n)},
			{60, 520, "Please call us if anything has changed in your home."},
		}...), labelled(map[string]string{"policy_number": number, "insured_person": who, "annual_premium": money(premium), "start_of_cover": fmt.Sprintf("2027-01-%02d", 1+n)}, "", nil,
			"insurance_letters", "Your household cover: Contract, Covers, You pay a year, Begins on")
}

func germanSlip(n int) (content []byte, labels map[string]string) {
	who := []string{"Berger, Anna", "Lind, Jonas", "Okoye, Mara", "Wit, Piet"}[n]
	month := []string{"September 2026", "Oktober 2026", "November 2026", "Dezember 2026"}[n]
	printed := func(cents int) string {
		return fmt.Sprintf("%d.%03d,%02d", cents/100000, cents/100%1000, cents%100)
	}
	wages := []struct {
		what   string
		amount int
	}{{"Grundgehalt", 290000 + 5000*n}, {"Zuschlag Nacht", 110050 + 210*n}, {"Fahrgeld", 100480 + 30*n}}[:3-n%2]
	lines := [][3]any{
		{60, 790, "Kontor Nord GmbH"}, {60, 774, "Hafenstrasse 12, 20457 Hamburg"},
		{60, 720, "Lohnzettel"}, {60, 690, "Name"}, {160, 690, who}, {330, 690, "Zeitraum"}, {430, 690, month},
		{60, 640, "Text"}, {430, 640, "EUR"},
	}
	var rows [][2]string
	y, sum := 620, 0
	for _, w := range wages {
		lines = append(lines, [3]any{60, y, w.what}, [3]any{430, y, printed(w.amount)})
		rows, sum, y = append(rows, [2]string{w.what, money(w.amount)}), sum+w.amount, y-18
	}
	lines = append(lines, [3]any{60, y - 30, "Ihr Geld"}, [3]any{430, y - 30, printed(sum - 90000)})
	return page(lines...), labelled(map[string]string{"mitarbeiter": who, "monat": month, "auszahlung": money(sum - 90000)}, "bezuege", rows,
		"gehaltsabrechnungen", "Lohnzettel: Name, Zeitraum, Text (Text, EUR), Ihr Geld")
}

// sheetsOfKind is how many papers of a kind come: the first makes the type, and of the last two no model is asked.
const sheetsOfKind = 4

// TestFirstPaper drops kinds of paper that no type is for into the browser, and goes on as the pages say: a model of the
// site reads each whole, a person corrects and approves, and the third paper is read without a question.
func TestFirstPaper(t *testing.T) {
	t.Parallel()
	b := openTab(t, deadline.Journey)
	all, said := llmtest.Labels{}, llmtest.Labels{} // what is right, and what the model says
	kinds := firstKinds()
	if os.Getenv("RECTO_KINDS") != "all" { // make tasks runs all of them
		kinds = kinds[2:] // an English kind without a table, and a German kind with one
	}
	for _, kind := range kinds {
		for n := range sheetsOfKind {
			name := kind.sheetName(n)
			_, labels := kind.sheet(n)
			all[name], said[name] = labels, maps.Clone(labels)
		}
		name, field := kind.sheetName(0), kind.slip[0]
		said[name][field] = strings.Replace(all[name][field], kind.slip[1], kind.slip[2], 1) // it loses a word
		said[name][llmtest.LabelDraft] = kind.draft()
	}
	model := llmtest.New(llmtest.Config{Labels: said})
	server := httptest.NewServer(model)
	t.Cleanup(server.Close)
	p := newProcess(t)
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/llm", fmt.Sprintf(`{"providers":[{"name":"lab","kind":"compatible","url":%q,"model":"small-local","lan":true,"on":true,"abilities":{"schema":true}}]}`, server.URL+"/v1"), http.StatusOK, nil)
	b.signUp(p, "http://"+p.addr)
	for _, kind := range kinds {
		firstPaper(t, b, p, model, kind, all)
	}
	b.do("see how often models are asked", browser.Navigate("http://"+p.addr+"/cloud"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)), chromedp.ScrollIntoView(chromedp.CSS(`#asked`)))
	b.shot("asked")
}

// sheetName is the name of the n-th sheet among the labels, and of its file.
func (k firstKind) sheetName(n int) string { return fmt.Sprintf("%s-%d.pdf", k.name, n+1) }

// firstPaper creates a type from one document, and then processes its series. all holds the expected values.
func firstPaper(t *testing.T, b *tab, p *process, model *llmtest.Server, kind firstKind, all llmtest.Labels) {
	t.Helper()
	began := time.Now()
	content, _ := kind.sheet(0)
	file := filepath.Join(t.TempDir(), kind.sheetName(0))
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	site := "http://" + p.addr
	started := chromedp.WaitReady(chromedp.CSS(`html[data-started]`))
	c := &clerk{b, p, site}
	there := func(what, path, element string) {
		t.Helper()
		c.until(what, fmt.Sprintf(`document.documentElement.dataset.started !== undefined && (location.pathname + decodeURIComponent(location.search)).includes(%q) && document.querySelector(%q)`, path, element))
	}
	b.do("add a file", browser.Navigate(site), started, chromedp.SetUploadFiles(chromedp.CSS(`input[type=file]`), []string{file}))
	var first doc.ID
	p.until("the first "+kind.name+" is read", func() bool {
		i := slices.IndexFunc(p.all(), func(s doc.Summary) bool { return s.Name == kind.sheetName(0) && s.State.Settled() })
		if i >= 0 {
			first = p.all()[i].ID
		}
		return i >= 0 && !p.record(first).AwaitsLocalModel()
	})
	if r := p.record(first); r.State != doc.StateReview || r.Result.Guess == nil {
		t.Fatalf("the first one is %s, and a model takes it for %+v: %v", r.State, r.Result.Guess, r.Result.Warnings)
	}
	b.do("see it in the list", browser.Navigate(site+"/documents"), started)
	b.shot(kind.name + "-1-list")
	b.do("check it", browser.Navigate(site+"/review/"+string(first)), started)
	b.shot(kind.name + "-2-desk")
	b.do("open the document", browser.Navigate(site+"/documents/"+string(first)), started)
	b.shot(kind.name + "-3-document")
	b.do("make a type of it", chromedp.Click(chromedp.CSS(`.new-type a`)))
	there("the editor is there", "/new-type?from=", "[data-type-editor]")
	c.until("the page to click on is there", `document.querySelector('.editor-page img')?.naturalWidth > 0`)
	b.shot(kind.name + "-4-guessed")
	editor := typeEditor{c}
	editor.enter("#describe", kind.describe)
	editor.click("[data-do=draft]")
	editor.expect("[data-drafted]", "has drafted the fields")
	b.shot(kind.name + "-5-described")
	editor.save()
	b.do("open the example", chromedp.Click(chromedp.CSS(`[data-review-example]`)))
	there("the document is there again", "/documents/", "[data-doc]")
	b.shot(kind.name + "-6-saved")
	p.until("the first one is read as one", func() bool {
		r := p.record(first)
		return r.State.Settled() && !r.AwaitsLocalModel() && r.Result.Type == kind.name
	})
	b.do("check it", browser.Navigate(site+"/review/"+string(first)), started)
	b.shot(kind.name + "-7-read")
	right(t, kind, p.record(first), all[kind.sheetName(0)]) // a model that may not confirm replaces no value
	field := kind.slip[0]
	if f := p.record(first).Result.Field(field); f == nil || f.Accepted {
		t.Errorf("%s is %+v, want it unverified because the model disagrees", field, f)
	}
	entry := fmt.Sprintf(`[name="v.%s"]`, field)
	if kind.cell != "" {
		entry = fmt.Sprintf(`[data-dock=%s] tbody tr:nth-child(2) [data-cell=%s] [data-entry]`, field, kind.cell)
		b.do("open the table", chromedp.Click(chromedp.CSS(fmt.Sprintf(`[data-table=%s] [data-open-table]`, field))), chromedp.WaitVisible(chromedp.CSS(entry)))
	}
	b.do("type the disputed value", chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{ const entry = document.querySelector(%q); entry.focus(); entry.select(); }`, entry)), chromedp.KeyEvent(kind.slip[1]))
	b.shot(kind.name + "-7-corrected")
	approve := func(id doc.ID) { // as people do: Enter for each value, and at last for the document
		t.Helper()
		c.current()
		if path := eval[string](b, `location.pathname`); path != "/review/"+string(id) {
			t.Fatalf("the browser shows %s, want the review screen of %s", path, id) // only that screen returns to the inbox
		}
		const open = `document.querySelector('[data-check]:not([data-seen])')`
		for eval[bool](b, `!!`+open) {
			name := eval[string](b, fmt.Sprintf(`(() => { const row = %s; (row.querySelector('[data-entry]') ?? row).focus(); return row.id || row.dataset.table; })()`, open))
			b.do("confirm "+name, chromedp.KeyEvent("\r"))
			c.until(name+" is confirmed", fmt.Sprintf(`(() => { const row = %s; return !row || (row.id || row.dataset.table) !== %q; })()`, open, name))
		}
		b.do("approve", chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		c.until("it is saved, and nothing else waits", `location.pathname === '/review'`)
		if r := p.record(id); r.State != doc.StateDone {
			t.Fatalf("%s is %s after it was approved", r.Name, r.State)
		}
	}
	approve(first)
	right(t, kind, p.record(first), all[kind.sheetName(0)])
	audits := 0
	for n := 1; n < sheetsOfKind; n++ {
		before := len(model.Requests())
		content, _ := kind.sheet(n)
		r, ok := p.upload(kind.sheetName(n), content)
		if !ok {
			t.Fatal("not acknowledged")
		}
		var got doc.Record
		p.until("the next one is read", func() bool { got = p.record(r.ID); return got.State.Settled() && !got.AwaitsLocalModel() })
		right(t, kind, got, all[kind.sheetName(n)])
		if use := got.Result.Layout; n >= 2 && use != nil && use.Outcome == doc.LayoutAuditAgreed {
			audits++ // the layout has read the document, which was then sampled for a check
		} else if asked := len(model.Requests()) - before; asked > 0 != (n < 2) {
			t.Errorf("%d questions about paper %d: %s; layout %+v", asked, n+1, unknownOf(got), got.Result.Layout)
		}
		if got.State == doc.StateDone { // two confirmed documents agree on its values
			continue
		}
		b.do("check it", browser.Navigate(site+"/review/"+string(r.ID)), started)
		b.shot(fmt.Sprintf("%s-8-paper-%d", kind.name, n+1))
		approve(r.ID)
	}
	var share doc.LLMUsage
	p.ask(http.MethodGet, "/api/v1/llm/usage?weeks=2", "", http.StatusOK, &share) // a new week may have begun during the test
	i := slices.IndexFunc(share.Types, func(x doc.LLMTypeUsage) bool { return x.Type == kind.name })
	if i < 0 || share.Types[i].Read[0]+share.Types[i].Read[1] != sheetsOfKind || share.Types[i].Asked[0]+share.Types[i].Asked[1] != 2+audits {
		t.Errorf("asked about %+v", share)
	}
	t.Logf("%s: %.1f s", kind.name, time.Since(began).Seconds())
}

// unknownOf names the fields of a paper that are not read as on confirmed ones of its form.
func unknownOf(r doc.Record) string {
	var out []string
	for _, f := range r.Result.Fields {
		if !slices.Contains(f.Checks, lesson.AsForm) {
			out = append(out, fmt.Sprintf("%s %q %v %v", f.Name, f.Value, f.Checks, f.FailedChecks))
		}
	}
	return strings.Join(out, "; ")
}

// right checks that a paper was read as it is labelled, with every value and row at its place.
func right(t *testing.T, kind firstKind, r doc.Record, labels map[string]string) {
	t.Helper()
	if r.Result.Type != kind.name || r.Result.IsTypeUncertain() {
		t.Errorf("%s is taken for %s: %v", r.Name, r.Result.Type, r.Result.Warnings)
	}
	for name, want := range labels {
		if strings.HasPrefix(name, "@") {
			continue
		}
		f := fieldOf(r, name)
		if f.Type != doc.Table {
			if f.Value != want || f.Box == nil {
				t.Errorf("%s of %s: %+v, want %s", name, r.Name, f, want)
			}
			continue
		}
		var rows [][]string
		for _, row := range f.Rows {
			var cells []string
			for _, cell := range row {
				if cells = append(cells, cell.Value); cell.Box == nil {
					t.Errorf("a cell of %s without a place: %+v", r.Name, cell)
				}
			}
			rows = append(rows, cells)
		}
		if got, err := json.Marshal(rows); err != nil || string(got) != want {
			t.Errorf("%s of %s: %s, want %s", name, r.Name, got, want)
		}
	}
}
