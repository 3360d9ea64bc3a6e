package request_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/request"
)

const (
	articleColumns = `"article_number":{"type":"string"},"description":{"type":"string"},"stock_value":{"type":"number"}`
	warehouse      = `"warehouse":{"type":"string"},`
	figureColumns  = `"division_name":{"type":"string"},"revenue_of_the_year":{"type":"number"}`
	articleCount   = 750
	groupSize      = 115
)

var warehouses = []string{"Norquay", "Oldmill", "Ringway", "Aldfield", "Eastgarth", "Canalby", "Hillthorpe"}

func listOf(name, columns string) string {
	return `"` + name + `":{"type":"array","items":{"type":"object","properties":{` + columns + `}}}`
}

// warehousePages returns a list that prints each warehouse once above its articles, and the rows of that list.
func warehousePages() (pages [][]string, rows []object) {
	var lines []string
	for i := range articleCount {
		if i%groupSize == 0 {
			lines = append(lines, "Warehouse: "+warehouses[i/groupSize])
		}
		cells := []string{fmt.Sprint("ST-", 10000+7*i), "Hex bolt zinc plated", fmt.Sprint(20+i, ".25")}
		lines, rows = append(lines, strings.Join(cells, "\t")), append(rows, article(warehouses[i/groupSize], cells))
	}
	for body := range slices.Chunk(lines, 50) {
		head := []string{"Stock list by warehouse", "Article number\tDescription\tStock value"}
		pages = append(pages, slices.Concat(head, body, []string{"", "", "", fmt.Sprint("\tPage ", len(pages)+1)}))
	}
	return pages, rows
}

func article(group string, cells []string) object {
	return object{
		"warehouse": group, "article_number": cells[0], "description": cells[1], "stock_value": json.Number(cells[2]),
	}
}

// readArticles returns the rows of a request, each with the last group heading that the request shows above it.
func readArticles(q doc.LLMRequest) (rows []object) {
	before, group := section(q, prompt.BeforeHeading), ""
	for i, l := range slices.Concat(before, sentLines(q)) {
		if name, ok := strings.CutPrefix(l, "Warehouse: "); ok {
			group = name
		} else if strings.HasPrefix(l, "ST-") && i >= len(before) {
			rows = append(rows, article(group, strings.Split(l, prompt.CellSeparator)))
		}
	}
	return rows
}

func answerArticles(q doc.LLMRequest) object { return object{"rows": readArticles(q)} }

// nest moves rows into one list for each warehouse.
func nest(rows []object) (groups []object) {
	var members []object
	for _, row := range rows {
		if len(groups) == 0 || groups[len(groups)-1]["warehouse"] != row["warehouse"] {
			groups, members = append(groups, object{"warehouse": row["warehouse"]}), nil
		}
		delete(row, "warehouse")
		members = append(members, row)
		groups[len(groups)-1]["rows"] = members
	}
	return groups
}

// expectTable compares the first field of a response with want.
func expectTable(t *testing.T, got request.Response, want []object) {
	t.Helper()
	field := got.Fields[0]
	rows := got.Tables[field.Name]
	if len(rows) != len(want) {
		t.Fatalf("%d rows, want %d", len(rows), len(want))
	}
	for i, row := range rows {
		for k, column := range field.Columns {
			if cell := prompt.Marshal(want[i][column.Name]); !bytes.Equal(row[k].JSON, cell) {
				t.Fatalf("row %d has %.200s, want %.200s", i, row[k].JSON, cell)
			}
		}
	}
}

func TestPartsCarryTheirGroupHeading(t *testing.T) {
	t.Parallel()
	pages, rows := warehousePages()
	in := input(typeOf(t, listOf("rows", warehouse+articleColumns)), reading(pages...), doc.CloudPage)
	for _, in.Provider.LAN = range []bool{false, true} {
		m := &model{answer: answerArticles}
		expectTable(t, m.read(t, in), rows)
		last := m.requests[len(m.requests)-1]
		before := strings.Join(section(last, prompt.BeforeHeading), "\n")
		want := "Stock list by warehouse\nArticle number | Description | Stock value\n" + prompt.GapMark + "\n"
		if !strings.HasPrefix(before, want) || strings.Contains(before, warehouses[0]) {
			t.Errorf("the context of the last part is:\n%s", before)
		}
	}
}

func TestNestedGroupsContinueAcrossParts(t *testing.T) {
	t.Parallel()
	pages, rows := warehousePages()
	in := input(typeOf(t, listOf("groups", warehouse+listOf("rows", articleColumns))), reading(pages...), doc.CloudPage)
	m := &model{answer: func(q doc.LLMRequest) object { return object{"groups": nest(readArticles(q))} }}
	if expectTable(t, m.read(t, in), nest(rows)); !prompt.IsFragment(m.requests[0].User) {
		t.Error("the table was not divided in advance")
	}
}

func TestHeadingsInTheContextAreRedacted(t *testing.T) {
	t.Parallel()
	pages, _ := warehousePages()
	in := input(typeOf(t, listOf("rows", warehouse+articleColumns)), reading(pages...), doc.CloudMasked)
	m := &model{answer: func(q doc.LLMRequest) object {
		return object{"rows": []object{{"warehouse": strings.Join(section(q, prompt.BeforeHeading), " ")}}}
	}}
	restored := m.read(t, in).Tables["rows"]
	if len(restored) == 0 || !strings.Contains(restored[0][0].Text(), "Warehouse: "+warehouses[1]) {
		t.Errorf("the second part has no placeholder for its heading: %s", restored)
	}
	for _, q := range m.requests {
		if slices.ContainsFunc(warehouses, func(name string) bool { return strings.Contains(q.User, name) }) {
			t.Fatalf("a warehouse is not redacted: %s", q.User)
		}
	}
}

func TestHeadingsOnUnreadPagesAreNotSent(t *testing.T) {
	t.Parallel()
	pages, _ := warehousePages()
	pages = pages[:15] // the last group begins on page 14
	in, m := input(typeOf(t, listOf("rows", warehouse+articleColumns)), reading(pages...), doc.CloudPage), &model{}
	in.Provider.LAN, in.Settings.MaxPages = true, 3
	m.fail = func(q doc.LLMRequest) error {
		if strings.Count(q.User, "--- page ") > 1 {
			return doc.Errorf(doc.TooLarge, "too large")
		}
		return nil
	}
	m.read(t, in)
	last := m.requests[len(m.requests)-1]
	hasGap := strings.Contains(last.User, prompt.GapMark+"\n"+prompt.DocumentHeading)
	if !hasGap || strings.Contains(last.User, "Hillthorpe") {
		t.Errorf("the request for the last page is:\n%s", last.User)
	}
}

func TestPlanIsRepeatableAndKnowsItsRows(t *testing.T) {
	t.Parallel()
	pages, _ := warehousePages()
	typ := typeOf(t, `"auditor":{"type":"string"},`+listOf("rows", warehouse+articleColumns))
	var log bytes.Buffer
	in, first, second := input(typ, reading(pages...), doc.CloudPage), &model{}, &model{}
	in.Logger = slog.New(slog.NewJSONHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	first.read(t, in)
	second.read(t, input(typ, reading(pages...), doc.CloudPage))
	if len(first.requests) < 3 || !reflect.DeepEqual(first.requests, second.requests) {
		t.Errorf("%d requests, and then %d others", len(first.requests), len(second.requests))
	}
	records := json.NewDecoder(&log)
	for i, q := range first.requests {
		var got, want struct{ Rows int }
		if slices.Contains(q.Sending.Fields, "rows") {
			want.Rows = len(readArticles(q))
		}
		if err := records.Decode(&got); err != nil || got != want {
			t.Errorf("part %d expects %d rows, want %d: %v", i+1, got.Rows, want.Rows, err)
		}
	}
}

// reportPages returns a summary and a note with the given divisions, and a long table between them.
func reportPages(summary, note []string) [][]string {
	page := func(title string, divisions []string) [][]string {
		lines := []string{title, "", "Division\tRevenue"}
		for _, name := range divisions {
			lines = append(lines, name+"\t"+revenues[name])
		}
		return [][]string{lines}
	}
	between, _ := warehousePages()
	return slices.Concat(page("Annual report", summary), between, page("Notes", note))
}

var revenues = map[string]string{"Wholesale": "48211.35", "Retail": "17904.65", "Services": "6377.15", "Rent": "80.15"}

// figures returns an entry for each line that begins with a division.
func figures(lines []string) (rows []object) {
	for _, l := range lines {
		if name, _, _ := strings.Cut(l, " "); revenues[name] != "" {
			rows = append(rows, object{"division_name": name, "revenue_of_the_year": json.Number(revenues[name])})
		}
	}
	return rows
}

func TestOnlyARequestedTableDividesADocument(t *testing.T) {
	t.Parallel()
	divisions := []string{"Wholesale", "Retail", "Services"}
	words := reading(reportPages(divisions, divisions)...)
	short, long := listOf("figures", figureColumns), listOf("rows", articleColumns)
	foreign := listOf("rows", strings.NewReplacer(
		"article_number", "artikelnummer", "description", "bezeichnung", "stock_value", "lagerwert").Replace(articleColumns))
	cases := map[string]bool{short: false, short + "," + long: true, short + "," + foreign: true}
	for properties, isDivided := range cases {
		m := &model{}
		m.read(t, input(typeOf(t, properties), words, doc.CloudPage))
		first := m.requests[0]
		areFiguresWhole := !prompt.IsFragment(first.User) && slices.Equal(first.Sending.Fields, []string{"figures"})
		if !areFiguresWhole || (len(m.requests) > 1) != isDivided {
			t.Errorf("%s: %d requests, the first for %v", properties, len(m.requests), first.Sending.Fields)
		}
	}
}

func TestUnexpectedLongTableIsTruncatedOnce(t *testing.T) {
	t.Parallel()
	divisions := []string{"Wholesale", "Retail", "Services"}
	in := input(typeOf(t, listOf("figures", figureColumns)), reading(reportPages(divisions, divisions)...), doc.CloudPage)
	truncated := map[string]bool{}
	m := &model{fail: func(q doc.LLMRequest) error {
		if len(readArticles(q)) <= articleCount/3 {
			return nil
		}
		truncated[q.User] = true
		return &doc.Error{Code: doc.Invalid, Detail: doc.DetailCloudTruncated}
	}}
	if got := m.read(t, in); len(truncated) != 1 || len(got.UnreadPages) > 0 {
		t.Errorf("%d truncated responses, unread pages %v", len(truncated), got.UnreadPages)
	}
}

func TestFiguresOfTwoTablesAreReturnedOnce(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ summary, note, want string }{
		"the same figures":     {"Wholesale Retail Services", "Wholesale Retail Services", "Wholesale Retail Services"},
		"a further figure":     {"Wholesale Retail Services", "Retail Rent Services", "Wholesale Retail Services Rent"},
		"twice in the summary": {"Rent Rent Retail", "Rent Retail Services", "Rent Rent Retail Services"},
		"equal by chance":      {"Rent Retail Retail", "Rent Services Wholesale", "Rent Retail Retail Rent Services Wholesale"},
		"twice in the note":    {"Rent Retail Services", "Rent Rent Retail", "Rent Retail Services Rent"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			words := reading(reportPages(strings.Fields(c.summary), strings.Fields(c.note))...)
			in := input(typeOf(t, listOf("figures", figureColumns)), words, doc.CloudPage)
			in.Provider.LAN = true // the text needs two requests
			m := &model{answer: func(q doc.LLMRequest) object { return object{"figures": figures(sentLines(q))} }}
			got := m.read(t, in)
			expectTable(t, got, figures(strings.Fields(c.want)))
			var want []request.RowSet
			if n := len(strings.Fields(c.summary+" "+c.note)) - len(strings.Fields(c.want)); n > 0 {
				want = []request.RowSet{{Field: "figures", Pages: slices.Repeat([]int{len(words.Pages)}, n)}}
			}
			if !reflect.DeepEqual(got.MergedRows, want) {
				t.Errorf("merged rows %v, want %v", got.MergedRows, want)
			}
		})
	}
}

func TestEqualRowsUnderDifferentHeadingsStay(t *testing.T) {
	t.Parallel()
	divisions := []string{"Rent", "Retail", "Services"}
	pages := reportPages(divisions, divisions)
	for i, heading := range map[int]string{0: "Account: Norquay", len(pages) - 1: "Account: Oldmill"} {
		pages[i] = slices.Insert(pages[i], 3, heading)
	}
	in := input(typeOf(t, listOf("figures", figureColumns)), reading(pages...), doc.CloudPage)
	in.Provider.LAN = true
	m := &model{answer: func(q doc.LLMRequest) object { return object{"figures": figures(sentLines(q))} }}
	expectTable(t, m.read(t, in), figures(slices.Repeat(divisions, 2)))
}

func TestEqualRowsOfOneTableStay(t *testing.T) {
	t.Parallel()
	const group = "Old Mill by the north quay" // has more words than a row
	cells := []string{"ST-1", "Bolt", "2.25"}
	pages := slices.Repeat([][]string{slices.Repeat([]string{strings.Join(cells, "\t")}, 50)}, 8)
	pages[0] = append([]string{"Article number\tDescription\tStock value", "Warehouse: " + group}, pages[0]...)
	in := input(typeOf(t, listOf("rows", warehouse+articleColumns)), reading(pages...), doc.CloudPage)
	in.Provider.LAN = true
	m := &model{answer: answerArticles}
	if expectTable(t, m.read(t, in), slices.Repeat([]object{article(group, cells)}, 400)); len(m.requests) < 2 {
		t.Error("the table was not divided")
	}
}
