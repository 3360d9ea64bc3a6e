package clicked

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

func TestAt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		ft         doc.FieldType
		line, want string // each word with a * is clicked
	}{
		{doc.Date, "was drawn up on *14 *March *2024 for 3 sites", "2024-03-14"},
		{doc.Date, "from 1 May 2023 to *2 *June *2024.", "2024-06-02"},
		{doc.Date, "am *3. *März *2021 um 10:15", "2021-03-03"},
		{doc.Date, "*10-Mar-18/22:23", "2018-03-10"},
		{doc.Date, "on *14 *March for", ""},
		{doc.Date, "*12 *marketing 2024", ""},
		{doc.Date, "am *14.03. bezahlt", ""},
		{doc.Money, "*318,400 319,900", "318400.00"},
		{doc.Money, "*12.50 300.00", "12.50"},
		{doc.Money, "*4 13.50", "4.00"},
		{doc.Money, "Total *1 *234 *567.50 *EUR net", "1234567.50"},
		{doc.Money, "a deposit of *£500.00. Thanks", "500.00"},
		{doc.Money, "Credit *(12.00)", "-12.00"},
		{doc.Money, "*Total 12.00", ""},
		{doc.Number, "weighs *12.5 kg net", "12.5"},
		{doc.Number, "*4 13.50", "4"},
		{doc.Number, "*5-7", ""},
		{doc.Percent, "VAT *(19 *%) 38.00", "19"},
		{doc.IBAN, "IBAN *DE89 3704 *0044 0532 0130 *00 BIC COBADEFF", "DE89370400440532013000"},
		{doc.VATID, "VAT *DE *136 695 976 Kiel", "DE136695976"},
		{doc.Currency, "Total *€12.00", "EUR"},
		{doc.Country, "York, *United *Kingdom", "GB"},
		{doc.Identifier, "No. *RE-17, dated", "RE-17"},
		{doc.Email, "write to *anna@brise.example.", "anna@brise.example"},
		{doc.Name, "*Brise *Kontor (UK) · Kiel", "Brise Kontor (UK)"},
	} {
		var words []doc.Word
		var clicks []int
		for i, text := range strings.Fields(c.line) {
			text, isClicked := strings.CutPrefix(text, "*")
			if words = append(words, doc.Word{Text: text, Box: doc.Box{i * 100, 0, i*100 + 90, 20}}); isClicked {
				clicks = append(clicks, i)
			}
		}
		for _, i := range clicks {
			got, ok := At(c.ft, words, words[i].Box, value.Hints{Decimal: '.', Year: 2027})
			if got.Value != c.want || ok != (c.want != "") || ok && !got.Box.Overlaps(words[i].Box) {
				t.Errorf("%q in %q: got %+v, %v, want %q", words[i].Text, c.line, got, ok, c.want)
			}
		}
	}
}

func TestReadTakesOnlyOneCompleteDate(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"on 14 March, 2024 for": "2024-03-14", "14 March": "", "1 May 2023 and 2 June 2024": "",
	} {
		if got, _ := Read(doc.Date, text, value.Hints{}); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
