package request_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/request"
)

// reading returns pages with a text layer. A tab moves to the next column, and three spaces are a gap.
func reading(pages ...[]string) (out doc.Reading) {
	const letter, height, column = 12, 24, 400
	for i, lines := range pages {
		p := doc.Page{Number: i + 1, Width: 2400, Height: 40 * (len(lines) + 1), Source: doc.FromText}
		for n, l := range lines {
			for c, cell := range strings.Split(l, "\t") {
				x := 20 + c*column
				for _, w := range strings.Split(cell, " ") {
					if width := letter * len([]rune(w)); w == "" {
						x += 2 * height
					} else {
						p.Words = append(p.Words, doc.Word{Text: w, Line: n, Confidence: 1, Box: doc.Box{x, 40 * n, x + width, 40*n + height}})
						x += width + letter
					}
				}
			}
		}
		out.Pages = append(out.Pages, p)
	}
	return out
}

// input returns the input for all fields of t, with a large external model that may read whole documents.
func input(t doc.Type, words doc.Reading, allow doc.DisclosureLevel) request.Input {
	return request.Input{
		Finder: fields.NewFinder(words, t), Type: t, Fields: t.Fields, Provider: doc.Provider{Confirms: true},
		Settings: doc.LLMSettings{MaxPages: doc.AllPages, Policy: doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: allow}}}},
	}
}

func typeOf(t *testing.T, properties string) doc.Type {
	t.Helper()
	out, err := jsonschema.Convert([]byte(`{"type":"object","properties":{`+properties+`}}`), "own")
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// section returns the lines under a heading of the prompt, without the headings of pages.
func section(q doc.LLMRequest, heading string) (lines []string) {
	_, rest, _ := strings.Cut(q.User, heading+"\n")
	for l := range strings.SplitSeq(rest, "\n") {
		if !strings.HasPrefix(l, "--- ") && l != "" {
			lines = append(lines, l)
		} else if !strings.HasPrefix(l, "--- page") {
			break
		}
	}
	return lines
}

func sentLines(q doc.LLMRequest) []string { return section(q, prompt.DocumentHeading) }

type object = map[string]any

// model answers from the request alone, and truncates a response that exceeds the limit.
type model struct {
	answer   func(doc.LLMRequest) object
	fail     func(doc.LLMRequest) error
	requests []doc.LLMRequest
}

func (m *model) send(_ context.Context, q doc.LLMRequest) request.Call {
	response, err := m.respond(q)
	return func() (doc.LLMResponse, error) { return response, err }
}

func (m *model) respond(q doc.LLMRequest) (doc.LLMResponse, error) {
	m.requests = append(m.requests, q)
	if m.fail != nil && m.fail(q) != nil {
		return doc.LLMResponse{}, m.fail(q)
	}
	answer := object{}
	if m.answer != nil {
		answer = m.answer(q)
	}
	var passages []object
	for name, v := range answer {
		if !slices.Contains(q.Sending.Fields, name) {
			delete(answer, name)
		} else if c, ok := v.(cited); ok {
			answer[name], passages = c.value, append(passages, object{"field": name, "text": c.passage})
		}
	}
	text := string(prompt.Marshal(object{"kind": "other", "fields": answer, "passages": passages}))
	return doc.LLMResponse{Text: text, Truncated: llmtest.Tokens(text) > q.Longest}, nil
}

func (m *model) read(t *testing.T, in request.Input) request.Response {
	t.Helper()
	got, err := request.Read(t.Context(), in, m.send)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

// cited is a value for which the model cites a passage.
type cited struct {
	passage string
	value   any
}

const stockList = `"auditor":{"type":"string"},"assets":{"type":"array","items":{"properties":{"tag":{"type":"string"},"text":{"type":"string"},"price":{"type":"number"}}}}`

// stockPages returns a stock list whose headings are on the first page only, and its rows. The last row of every page
// is either repeated on the next page or continues there.
func stockPages(pageCount, rowsPerPage int) (pages [][]string, rows []string) {
	pages = make([][]string, pageCount)
	pages[0] = []string{"Stock list", "Seen by Telmark Partners", "Hall 4", "Counted in March", "Shelves", "Tag\tDescription\tPrice"}
	for n := range pageCount * rowsPerPage {
		page, row := n/rowsPerPage, fmt.Sprintf("K-%d\tSteel shelf\t%d.5", 1000+n, 20+n)
		if n%rowsPerPage == 0 && page%2 == 1 {
			row = rows[n-1]
		} else if n%rowsPerPage == 0 && page > 0 {
			pages[page] = append(pages[page], "\twith wheels")
			rows[n-1] = strings.Replace(rows[n-1], "shelf", "shelf with wheels", 1)
		}
		pages[page], rows = append(pages[page], row), append(rows, row)
	}
	return pages, rows
}

// stockRows returns the rows that begin in lines, completed from next. With remnants, it also returns the end of a row
// that began earlier.
func stockRows(lines, next []string, remnants bool) (rows []object) {
	for i, l := range slices.Concat(lines, next[:min(len(next), 1)]) {
		isRemnant := strings.Trim(l, " |") == "with wheels"
		if cells := strings.Split(l, " | "); strings.HasPrefix(l, "K-") && i < len(lines) {
			rows = append(rows, object{"tag": cells[0], "text": cells[1], "price": json.RawMessage(cells[2])})
		} else if isRemnant && len(rows) > 0 {
			rows[len(rows)-1]["text"] = "Steel shelf with wheels"
		} else if isRemnant && remnants {
			rows = append(rows, object{"text": "with wheels"})
		}
	}
	return rows
}

func answerStock(q doc.LLMRequest) object {
	return object{"auditor": "Telmark Partners", "assets": stockRows(sentLines(q), section(q, prompt.AfterHeading), false)}
}

func checkRows(t *testing.T, got request.Response, want []string) {
	t.Helper()
	var rows []string
	for _, row := range got.Tables["assets"] {
		rows = append(rows, row[0].Text()+"\t"+row[1].Text()+"\t"+row[2].Text())
	}
	for i := range min(len(rows), len(want)) {
		if rows[i] != want[i] {
			t.Fatalf("row %d of %d is %q, want %q", i, len(rows), rows[i], want[i])
		}
	}
	if len(rows) != len(want) || len(got.UnreadPages) > 0 || got.Values["auditor"][0].Text() != "Telmark Partners" {
		t.Errorf("%d of %d rows, unread %v, values %v", len(rows), len(want), got.UnreadPages, got.Values)
	}
}

func TestLongTableArrivesWhole(t *testing.T) {
	t.Parallel()
	pages, rows := stockPages(50, 40)
	in := input(typeOf(t, stockList), reading(pages...), doc.CloudPage)
	for name, answer := range map[string]func(doc.LLMRequest) object{
		"obedient": answerStock,
		"returns remnants": func(q doc.LLMRequest) object {
			return object{"auditor": "Telmark Partners", "assets": stockRows(sentLines(q), section(q, prompt.AfterHeading), true)}
		},
		"repeats the context": func(q doc.LLMRequest) object {
			all := slices.Concat(section(q, prompt.BeforeHeading), sentLines(q), section(q, prompt.AfterHeading))
			return object{"auditor": "Telmark Partners", "assets": stockRows(all, nil, false)}
		},
	} {
		for _, in.Provider.LAN = range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", LAN ", in.Provider.LAN), func(t *testing.T) {
				m := &model{answer: answer}
				checkRows(t, m.read(t, in), rows)
				for _, q := range m.requests {
					if !strings.Contains(q.User, "Tag | Description | Price") {
						t.Fatalf("a request lacks the headings: %s", q.User)
					}
				}
				t.Log(len(m.requests), "requests")
			})
		}
	}
}

func TestPartsFollowTheSizeOfTheAnswer(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ pages, rows, requests int }{{3, 40, 1}, {1, 400, 1}, {1, 900, 4}} {
		pages, rows := stockPages(c.pages, c.rows)
		m := &model{answer: answerStock}
		if checkRows(t, m.read(t, input(typeOf(t, stockList), reading(pages...), doc.CloudPage)), rows); len(m.requests) != c.requests {
			t.Errorf("%+v: %d requests", c, len(m.requests))
		}
	}
}

func TestLongRequestsAndResponsesAreRetried(t *testing.T) {
	t.Parallel()
	pages, rows := stockPages(6, 40)
	in := input(typeOf(t, stockList), reading(pages...), doc.CloudPage)
	for _, failure := range []*doc.Error{{Code: doc.Invalid, Detail: doc.DetailCloudTruncated}, {Code: doc.TooLarge}} {
		m := &model{answer: answerStock, fail: func(q doc.LLMRequest) error {
			if len(sentLines(q)) > 130 && (failure.Code == doc.TooLarge || slices.Contains(q.Sending.Fields, "assets")) {
				return failure
			}
			return nil
		}}
		checkRows(t, m.read(t, in), rows)

		m = &model{fail: func(doc.LLMRequest) error { return failure }}
		_, err := request.Read(t.Context(), in, m.send)
		if n := len(m.requests); !errors.Is(err, failure) || n > 10 || !m.requests[0].Recoverable || failure.Code == doc.Invalid && m.requests[n-1].Recoverable {
			t.Errorf("%v after %d requests", err, n)
		}
	}
}

func TestFailedPartsAreUnread(t *testing.T) {
	t.Parallel()
	pages, _ := stockPages(12, 80)
	in := input(typeOf(t, stockList), reading(pages...), doc.CloudPage)
	for code, readsOn := range map[doc.Code]bool{doc.Invalid: true, doc.Unavailable: false} {
		m := &model{answer: answerStock, fail: func(q doc.LLMRequest) error {
			if slices.Contains(q.Sending.Fields, "assets") && strings.Contains(q.User, "--- page 6\n") {
				return doc.Errorf(code, "failed")
			}
			return nil
		}}
		got := m.read(t, in)
		if !slices.Contains(got.UnreadPages, 6) || slices.Contains(got.UnreadPages, 12) == readsOn || got.Err == nil || len(got.Tables["assets"]) != 80*(12-len(got.UnreadPages)) {
			t.Errorf("%s: unread %v, %v, %d rows", code, got.UnreadPages, got.Err, len(got.Tables["assets"]))
		}
	}
}

func TestDeferredRequestsAreCollectedAtOnce(t *testing.T) {
	t.Parallel()
	pages, _ := stockPages(12, 80)
	in := input(typeOf(t, stockList), reading(pages...), doc.CloudMasked)
	batch, direct := &model{fail: func(doc.LLMRequest) error { return request.ErrDeferred }}, &model{}
	if _, err := request.Read(t.Context(), in, batch.send); !errors.Is(err, request.ErrDeferred) {
		t.Fatal(err)
	}
	if direct.read(t, in); len(batch.requests) < 2 || !reflect.DeepEqual(batch.requests, direct.requests) {
		t.Errorf("%d requests were collected, and %d others sent", len(batch.requests), len(direct.requests))
	}
}

func prosePages(count int) (pages [][]string) {
	for range count {
		pages = append(pages, slices.Repeat([]string{"The keeper shall maintain the sheds, fences and drains of the yard in good working order."}, 35))
	}
	return pages
}

func TestValuesAreJoinedAcrossParts(t *testing.T) {
	t.Parallel()
	pages := prosePages(20)
	pages[0][3], pages[1][0], pages[9][5] = "The rent is 900 until further notice.", "Ada Quill keeps the yard for Bo Marsh.", "Dogs are allowed in the yard."
	pages[18][1], pages[19][2] = "By amendment, the rent is 950.", "Signed by Ada Quill and by Cy Fenn."
	in := input(typeOf(t, `"rent":{"type":"number"},"dogs":{"type":"boolean"},"agent":{"type":"string"},"parties":{"type":"array","items":{"type":"string"}},
		"notes":{"type":"array","items":{"type":"string"}},"roles":{"type":"object","additionalProperties":{"type":"string"}}`), reading(pages...), doc.CloudNever)
	in.Provider.LAN = true
	m := &model{answer: func(q doc.LLMRequest) object {
		text, parties, roles := strings.Join(sentLines(q), " "), []any{}, object{}
		out := object{"rent": nil, "dogs": false, "agent": nil, "notes": []any{}}
		for _, name := range []string{"Ada Quill", "Bo Marsh", "Cy Fenn"} {
			if strings.Contains(text, name) {
				parties, roles[name] = append(parties, name), "party"
			}
		}
		for _, v := range []cited{{"rent is 900", 900}, {"rent is 950", 950}, {"Dogs are allowed", true}} {
			if strings.Contains(text, v.passage) && v.value == true {
				out["dogs"] = v
			} else if strings.Contains(text, v.passage) {
				out["rent"] = v.value
			}
		}
		out["parties"], out["roles"] = parties, roles
		return out
	}}
	got, texts := m.read(t, in), map[string]string{}
	for name, values := range got.Values {
		texts[name] = ""
		for _, v := range values {
			texts[name] += v.Text() + ";"
		}
	}
	want := map[string]string{
		"rent": "950;", "dogs": "true;", "agent": "", "notes": "", "parties": "Ada Quill;Bo Marsh;Cy Fenn;", "roles": `{"Ada Quill":"party","Bo Marsh":"party","Cy Fenn":"party"};`,
	}
	last := m.requests[len(m.requests)-1]
	if !reflect.DeepEqual(texts, want) || !slices.Equal(got.Empty, []string{"notes"}) || !slices.Equal(last.Sending.Fields, []string{"rent"}) || len(sentLines(last)) != 70 {
		t.Errorf("got %v, empty %v; the last request asks for %v", texts, got.Empty, last.Sending.Fields)
	}
}

func TestListWithinARowContinues(t *testing.T) {
	t.Parallel()
	pages, rows := stockPages(12, 60)
	typ := typeOf(t, `"halls":{"type":"array","items":{"properties":{"name":{"type":"string"},`+stockList+`}}}`)
	m := &model{answer: func(q doc.LLMRequest) object {
		return object{"halls": []object{{"name": "Hall 4", "assets": answerStock(q)["assets"]}}}
	}}
	halls := m.read(t, input(typ, reading(pages...), doc.CloudPage)).Tables["halls"]
	if assets, _ := prompt.Items(halls[0][2].JSON); len(m.requests) < 2 || len(halls) != 1 || len(assets) != len(rows) {
		t.Errorf("%d requests, %d halls, %d of %d assets", len(m.requests), len(halls), len(assets), len(rows))
	}
}

func TestPageLimits(t *testing.T) {
	t.Parallel()
	typ := typeOf(t, `"agent":{"type":"string"}`)
	for _, c := range []struct {
		maxPages int
		pages    [][]string
		unread   []int
	}{
		{doc.AllPages, prosePages(20), nil}, {3, prosePages(5), []int{3, 4}}, {0, prosePages(18), []int{15, 16, 17}},
		{0, [][]string{slices.Concat(prosePages(18)...)}, []int{1}},
	} {
		in, m := input(typ, reading(c.pages...), doc.CloudPage), &model{}
		in.Settings.MaxPages = c.maxPages
		got := m.read(t, in)
		if size := len(strings.Join(sentLines(m.requests[0]), "\n")); !slices.Equal(got.UnreadPages, c.unread) || len(m.requests) != 1 || c.maxPages == 0 && size > 48_000 {
			t.Errorf("limit %d: unread %v, %d requests, %d bytes", c.maxPages, got.UnreadPages, len(m.requests), size)
		}
	}
}

func TestLinesKeepColumnsTicksAndReadingOrder(t *testing.T) {
	t.Parallel()
	words := reading([]string{"Date\tText\tDebit\tCredit", "1 May\tRent\t900.00", "2 May\tWages\t\t2,000.00", "Urgent", "--- fields"},
		[]string{"כהן דנה\tהלקוח שם", "Blue Box של מחיר"})
	words.Pages[0].Ticks = []doc.Tick{{Box: doc.Box{0, 120, 16, 140}, On: true}}
	m := &model{}
	m.read(t, input(typeOf(t, stockList), words, doc.CloudPage))
	want := []string{"Date | Text | Debit | Credit", "1 May | Rent | 900.00 | ", "2 May | Wages |  | 2,000.00", "☒ Urgent", " --- fields", "שם הלקוח | דנה כהן", "מחיר של Blue Box"}
	if got := sentLines(m.requests[0]); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
