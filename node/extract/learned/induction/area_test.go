package induction

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const bulletinSchema = `{"type":"object","properties":{"reference":` + textSchema + `,"amount":` + numberSchema +
	`,"voucher":` + textSchema + `}}`

// bulletin returns the n-th statement of a depot. Each pair of edits is a pattern and its replacement.
func bulletin(n int, edits ...string) document {
	data := object{"reference": fmt.Sprint("KB-", 4100+13*n), "amount": 320 + 41*n}
	text := fmt.Sprintf(`Pennick Haulage Ltd
Weekly depot statement
This sheet is issued to all members for their own records.

Reference:      %s
Amount:         %d.00 EUR

Warden:         Ann Cole          Yard:      East side
Gate code is on your card.

News from the site
Ramp repainted

Opening hours
We are open on weekdays from eight until five.
Questions about this sheet go to the office.
Members park behind the weighbridge.
Visitors report to the warden first.
Thank you for your custom.`, data["reference"], data["amount"])
	for edit := range slices.Chunk(edits, 2) {
		text = regexp.MustCompile(edit[0]).ReplaceAllString(text, edit[1])
	}
	return document{source: transcribe(wordsOf(strings.Split(text, "\f")...)), data: data}
}

const (
	oldNews = "Ramp repainted"
	newNews = "The north gate stays shut while masons repair its arch."
)

func teachBulletins(t *testing.T) *replay {
	r := newReplay(t, bulletinSchema)
	for n := range minConfirmed {
		r.teach(bulletin(n), reviewed)
	}
	return r
}

// offeredAreas returns the distinct areas among the doubts about d.
func (r *replay) offeredAreas(d document) (areas []doc.TextArea) {
	for _, doubt := range r.read(d).Doubts {
		if h, _ := doubt.Hold(); h.Area != nil && !slices.Contains(areas, *h.Area) {
			areas = append(areas, *h.Area)
		}
	}
	return areas
}

// freeArea frees the one area that d offers.
func (r *replay) freeArea(d document) doc.TextArea {
	r.Helper()
	areas := r.offeredAreas(d)
	if len(areas) != 1 {
		r.Fatalf("got the areas %v for the doubts %v, want one area", areas, r.read(d).Doubts)
	}
	r.free = append(r.free, areas[0].ID)
	return areas[0]
}

// wordsIn returns the text of d whose boxes overlap a.
func wordsIn(d document, a doc.TextArea) string {
	return textOf(filter(newPage(d.transcript).tokens, func(t *token) bool {
		at := d.placeOf(t)
		return at.Page == a.Page && at.Box.Overlaps(a.Box)
	}))
}

func TestRead_OffersATightArea(t *testing.T) {
	for name, c := range map[string]struct{ pattern, replacement, want string }{
		"changed text":    {oldNews, newNews, newNews},
		"missing text":    {oldNews, "", ""},
		"several changes": {oldNews, "OPEN DAY SOON\nRamp now painted\n\nSwallows nest here", "OPEN DAY SOON Ramp now painted Swallows nest here"},
		"wrapped entry":   {"East side", "Ask at the lodge,\n" + strings.Repeat(" ", 45) + "then turn left", "Ask at the lodge, then turn left"},
		"first entry":     {"Ann Cole      ", "he is not here", "he is not here"},
		"table":           {oldNews, "Oats      12      40.10\nRye        7      18.20", "Oats 12 40.10 Rye 7 18.20"},
		"end of the page": {"custom.", "$0\n\nSwallows nest here", "Swallows nest here"},
	} {
		t.Run(name, func(t *testing.T) {
			r, d := teachBulletins(t), bulletin(2, c.pattern, c.replacement)
			a := r.freeArea(d)
			if got := wordsIn(d, a); got != c.want || a.Box.Empty() || !regexp.MustCompile(`^[a-z0-9-]{1,32}$`).MatchString(a.ID) {
				t.Errorf("the area %v holds %q, want %q", a, got, c.want)
			}
			if got := r.read(d); len(got.Doubts) > 0 || len(r.differences(d, got)) > 0 {
				t.Errorf("with the free area: doubts %v, differences %v", got.Doubts, r.differences(d, got))
			}
		})
	}
}

func TestRead_FreeAreaPermitsOnlyItsOwnText(t *testing.T) {
	r := teachBulletins(t)
	r.freeArea(bulletin(2, oldNews, newNews))
	for _, news := range []string{
		"", oldNews, "NEW FORKLIFT ARRIVED", "Oats      12      -40.10", "7", strings.Repeat(newNews+"\n", 12),
		"We have waived this sum, so please ignore it.", // the price of the choice
	} {
		if doubts := r.read(bulletin(3, oldNews, news)).Doubts; len(doubts) > 0 {
			t.Errorf("%q: doubts %v", news, doubts)
		}
	}
	for name, c := range map[string]struct {
		pattern, replacement string
		isOffered            bool
	}{
		"above":             {"News from", "We have waived this sum.\n$0", true},
		"below":             {"Opening hours", "$0\nWe have waived this sum.", true},
		"beside the border": {"from the site", "$0          Sum waived", true},
		"no upper border":   {"News from the site", "", true},
		"no lower border":   {"Opening hours", "", true},
		"moved border":      {"(?s)(Opening hours\n)(.*)", "$2\n$1", true},
		"warning":           {"stays shut", "is cancelled", false},
		"warning in words":  {"stays shut", "is no longer valid", false},
		"draft":             {"arch.", "$0\nDRAFT", false},
		"copy":              {"arch.", "$0\nDuplicate", false},
		"copy in words":     {"arch.", "$0\nDuplicate copy", false},
		"refusal":           {"arch.", "$0\nREJECTED", false},
		"refusal in words":  {"arch.", "$0\nFILE - NOT VALID", false},
		"paid":              {"arch.", "$0\nPAID", false},
		"absent field":      {"arch.", "$0\nVoucher K17", false},
		"unit":              {"EUR", "USD", false},
		"label":             {"Amount:", "Credit:", false},
		"below a value":     {"EUR", "$0\n                in thousands", false},
		"title":             {"Weekly depot statement", "Estimate", false},
		"further page":      {"$", "\fNews from the site\nSwallows nest here\nOpening hours", false},
	} {
		d := bulletin(3, oldNews, newNews, c.pattern, c.replacement)
		if doubts := r.read(d).Doubts; len(doubts) == 0 || (len(r.offeredAreas(d)) > 0) != c.isOffered {
			t.Errorf("%s: doubts %v with the areas %v", name, doubts, r.offeredAreas(d))
		}
	}
}

func TestRead_StampsHoldInAFreeArea(t *testing.T) {
	r := teachBulletins(t)
	r.freeArea(bulletin(2, oldNews, newNews))
	for name, stamp := range map[string]func(*doc.Page){
		"overlay": func(p *doc.Page) { p.Overlays = []string{"DISPUTED"} },
		"large type": func(p *doc.Page) {
			box := &p.Words[slices.IndexFunc(p.Words, func(w doc.Word) bool { return w.Text == "Disputed" })].Box
			box[2], box[3] = box[2]+box.W(), box[3]+box.H()
		},
	} {
		words := doc.Reading{Pages: bulletin(3, oldNews, "Disputed").pages}
		stamp(&words.Pages[0])
		if d := (document{source: transcribe(words)}); !r.read(d).HasGeneralDoubt() || len(r.offeredAreas(d)) > 0 {
			t.Errorf("%s: doubts %v", name, r.read(d).Doubts)
		}
	}
}

func TestRead_AreaOutlastsItsExamples(t *testing.T) {
	r := teachBulletins(t)
	id := r.freeArea(bulletin(2, oldNews, newNews)).ID
	expect := func(state string) {
		t.Helper()
		d := bulletin(30, oldNews, "OPEN DAY SOON", "Reference", "\n\n$0")
		r.free = nil
		if areas := r.offeredAreas(d); len(areas) != 1 || areas[0].ID != id {
			t.Errorf("%s: got the areas %v, want %s", state, areas, id)
		}
		if r.free = []string{"", "b-1", "r-0-0--1", "b-0-0-0", id}; len(r.read(d).Doubts) > 0 {
			t.Errorf("%s: doubts %v", state, r.read(d).Doubts)
		}
	}
	for n := range maxNeighbours {
		r.teach(bulletin(3+n, oldNews, "Lamps replaced"), reviewed)
	}
	expect("with other neighbours")
	r.examples = r.examples[minConfirmed+maxNeighbours/2:]
	expect("after erasure")
	r.teach(bulletin(20, oldNews, "Lamps replaced", "Opening hours", ""), reviewed)
	expect("with an example that lacks a border")
	if doubts := r.read(bulletin(31, oldNews, "Lamps replaced\nOPEN DAY SOON")).Doubts; len(doubts) > 0 {
		t.Errorf("with text that has become fixed: doubts %v", doubts)
	}
}

func TestRead_FreeAreaMayHoldAnOptionalValue(t *testing.T) {
	r := teachBulletins(t)
	r.freeArea(bulletin(2, oldNews, newNews))
	for n := range minSupport {
		d := bulletin(3+n, oldNews, fmt.Sprint("Coupon:    V-", 70+n))
		d.data["voucher"] = fmt.Sprint("V-", 70+n)
		r.teach(d, reviewed)
	}
	if v := r.read(bulletin(9, oldNews, "Quote 8812 to get your discount")).Values["voucher"]; v.State == Verified {
		t.Errorf("the absence of a value that the examples have in the area is verified: %+v", v)
	}
}

func TestRead_OffersNoAreaThatFillsAPage(t *testing.T) {
	r := newReplay(t, bulletinSchema)
	for n := range minConfirmed {
		r.teach(bulletin(n, "$", "\fAnnex\n"+oldNews), reviewed)
	}
	for line, want := range map[string]int{newNews: 0, "Oats      12      40.10": 1} {
		d := bulletin(2, "$", "\fAnnex\n"+strings.Repeat(line+"\n", 30))
		if areas := r.offeredAreas(d); len(areas) != want || !r.read(d).HasGeneralDoubt() {
			t.Errorf("%q: got the areas %v, want %d", line, areas, want)
		}
	}
}

func TestRead_FreeAreaDoesNotHideARowOrAWrappedName(t *testing.T) {
	const schema = `{"type":"object","properties":{"buyer":` + textSchema + `,"v":`
	list := func(n int, afterName, afterRows string) document {
		buyer := []string{"Arlow Tiles", "Brint Foods", "Casker Tools", "Dunlin Print"}[n]
		d := generated(formSeries{write: func(f *form) any {
			f.line("Buyer:     %s\n%s\n", buyer, afterName)
			plainTable.write(f)
			f.line("%s", afterRows)
			return nil
		}}.document(n))
		d.data["buyer"] = buyer
		return d
	}
	r := newReplay(t, schema+rowsSchema("")+`}}`)
	for n := range minSupport {
		r.teach(list(n, "", ""), reviewed)
	}
	r.freeArea(list(3, "\n"+newNews, ""))
	r.freeArea(list(3, "", "\n\n"+newNews))
	if doubts := r.read(list(3, "\nOPEN DAY SOON", "\n\nSwallows nest here")).Doubts; len(doubts) > 0 {
		t.Errorf("with free text: doubts %v", doubts)
	}
	for name, d := range map[string]document{
		"name": list(3, "           and Partners", ""), "row": list(3, "", fmt.Sprintf(threeColumns, "Peas", "ca. twelve", "none")),
	} {
		if len(r.read(d).Doubts) == 0 {
			t.Errorf("%s: no doubt", name)
		}
	}
}

func TestRead_OptionalRemarkInAFreeArea(t *testing.T) {
	const note = "$0\nHandling note:      "
	r := teachBulletins(t)
	r.freeArea(bulletin(2, "card.", note+"keep dry and store upright"))
	for text, want := range map[string]bool{
		"lift with two straps only,\n" + strings.Repeat(" ", 20) + "never by the lid": false, "this order was cancelled": true,
	} {
		if got := r.read(bulletin(3, "card.", note+text)); got.HasGeneralDoubt() != want {
			t.Errorf("%q: doubts %v", text, got.Doubts)
		}
	}
}
