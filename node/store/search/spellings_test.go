package search

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const invoiceWords = "Rechnungsnummer: KB-2026-4400 Herr Müller bei Frau Schroeder und Dachrinnenreinigung Ihrer Betriebshaft- pflichtversicherung " +
	"für Auftrag AB 2026/0815, Kundennummer 0004711 Kennzeichen KI-HN 482, Telefon 0561 / 99 88 77 Seriennummer SN20269931X Beleg 2026.11.4 " +
	"Instand\u00adhaltung zu 312,50 am 23.11.2026 IBAN DE92 9999 0000 0012 3456 01 an Muster Steuerbüro Los 9315 und RE77001"

func TestSpellingsAreFoundAndHighlighted(t *testing.T) {
	t.Parallel()
	var words []doc.Word
	for i, w := range strings.Fields(invoiceWords) {
		words = append(words, doc.Word{Text: w, Box: doc.Box{i, 0, i + 1, 1}})
	}
	text := IndexText([]byte(invoiceWords))
	for typed, want := range map[string]string{
		"Mueller": "Müller", "Muller": "Müller", "Müller": "Müller", "Schröder": "Schroeder", "steuerbuero": "Steuerbüro",
		`"herr mueller"`: "Herr Müller", `"frau schröder"`: "Frau Schroeder", `"mueller"`: "Müller",
		"Betriebshaftpflichtversicherung": "Betriebshaft- pflichtversicherung", "Instandhaltung": "Instand\u00adhaltung",
		"haftpflichtversicherung": "Betriebshaft- pflichtversicherung", "reinigung": "Dachrinnenreinigung",
		"4711": "0004711", "04711": "0004711", "009315": "9315", "KB20264400": "KB-2026-4400", "20264400": "KB-2026-4400", "RE-77001": "RE77001",
		"AB20260815": "AB 2026/0815,", "KIHN482": "KI-HN 482,", "0561998877": "0561 / 99 88 77", "20269931": "SN20269931X", "2026114": "2026.11.4",
		"DE92999900000012345601": "DE92 9999 0000 0012 3456 01",
		"Muester":                "", "rinnen": "", "gung": "", "31250": "", "2311": "", "711": "", "0931": "", `"reinigung"`: "", `"mueller fuer"`: "",
	} {
		q := Parse(typed)
		var marked []string
		for _, b := range q.Boxes(words) {
			marked = append(marked, words[b[0]].Text)
		}
		found := []bool{q.MatchesPages(text), q.Excerpt([]byte(invoiceWords)) != nil}
		if got := strings.Join(marked, " "); got != want || slices.Contains(found, want == "") {
			t.Errorf("%s: marked %q, want %q; match and excerpt: %v", typed, got, want, found)
		}
	}
}

func TestSpellingsInValues(t *testing.T) {
	t.Parallel()
	values := []byte("steuerbüro gößler\nschroeder\nre77001\n1250\n")
	for typed, want := range map[string]bool{"Steuerbuero": true, "Goessler": true, "Schröder": true, "RE-77001": true, "12,50": false, "Mueller": false} {
		if got := Parse(typed).MatchesValues(values); got != want {
			t.Errorf("%s: %v, want %v", typed, got, want)
		}
	}
}

func TestJoinNumber(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{"KB-2026-4400": "kb20264400", "2026.11.4": "2026114", "1693.37": "", "-1693.37": "", "2026-11-23": "", "4711": "", "Müller Dach": ""} {
		if got := JoinNumber(text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

// The fixture holds the words of a PDF invoice as Recto reads them.
func TestSpellingsInExtractedText(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/invoice.txt")
	if err != nil {
		t.Fatal(err)
	}
	for typed := range strings.FieldsSeq("Mueller Schröder Betriebshaftpflichtversicherung reinigung 4711 KB20264400 Instandhaltung Zertifikat 55120 KIHN482") {
		if !Parse(typed).MatchesPages(IndexText(text)) {
			t.Errorf("%s is not found", typed)
		}
	}
}
