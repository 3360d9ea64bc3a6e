package extract

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// formStyle is the geometry of a test form, in pixels.
type formStyle struct{ size, pitch, column int }

var formStyles = []formStyle{{20, 24, 300}, {20, 36, 340}, {16, 28, 260}, {24, 40, 400}}

// formPage prints the text layer of a form. In rows, "/" ends a row and "|" a cell. A cell that begins with "*" is bold,
// and one that begins with "~" is small.
func formPage(rows string, style formStyle) doc.Reading {
	page := doc.Page{Number: 1, Width: 1400, Height: 1754, Source: doc.FromText}
	line := 0
	for y, row := range strings.Split("Registration form///"+rows, "/") {
		for column, cell := range strings.Split(row, "|") {
			x, baseline, size, font := 100+column*style.column, 100+y*style.pitch, style.size, uint16(1)
			if strings.HasPrefix(cell, "*") {
				font = 2
			}
			if strings.HasPrefix(cell, "~") {
				size = size * 7 / 10
			}
			line++
			for word := range strings.SplitSeq(strings.TrimLeft(cell, "*~"), " ") {
				box := doc.Box{x, baseline - size*3/4, x + utf8.RuneCountInString(word)*size/2, baseline}
				if strings.ContainsAny(word, "gjpqy") {
					box[3] += size / 5
				}
				if x = box[2] + size/4; word != "" {
					page.Words = append(page.Words, doc.Word{Text: word, Box: box, Confidence: 1, Line: line, Size: float32(size), Font: font})
				}
			}
		}
	}
	return doc.Reading{Pages: []doc.Page{page}}
}

// formCase is a form, the properties of its schema, and the right value of the first property.
type formCase struct{ properties, rows, want string }

// read returns the value of the first property, and whether that value has a doubt.
func (c formCase) read(t *testing.T, style formStyle) (got string, isDoubted bool) {
	t.Helper()
	names := strings.Fields(c.properties)
	properties := make([]string, len(names))
	for i, name := range names {
		schema := map[string]string{"pallets": `{"type":"number"}`, "delivery_date": `{"type":"string","format":"date"}`}[name]
		if schema == "" {
			schema = `{"type":"string"}`
		}
		properties[i] = fmt.Sprintf("%q:%s", name, schema)
	}
	result := judgeAsSchema(t, `{"type":"object","properties":{`+strings.Join(properties, ",")+`}}`, formPage(c.rows, style))
	var data map[string]any
	if err := json.Unmarshal(result.Data, &data); err != nil {
		t.Fatal(err)
	}
	if v := data[names[0]]; v != nil {
		got = strings.Join(strings.Fields(fmt.Sprint(v)), " ")
	}
	return got, slices.ContainsFunc(result.Doubts, func(d doc.ExtractionProblem) bool { return d.Pointer == "/"+names[0] })
}

func TestUnclearEntryIsRightOrDoubted(t *testing.T) {
	t.Parallel()
	for _, c := range []formCase{
		// A blank entry above other text.
		{"company", "Name:|Ida Berg/Company:/Please return your badge", ""},
		{"company", "Name:|Ida Berg/Company:/Visitors must be accompanied at all times./Badges remain our property.", ""},
		{"company", "Name:|Ida Berg/Company:/Page 1 of 2", ""},
		{"company", "Name: Ida Berg/Company:/Visitors must be accompanied at all times.", ""},
		{"company", "Name: Ida Berg//Company:/~Form V-12", ""},
		{"company", "Name:/Ida Berg//Company://Safety rules", ""},
		{"company", "Name:|Ida Berg/Company:/Badge colour/Host:/Safety rules", ""},
		{"company name", "Name|Ida Berg/Company/Badges remain our property", ""},
		{"firma", "Name:|Ida Berg|Raum:|12/Firma:||Etage:|3/Der Ausweis ist sichtbar zu tragen", ""},
		{"room", "Name:|Ida Berg|Host:|Tom Vale/Firm:|Elm Ltd|Room:/||For office use only", ""},
		{"address", "Name:|Ida Berg/Address:/Elm Ltd, 4 Elm Road, Leeds LS1 4AB, registered in England", ""},
		{"pallets", "Name:|Ida Berg/Pallets:/2 copies go to the carrier", ""},

		// The value is below its label, and another column is on the right.
		{"customer carrier", "Customer:||Page 1 of 1/Elm Ltd//Carrier:||Office use only/Swift Haulage", "Elm Ltd"},
		{"carrier customer", "Customer:||Page 1 of 1/Elm Ltd//Carrier:||Office use only/Swift Haulage", "Swift Haulage"},
		{"kunde", "Kunde:|Seite 1 von 2/Ulme GmbH", "Ulme GmbH"},
		{"depot", "Code: F1||Elm Ltd/Depot:||4 Elm Road/Eastfield||Leeds", "Eastfield"},
		{"depot", "Code:|F1/Depot:||Copy for the driver/Eastfield", "Eastfield"},
		{"depot", "*Depot:|Original/   Eastfield", "Eastfield"},
		{"pallets", "Pallets:||2026/12", "12"},
		{"delivery_date", "Delivery date:||19 May 2026/13 May 2026", "2026-05-13"},

		// Labels stand above their values, and the schema lacks the neighbour.
		{"name city", "Name|Employer/Ida Berg|Elm Ltd//City|Region/Leeds|Yorkshire", "Ida Berg"},
		{"city name", "Name|Employer/Ida Berg|Elm Ltd//City|Region/Leeds|Yorkshire", "Leeds"},
		{"city name", "Name|Badge colour/Ida Berg|Green/City|Region/Leeds|Yorkshire", "Leeds"},
		{"name", "*Name|*Badge colour/Ida Berg|Green", "Ida Berg"},
		{"name", "Name|Phone/Ida Berg|0113 496 0000", "Ida Berg"},
		{"name", "Name|Badge colour/Ida Berg", "Ida Berg"},
		{"name", "Name|Employer/|Elm Ltd", ""},
		{"depot code", "Code|4471//Depot|Shift/Eastfield|Early", "Eastfield"},
		{"vorname", "Anrede|Vorname|Geburtsort/Frau|Ida|Kassel", "Ida"},

		// The text continues on another line.
		{"remarks name", "Remarks:|Two boxes were wet and/|have been returned/Name:|Ida Berg", "Two boxes were wet and have been returned"},
		{"remarks", "Remarks:|Two boxes were wet./|Both went back./|One is lost.", "Two boxes were wet. Both went back. One is lost."},
		{"remarks", "Remarks:|Two boxes were wet and/have been returned", "Two boxes were wet and have been returned"},
		{"remarks", "Remarks: Two boxes were wet and/have been returned/Name: Ida Berg", "Two boxes were wet and have been returned"},
		{"remarks", "Remarks: Two boxes were wet/                 Both went back", "Two boxes were wet Both went back"},
		{"remarks", "Remarks:/Two boxes were wet./Both went back.", "Two boxes were wet. Both went back."},
		{"remarks name", "Remarks:|The driver did not give his/|name at the gate/Name:|Ida Berg", "The driver did not give his name at the gate"},
		{"bemerkung", "Bemerkung:|Zwei nasse|Tor:|4/|Kartons|Rampe:|2", "Zwei nasse Kartons"},
		{"bemerkung", "Bemerkung: Der Fahrer hat zwei nasse/Kartons mitgenommen", "Der Fahrer hat zwei nasse Kartons mitgenommen"},
		{"address", "Address:|4 Elm Road/|Leeds LS1 4AB", "4 Elm Road Leeds LS1 4AB"},
		{"address", "Address: 4 Elm Road/Leeds LS1 4AB", "4 Elm Road Leeds LS1 4AB"},
	} {
		for _, style := range formStyles {
			if got, isDoubted := c.read(t, style); got != c.want && !isDoubted {
				t.Errorf("%s in %v: got %q without a doubt, want %q", c.rows, style, got, c.want)
			}
		}
	}
}

func TestClearEntryHasNoDoubt(t *testing.T) {
	t.Parallel()
	for _, c := range []formCase{
		{"company", "Name:|Ida Berg/Company:|Elm Ltd/Please return your badge", "Elm Ltd"},
		{"company", "Name: Ida Berg/Company: Elm Ltd/Please return your badge", "Elm Ltd"},
		{"company", "Name:|Ida Berg/Company:|Elm Ltd/Badge colour|Green", "Elm Ltd"},
		{"company", "Name:/Ida Berg/Company:/Elm Ltd/City:/Leeds", "Elm Ltd"},
		{"depot", "Name/Ida Berg//Depot/Eastfield//Shift/Early", "Eastfield"},
		{"remarks", "Name:|Ida Berg//Remarks:/Two boxes were wet and went back.", "Two boxes were wet and went back."},
		{"remarks", "Remarks:|Two boxes were wet/Name:|Ida Berg", "Two boxes were wet"},
		{"remarks", "Name:|Ida Berg/Remarks:|Two of the boxes were wet///Thank you", "Two of the boxes were wet"},
		{"remarks", "Name:|Ida Berg/Remarks:|Two of the boxes were wet/~form V-12", "Two of the boxes were wet"},
		{"name city", "Name|Ida Berg/City|Leeds", "Ida Berg"},
		{"name city", "Name|Ida Berg/Shift|Early/Badge|4471/City|Leeds", "Ida Berg"},
		{"name", "Name|Ida Berg/Employer|Elm Ltd", "Ida Berg"},
		{"name", "*Name|Ida Berg/*Shift|Early", "Ida Berg"},
		{"depot", "Shift|Early/Depot|Eastfield/Badge colour|Green", "Eastfield"},
		{"name city", "Name|City/Ida Berg|Leeds", "Ida Berg"},
		{"firma", "Name:|Ida Berg|Raum:|12/Firma:|Ulme GmbH|Etage:|3", "Ulme GmbH"},
		{"pallets", "Pallets:|12/Please return your badge", "12"},
	} {
		for _, style := range formStyles {
			if got, isDoubted := c.read(t, style); got != c.want || isDoubted {
				t.Errorf("%s in %v: got %q (doubted: %t), want %q", c.rows, style, got, isDoubted, c.want)
			}
		}
	}
}

func TestSimilarLabelWithTheSameShortWordWins(t *testing.T) {
	t.Parallel()
	c := formCase{properties: "report_id", rows: "Analytical Report/Elm Laboratories//Lab Report ID:|EL-4471"}
	if got, _ := c.read(t, formStyles[0]); got != "EL-4471" {
		t.Errorf("got %q, want EL-4471", got)
	}
}
