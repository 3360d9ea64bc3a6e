package redact_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/llm/redact"
)

func hidden(line string) string {
	found := redact.Find(line)
	slices.SortFunc(found, func(x, y redact.Found) int { return y.From - x.From })
	for _, f := range found {
		line = line[:f.From] + "[" + string(f.Kind) + "]" + line[f.To:]
	}
	return line
}

func TestFind(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"Pay to IBAN DE89 3704 0044 0532 0130 00 by 05.03.2026": "Pay to IBAN [IBAN] by 05.03.2026",
		"Questions: max.muster@example.com":                     "Questions: [EMAIL]",
		"USt-IdNr. DE136695976, Steuernummer 201/113/40209":     "USt-IdNr. [TAX], Steuernummer [TAX]",
		"St.-Nr. 72 524/58273":                                  "St.-Nr. [TAX]",
		"VISA 4111 1111 1111 1111 EUR 12,50":                    "VISA [CARD] EUR 12,50",
		"VISA ************1234":                                 "VISA [CARD]",
		"Tel. 030/12345-67 Fax +49 30 1234568":                  "Tel. [PHONE] Fax [PHONE]",
		"Geburtsdatum: 01.02.1980":                              "Geburtsdatum: [BIRTH]",
		"Customer 10002000300 total 1.487,50 EUR":               "Customer [NUMBER] total 1.487,50 EUR",
		"Mrs. Erika Mustermann, Musterweg 7":                    "Mrs. [NAME], Musterweg 7",
		"Total 12,345,678.90 on 2026-03-05 at 12:30":            "Total 12,345,678.90 on 2026-03-05 at 12:30",
		"Gesamtbetrag 1.487,50 EUR":                             "Gesamtbetrag 1.487,50 EUR",
		"4 x 12.50 = 50.00":                                     "4 x 12.50 = 50.00",
	} {
		if got := hidden(line); got != want {
			t.Errorf("%q became %q, want %q", line, got, want)
		}
	}
}

// TestRestore: an answer names what stood on its line, and nothing else.
func TestRestore(t *testing.T) {
	t.Parallel()
	b := redact.New()
	one := "Pay to " + b.Redact(redact.IBAN, "DE89 3704 0044 0532 0130 00")
	two := "or to " + b.Redact(redact.IBAN, "DE02 1203 0000 0000 2020 51") + " or " + b.Redact(redact.IBAN, "DE89370400440532013000")
	if one != "Pay to [IBAN_1]" || two != "or to [IBAN_2] or [IBAN_1]" {
		t.Fatalf("%q, %q", one, two)
	}
	for _, c := range []struct {
		answer, line, want string
		ok                 bool
	}{
		{"[IBAN_1]", one, "DE89 3704 0044 0532 0130 00", true},
		{"IBAN_1", one, "DE89 3704 0044 0532 0130 00", true},
		{"[IBAN_7]", one, "DE89 3704 0044 0532 0130 00", true}, // the line has only one
		{"[IBAN_2]", two, "DE02 1203 0000 0000 2020 51", true},
		{"[IBAN_7]", two, "[IBAN_7]", false},
		{"12.50", two, "12.50", true},
	} {
		if got, ok := b.Restore(c.answer, c.line); got != c.want || ok != c.ok {
			t.Errorf("%s of %q: %q, %v", c.answer, c.line, got, ok)
		}
	}
}

func TestClean(t *testing.T) {
	t.Parallel()
	tags := "Total 12.50" + string([]rune{0xE0049, 0xE0067, 0xE006E}) + "\u202e\u200b\x07\tEUR"
	if got := redact.Clean(tags); got != "Total 12.50 EUR" {
		t.Errorf("%q", got)
	}
}
