package typedraft

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure"
)

type noOCR struct{ extract.Recogniser }

func (noOCR) Digests() []string { return nil }

func exampleOf(reading doc.Reading) Example {
	return Example{reading, func(t doc.Type) (doc.Result, error) {
		q := extract.Question{Type: t.Name, Types: append(types.Shipped(), t)}
		out, err := extract.New(extract.Config{OCR: noOCR{}}).Answer(extract.WordsFromPages(reading), q)
		return out.Result, err
	}}
}

// valuesOf returns each field of t with the value that it has in ex.
func valuesOf(t doc.Type, ex Example) (values []string) {
	result := must(ex.Extract(named(t)))
	for _, spec := range t.Fields {
		f := fixturetest.Field(result.Fields, spec.Name)
		if spec.Type == doc.Table {
			f.Value = fmt.Sprintf("%d rows", len(f.Rows))
		}
		values = append(values, fmt.Sprintf("%s (%s): %s", spec.Title, spec.Type, f.Value))
	}
	return values
}

// textLine is a line of a fixture: its distance from the previous line, its font size, and its cells separated by "|".
type textLine struct {
	gap, size int
	cells     string
}

func typeset(lines ...textLine) doc.Reading {
	page, y := doc.Page{Number: 1, Width: 1600, Height: 2260, Source: doc.FromText}, 100
	for n, l := range lines {
		y += l.gap
		for column, cell := range strings.Split(l.cells, "|") {
			x := 100 + 460*column
			for _, text := range strings.Fields(cell) {
				width, height := len([]rune(text))*l.size/2, l.size
				if strings.ContainsAny(text, "gjpqy") {
					height += l.size / 4
				}
				page.Words = append(page.Words, doc.Word{Text: text, Line: n, Confidence: 1, Box: doc.Box{x, y, x + width, y + height}})
				x += width + l.size/3
			}
		}
		y += l.size
	}
	return doc.Reading{Pages: []doc.Page{page}}
}

func boxedForm() doc.Reading {
	return typeset(
		textLine{0, 48, "Meridian Instruments"}, textLine{18, 22, "12 Foundry Lane, Leeds LS9 8AB"}, textLine{60, 40, "Calibration Certificate"},
		textLine{60, 17, "Certificate number|Date of calibration|Customer"}, textLine{14, 22, "CC-0412|14 October 2026|Oakfield Dairies"},
		textLine{60, 17, "Instrument|Serial number|Calibrated by"}, textLine{14, 22, "Precision reference|SN-88213|Helen Marsh"}, textLine{10, 22, "transmitter"},
	)
}

// The proposed type has the printed labels as its fields, and extracts their whole values.
func TestPropose(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		page  doc.Reading
		title string
		want  []string
	}{
		"labels above values, below a larger letterhead": {boxedForm(), "Calibration Certificate", []string{
			"Certificate number (identifier): CC-0412", "Date of calibration (date): 2026-10-14", "Customer (text): Oakfield Dairies",
			"Instrument (text): Precision reference transmitter", "Serial number (identifier): SN-88213", "Calibrated by (text): Helen Marsh",
		}},
		"a header row in the font of its values": {typeset(
			textLine{0, 40, "Parking Permit"}, textLine{60, 22, "Valid from|Zone|Holder"}, textLine{16, 22, "1 February 2027|North|Jonas Lind"},
		), "Parking Permit", []string{"Valid from (date): 2027-02-01", "Zone (text): North", "Holder (text): Jonas Lind"}},
		"wrapped labels and values": {typeset(
			textLine{0, 40, "Permit to Work"}, textLine{60, 22, "Permit number|PW-5521"},
			textLine{34, 22, "Contractor|Hartley Roofing and Cladding"}, textLine{10, 22, "|Contractors Limited"},
			textLine{34, 22, "Person responsible|Dana Fox"}, textLine{10, 22, "for site safety"},
		), "Permit to Work", []string{
			"Permit number (identifier): PW-5521", "Contractor (text): Hartley Roofing and Cladding Contractors Limited",
			"Person responsible for site safety (text): Dana Fox",
		}},
		"a table": {typeset(
			textLine{0, 40, "Guest Folio"}, textLine{60, 22, "Room:|0412"}, textLine{90, 22, "Date|Description|Charges"},
			textLine{24, 22, "2 May 2026|Accommodation|139.00"}, textLine{24, 22, "3 May 2026|Restaurant|24.50"},
		), "Guest Folio", []string{"Room (identifier): 0412", "Line items (table): 2 rows"}},
		"a logo, and a table without a header": {typeset(
			textLine{0, 60, "VIRIDIS"}, textLine{60, 26, "Certificate of Analysis 2026"}, textLine{60, 22, "Batch: 17|Grade: A"},
			textLine{90, 22, "Lead|0.12|0.50"}, textLine{24, 22, "Zinc|1.40|5.00"}, textLine{24, 22, "Iron|0.30|2.00"},
		), "Certificate of Analysis", []string{"Batch (number): 17", "Grade (text): A"}},
		"figures far below their headings, and a row of empty boxes": {typeset(
			textLine{0, 40, "Contract Note"}, textLine{60, 22, "Note no.|Trade date"}, textLine{34, 22, "A-11184165|26/05/2021"},
			textLine{90, 22, "|Agent|Custodian"},
		), "Contract Note", []string{"Note no. (identifier): A-11184165", "Trade date (date): 2021-05-26"}},
		"colons that stand apart": {typeset(
			textLine{0, 40, "Test Request"}, textLine{60, 22, "Project no.|:|100"}, textLine{14, 22, "Site|: North Quay"}, textLine{14, 22, "Welds|:|12"},
		), "Test Request", []string{"Project no. (identifier): 100", "Site (text): North Quay", "Welds (number): 12"}},
		"a number sign": {typeset(
			textLine{0, 40, "Calibration Sheet"}, textLine{60, 22, "SR #:|1005502506"}, textLine{34, 22, "Load #:|12.5"},
		), "Calibration Sheet", []string{"SR # (identifier): 1005502506", "Load # (number): 12.5"}},
		"an invoice": {fixturetest.Columns("Invoice", "Invoice number:|A-1043", "Cost centre:|0071", "Total:|$184.20"), "Invoice", []string{
			"Invoice number (identifier): A-1043", "Cost centre (identifier): 0071", "Total (money): 184.20",
		}},
		"another script": {fixturetest.Columns("Справка", "Номер полиса:|0071", "Город:|Казань"), "Справка", []string{
			"Номер полиса (identifier): 0071", "Город (text): Казань",
		}},
		"a section with a table of two columns": {typeset(
			textLine{0, 44, "Lease"}, textLine{60, 22, "Tenant:|Ada"}, textLine{30, 22, "Owner:|Ben"}, textLine{30, 22, "Town:|Leeds"},
			textLine{30, 22, "Floor:|3"}, textLine{30, 22, "Size of Unit:|40"}, textLine{90, 28, "Rent schedule"},
			textLine{30, 22, "Year|Annual rent"}, textLine{24, 22, "2027|900.00"}, textLine{24, 22, "2028|950.00"}, textLine{24, 22, "2029|990.00"},
		), "Lease", []string{
			"Tenant (text): Ada", "Owner (text): Ben", "Town (text): Leeds", "Floor (number): 3", "Size of Unit (number): 40",
			"Rent schedule (table): 3 rows",
		}},
		"an address beside labels and values": {typeset(
			textLine{0, 40, "Hire Agreement"}, textLine{60, 22, "Hired to|Agreement number|HA-48213"},
			textLine{14, 22, "Ashgrove Tea Ltd|Start date|14 May 2025"}, textLine{14, 22, "5 Weavers Lane|Order number|PO-7716"},
			textLine{14, 22, "Galway H91 T4C8|End date|13 June 2025"},
		), "Hire Agreement", []string{
			"Agreement number (identifier): HA-48213", "Start date (date): 2025-05-14", "Order number (identifier): PO-7716",
			"End date (date): 2025-06-13",
		}},
		"an empty document": {},
	} {
		proposed := must(Propose(exampleOf(c.page)))
		if got := valuesOf(proposed, exampleOf(c.page)); proposed.Title != c.title || !slices.Equal(got, c.want) {
			t.Errorf("%s: %q with %q, want %q with %q", name, proposed.Title, got, c.title, c.want)
		}
	}
}

func TestInferTakesTheKindFromTheValue(t *testing.T) {
	t.Parallel()
	bill := []string{
		"Water statement", "Due date:|15 January 2027", "Amount due:|$184.20", "Pay method:|Direct debit", "Cost center:|00417",
		"Ship from:|Leeds", "Estimated:|No", "Usage:|42", "Freight prepaid", "14 December 2026",
	}
	for _, c := range []struct {
		lines       []string
		typed, want string
	}{
		{bill, "amount due", "Amount due (money): 184.20"},
		{bill[:2], "amount due", "Amount due (text): "},
		{[]string{"Statement", "Due:|15 January 2027"}, "amount due", "Amount due (text): "},
		{[]string{"Statement", "Amount due by 15 January 2027|$184.20"}, "amount due", "Amount due (money): 184.20"},
		{[]string{"Statement", "Amount due by 15 January 2027"}, "amount due", "Amount due (money): "},
		{bill, "pay method, cost center, ship from", "Pay method (text): Direct debit; Cost center (identifier): 00417; Ship from (text): Leeds"},
		{bill, "due_date, estimated, usage", "Due date (date): 2027-01-15; Estimated (yes_no): no; Usage (number): 42"},
		{bill, "freight prepaid (yes/no), usage: string", "Freight prepaid (yes_no): ; Usage (text): 42"},
	} {
		ex := exampleOf(fixturetest.Columns(c.lines...))
		draft := must(Apply(doc.Type{}, must(Infer(doc.Type{}, Names(c.typed), ex))))
		if got := strings.Join(valuesOf(draft, ex), "; "); got != c.want {
			t.Errorf("%q gives %s, want %s", c.typed, got, c.want)
		}
	}
}

func TestInferNeedsAllCellsOfAColumnToAgree(t *testing.T) {
	t.Parallel()
	ex := exampleOf(fixturetest.Columns("Coverage|Limit|Deductible|Code", "Fire|$5,000|$250|17", "Theft|$2,000|Waived|04", "Flood|$900|$50|23"))
	got := outline(must(Infer(doc.Type{}, Names("broker, coverages: coverage, limit, deductible, code"), ex)))
	if got != "broker, coverages=table{coverage=text, limit=money, deductible=text, code=identifier}" {
		t.Errorf("got %s", got)
	}
}

func TestProposedNamesHaveNoValues(t *testing.T) {
	cell := func(text string) (c structure.TableCell) {
		c.Text = text
		return c
	}
	table := &structure.Table{
		Columns: []structure.Column{
			{Headings: []string{"Customer Ann Lee", "Part"}}, {Headings: []string{"Order 006951", "Sales 2026"}},
			{Headings: []string{"Stock 31 Dec 2026"}},
		},
		Rows: []structure.Row{{Cells: []structure.TableCell{cell("Relay"), cell("4"), cell("7")}}},
	}
	rows := series{{tables: dataTables([]*structure.Table{table}, nil), words: newWordSet("Part Sales 2026 Stock")}}.tableRows()
	var names []string
	for _, column := range rows[0].Children {
		names = append(names, column.Name)
	}
	if want := []string{"Part", "Sales 2026", "Stock"}; !slices.Equal(names, want) {
		t.Errorf("the columns are %q, want %q", names, want)
	}
	if title := beforeValue("Service report #SR-20417 Ann Lee"); title != "Service report" {
		t.Errorf("the title is %q", title)
	}
}

func TestProposedTypeLacksTheValuesOfItsFields(t *testing.T) {
	t.Parallel()
	for _, person := range [][2]string{
		{"Employee:|Ann Quill", "Town:|Leeds"}, {"Employee:|QUILL, Ann", "Town:|Leeds"}, {"First name:|Ann", "Surname:|Quill"},
	} {
		ex := exampleOf(typeset(
			textLine{0, 44, "Time Sheet Ann Quill"}, textLine{60, 22, person[0]}, textLine{30, 22, person[1]},
			textLine{30, 22, "Department:|Service"}, textLine{30, 22, "Service area:|North"}, textLine{30, 22, "Manager of Ann Quill:|Ben Fox"},
			textLine{90, 28, "Shifts of Ann Quill"}, textLine{30, 22, "Date|Task|Hours Ann Quill"},
			textLine{24, 22, "2 May 2026|Repair|7.50"}, textLine{24, 22, "3 May 2026|Travel|2.25"}, textLine{24, 22, "4 May 2026|Repair|4.00"},
		))
		proposed := must(Propose(ex))
		if stored := string(must(json.Marshal(proposed))); strings.Contains(strings.ToLower(stored), "quill") {
			t.Errorf("%s: the type has the name: %s", person, stored)
		}
		want := []string{"Department (text): Service", "Service area (text): North", "Line items (table): 3 rows"}
		if got := valuesOf(proposed, ex); proposed.Title != "Time Sheet" || len(got) != 5 || !slices.Equal(got[2:], want) {
			t.Errorf("%s: %q with %q, want the person and %q", person, proposed.Title, got, want)
		}
	}
}
