package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestValueStaysWithItsLabel(t *testing.T) {
	t.Parallel()
	schemas := map[string]string{
		"mileage": `{"type":"number"}`, "roadworthy": `{"type":"boolean"}`, "next_service": `{"type":"string","format":"date"}`,
		"fuel_type": `{"type":"string","enum":["Petrol","Diesel","Electric"]}`,
	}
	const fuel = "\nFuel type:    ☐ Petrol    ☐ Diesel    ☒ Electric"
	for _, c := range []struct{ properties, page, want string }{
		// A value beside its label wins.
		{"depot fuel_type", "Code:         F1                      Depot:    Eastfield" + fuel, `{"depot":"Eastfield","fuel_type":"Electric"}`},
		{"depot", "Code:         F1          Depot:    Eastfield" + fuel, `{"depot":"Eastfield"}`},
		{"depot", "Depot:        Eastfield\n☒ Urgent", `{"depot":"Eastfield"}`},
		{"depot", "Depot         Eastfield\n☒ Urgent", `{"depot":"Eastfield"}`},
		{"roadworthy", "Roadworthy:   No\n☒ Yes    ☐ No", `{"roadworthy":false}`},
		{"next_service", "Next service: n/a\n3 May 2026", `{}`},
		{"mileage", "Mileage:      unknown\n3 axles were checked", `{}`},

		// A blank entry takes nothing from another entry.
		{"depot", "Code:         F1                      Depot:" + fuel, `{}`},
		{"depot", "Code:  F1       Depot:\n    Inspector:  G. Hartnell", `{}`},
		{"remarks", "Remarks:\nChecked by: G. Hartnell", `{}`},
		{"remarks", "Remarks:                     Inspector: G. Hartnell", `{}`},
		{"remarks", "Remarks\nInspector     G. Hartnell", `{}`},
		{"company", "Company:\nBadge size    Large", `{}`},
		{"company", "Company:\nFirst visit?        Yes", `{}`},
		{"phone", "Phone:\nEmergency phone:   0113 496 0000", `{}`},
		{"mileage", "Mileage:\nMax mileage:  900", `{}`},
		{"mileage", "Mileage:\nAxles: 3", `{}`},
		{"remarks depot", "\nRemarks:\nChecked by: G. Hartnell\nDepot: Eastfield", `{"depot":"Eastfield"}`},
		{"mileage", "Mileage:                     Axles: 3", `{}`},
		{"next_service", "Next service:\nPrinted: 3 May 2026", `{}`},
		{"next_service", "Next service:                Printed: 3 May 2026", `{}`},

		// These values only resemble other entries.
		{"fuel_type", "Fuel type: please tick one\n☐ Petrol    ☒ Diesel", `{"fuel_type":"Diesel"}`},
		{"fuel_type", "Fuel type                     Colour\n☐ Petrol    ☒ Diesel          Red", `{"fuel_type":"Diesel"}`},
		{"fuel_type", "Gearbox                   Fuel type\n☐ Manual    ☒ Auto        ☐ Petrol    ☒ Diesel", `{"fuel_type":"Diesel"}`},
		{"remarks", "Remarks:      Brakes: worn out", `{"remarks":"Brakes: worn out"}`},
		{"remarks", "Remarks:\n   Brakes: worn out", `{"remarks":"Brakes: worn out"}`},
		{"remarks", "Remarks:                     Inspector: G. Hartnell\nA key is missing", `{"remarks":"A key is missing"}`},
		{"website", "Website:\nhttps://example.com", `{"website":"https://example.com"}`},
		{"mileage", "Mileage:      km\n48210", `{"mileage":48210}`},
	} {
		var properties []string
		for name := range strings.FieldsSeq(c.properties) {
			schema, ok := schemas[name]
			if !ok {
				schema = `{"type":"string"}`
			}
			properties = append(properties, fmt.Sprintf("%q:%s", name, schema))
		}
		page := fixturetest.Pages("Vehicle Inspection Report\n\nDriver:       Ines Marlowe\n" + c.page)
		got := judgeAsSchema(t, `{"type":"object","properties":{`+strings.Join(properties, ",")+`}}`, page)
		if string(got.Data) != c.want {
			t.Errorf("%s\ngot %s, want %s", c.page, got.Data, c.want)
		}
	}
}

func TestTextThatMayBeAnotherEntry(t *testing.T) {
	t.Parallel()
	const (
		text, date = `{"type":"string"}`, `{"type":"string","format":"date"}`
		choice     = `{"type":"string","enum":["Standard","Express"]}`
		boxes      = "\n☐ Standard    ☒ Express"
	)
	for _, c := range []struct {
		name, schema, page, want string
		isDoubted                bool
	}{
		{"ship_to", text, "Ship to:\nAttn: Tom Vale\nElm Ltd\n4 Elm Road", "Attn: Tom Vale Elm Ltd 4 Elm Road", false},
		{"subject", text, "Subject:                RE: Roof repair", "RE: Roof repair", false},
		{"next_service", date, "Next service:                      4 Elm Road\n3 May 2026                         Leeds", "2026-05-03", false},
		{"service", choice, "Service: which do you need?" + boxes, "Express", false},
		{"service", text, "Service: which do you need?" + boxes, "Express", false},
		{"service", choice, "Service: Standard" + boxes, "Standard", false},
		{"depot", text, "Depot:\nEastfield", "Eastfield", false},

		{"course", text, "\nCourse:\nFirst Aid: Level 2", "First Aid: Level 2", true},
		{"notes", text, "\nNotes:\nWork done: new valve\nStill to do: a test", "Work done: new valve Still to do: a test", true},
		{"notes", text, "Notes:                  Mon: valve removed\n                        Tue: valve fitted", "Mon: valve removed", true},
		{"notes", text, "Notes: The valve is new, and these parts are still\nneeded: two seals", "The valve is new, and these parts are still", true},
		{"next_service", date, "\nNext service:\nAgreed: 3 May 2026", "2026-05-03", true},
		{"next_service", date, "Next service:           on: 3 May 2026", "2026-05-03", true},
		{"next_service", date, "Next service: ______ Printed: 3 May 2026", "2026-05-03", true},
		{"depot", text, "\nEastfield\nDepot\n\nSwift\nCarrier", "Swift Carrier", true},
		{"course", text, "Course:                 First Aid: Level 2", "First Aid: Level 2", true},
		{"next_service", date, "Next service: week 19\n3 May 2026", "2026-05-03", true},
		{"service", choice, "Service: Overnight" + boxes, "Express", true},
		{"depot", text, "Depot:                  Name: Ida Berg", "Name: Ida Berg", true},
		{"depot", text, "Depot:                  Carrier\nEastfield               Swift", "Carrier", true},
		{"depot", text, "Depot:\nFirst visit?", "First visit?", true},
		{"depot", text, "Depot:\nBadge colour        Green", "Badge colour", true},
		{"depot", text, "Code:         F1\nDepot:\nBadge colour", "Badge colour", true},
		{"depot", text, "Home depot: Eastfield\nCode: F1\nAxles: 3\nSeats: 2\nDepot:", "Eastfield", true},
	} {
		page := fixturetest.Pages("Vehicle Inspection Report\n\nDriver: Ines Marlowe\n" + c.page)
		got := judgeAsSchema(t, fmt.Sprintf(`{"type":"object","properties":{%q:%s}}`, c.name, c.schema), page)
		if string(got.Data) != fmt.Sprintf("{%q:%q}", c.name, c.want) || (len(got.Doubts) > 0) != c.isDoubted {
			t.Errorf("%s\ngot %s with the doubts %v", c.page, got.Data, got.Doubts)
		}
	}
}

func TestFormTextIsNoBuiltInValue(t *testing.T) {
	t.Parallel()
	const order = "Work Order\n\nOrder number: WO-1182\n\n"
	for _, c := range []struct{ name, kind, page, want string }{
		{"amount", "number", "Incident Report\n\n5. Date:       2026-11-16\n6. Amount:     125.5\n7. Weight:     42", `"amount":125.5`},
		{"customer", "string", order + "Customer:\nAlder Foods Ltd          Account: 4471", `"customer":"Alder Foods Ltd"`},
		{"hours", "number", order + "Hours:\nTotal: 3.5", `"hours":3.5`},
	} {
		schema := fmt.Sprintf(`{"type":"object","properties":{"order_number":{"type":"string"},%q:{"type":%q}}}`, c.name, c.kind)
		if got := judgeAsSchema(t, schema, fixturetest.Pages(c.page)); !strings.Contains(string(got.Data), c.want) {
			t.Errorf("%s\ngot %s, want %s", c.page, got.Data, c.want)
		}
	}
}

// tablePage prints rows, whose cells "|" separates, in columns.
func tablePage(rows ...string) doc.Reading {
	var page strings.Builder
	for _, row := range rows {
		for cell := range strings.SplitSeq(row, "|") {
			fmt.Fprintf(&page, "%-20s", cell)
		}
		page.WriteString("\n")
	}
	return fixturetest.Pages(page.String())
}

func TestHeadingsOfASchemaTable(t *testing.T) {
	t.Parallel()
	const (
		depot, crates = `"depot":{"type":"string"}`, `"crates":{"type":"number"}`
		pallets       = `"pallets":{"type":"number"}`
		usual         = depot + "," + crates + "," + pallets
	)
	for _, c := range []struct {
		header, properties string
		want               string // a part of the first row
		isDoubted          bool
	}{
		{"Depot|Crates|Pallets", usual, `"crates":157`, false},
		{"Depot|Crates %|Crates|Pallets", usual, `"crates":602`, false},
		{"Depot|Crates|% Crates|Pallets", usual, `"crates":157`, false},
		{"Depot|Crates $|Crates|Pallets", usual, `"crates":602`, false},
		{"Depot|Crates|Crates %", depot + `,"share":{"type":"number","title":"Crates %"}`, `"share":602`, false},
		{"Depot|Crates %|Pallets", usual, `"crates":157`, true},
		{"Depot|Q1: Crates|Q2: Pallets", usual, `"crates":157,"pallets":602`, false},
		{"Depot|Q1: Crates|Q2: Crates|Pallets", usual, `"pallets":44`, true},
		{"Depot|Crates|Gross weight", depot + "," + crates + `,"net_weight":{"type":"number"}`, `"crates":157`, true},
		{"|Crates|Pallets", usual, `"depot":"Alder Yard"`, false},
		{"Product|Crates|Pallets", usual, `"crates":157`, true},
		{"|Crates|Pallets", crates + "," + pallets + `,"notes":{"type":"string"}`, `"crates":157`, true},
	} {
		rows := []string{c.header}
		for _, row := range []string{"Alder Yard|157|602|44", "Brook End|887|841|51", "Cole Wharf|802|84|19", "Dray Lane|281|140|73"} {
			rows = append(rows, strings.Join(strings.Split(row, "|")[:strings.Count(c.header, "|")+1], "|"))
		}
		got := judgeAsSchema(t, listSchema(c.properties), tablePage(rows...))
		if first, _, _ := strings.Cut(string(got.Data), "}"); !strings.Contains(first, c.want) || (len(got.Doubts) > 0) != c.isDoubted {
			t.Errorf("%s: got %s with the doubts %v", c.header, first, got.Doubts)
		}
	}
}

func TestMixedShapesInAScanAreADoubt(t *testing.T) {
	t.Parallel()
	const codes = "AB-101 AB-102 CD-210 CD-215 EF-330 EF-331 GH-400 GH-412"
	for _, c := range []struct {
		name, format, cells string // OCR has missed each "·", and "_" is a space
		source              doc.Source
		want                int // disputed cells
	}{
		{"most points are lost", "number", "3·4 5·1 2.7 8·8 6·2 4·9 7·3 1·6", doc.FromOCR, 7},
		{"one point is lost", "number", "13.45 5.10 2.75 18·80 6.20 4.95 7.30 1.60", doc.FromOCR, 1},
		{"whole numbers among fractions", "number", "34 51 2.7 88 6.2 2 73 1.5", doc.FromOCR, 0},
		{"a thousands separator is lost", "number", "1,340 5·100 2,700 880 6,200 490 7,300 1,600", doc.FromOCR, 0},
		{"codes", "string", codes, doc.FromOCR, 0},
		{"a word after a code", "string", codes + "_North", doc.FromOCR, 1},
		{"a note after a code", "string", codes + "_(old)", doc.FromOCR, 0},
		{"a usual word", "string", "MEAL MEAL MEAL TAXI MEAL MEAL MEAL MEAL_VOUCHER", doc.FromOCR, 0},
		{"a text layer", "string", codes + "_North", doc.FromText, 0},
	} {
		rows := []string{"Depot|Reading"}
		for i, cell := range strings.Fields(c.cells) {
			rows = append(rows, fmt.Sprintf("Yard %c|%s", 'A'+i, strings.ReplaceAll(cell, "_", " ")))
		}
		page := tablePage(rows...)
		page.Pages[0].Source = c.source
		for i, w := range page.Pages[0].Words {
			page.Pages[0].Words[i].Text = strings.ReplaceAll(w.Text, "·", "")
		}
		got := judgeAsSchema(t, listSchema(`"depot":{"type":"string"},"reading":{"type":"`+c.format+`"}`), page)
		doubts := slices.DeleteFunc(slices.Clone(got.Doubts), func(d doc.ExtractionProblem) bool {
			return !strings.Contains(d.Message, "differs from the others in its column")
		})
		if len(doubts) != c.want || strings.Count(string(got.Data), "reading") != len(rows)-1 {
			t.Errorf("%s: got %s with the doubts %v", c.name, got.Data, got.Doubts)
		}
	}
}
