package value

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestParseAccountsForEveryCharacter(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		ft                doc.FieldType
		text, value, unit string
		doubts            Doubts
	}{
		{doc.Number, "-$60", "-60", "$", 0}, {doc.Number, "$-60", "-60", "$", 0}, {doc.Number, "60-", "-60", "", 0},
		{doc.Number, "‒60", "-60", "", 0}, {doc.Number, "(60.00)", "-60", "", 0}, {doc.Number, "60.00 CR", "-60", "", 0},
		{doc.Number, "60.00 DR", "60", "", 0}, {doc.Number, ".85 t", "0.85", "t", 0}, {doc.Number, ",85", "0.85", "", 0},
		{doc.Number, "5l", "5", "l", 0}, {doc.Number, "12 M", "12", "M", 0}, {doc.Number, "3 m²", "3", "m²", 0},
		{doc.Number, "$4.50/kg", "4.5", "$/kg", 0}, {doc.Number, "1,5 Mio. t", "1500000", "t", 0}, {doc.Number, "0.125", "0.125", "", 0},
		{doc.Number, "7.125 t", "7125", "t", TwoReadings}, {doc.Number, "12 void", "12", "void", Unclear},
		{doc.Number, "1O", "10", "", Repaired}, {doc.Number, "2:30", "2.3", "", Repaired}, {doc.Number, "10³", "10", "", Unexplained},
		{doc.Number, "5-7", "5", "", Unexplained}, {doc.Number, "1e5", "1", "", Unexplained}, {doc.Number, "-60 CR", "-60", "", Unexplained},
		{doc.Number, "2.45E+01", "24.5", "", 0}, {doc.Number, "-1,234e3 kg", "-1234", "kg", 0}, {doc.Number, "1e-05", "0.00001", "", 0},
		{doc.Money, "1.2345E+03", "1234.50", "", 0}, {doc.Money, "2.45EUR", "2.45", "", 0},
		{doc.YesNo, "TRUE", "yes", "", 0}, {doc.YesNo, "false", "no", "", 0},
		{doc.Number, "60+", "60", "", Qualified}, {doc.Number, "5k", "5", "k", Qualified}, {doc.Number, "≤ 5", "5", "", Qualified | Unexplained},
		{doc.Money, "12,-", "12.00", "", 0}, {doc.Money, "1.234,- €", "1234.00", "", 0}, {doc.Money, "450/-", "450.00", "", 0},
		{doc.Money, "$1.2 million", "1200000.00", "", 0}, {doc.Money, "0.125", "0.13", "", ExtraDecimals},
		{doc.Percent, "-2,5 %", "-2.5", "%", 0}, {doc.Percent, "(2.5)%", "-2.5", "%", 0}, {doc.Percent, "5 ‰", "5", "", Unexplained},
		{doc.Date, "Tue, 14 April 2026 10:30", "2026-04-14", "", 0}, {doc.Date, "02/03/2026", "2026-03-02", "", TwoReadings},
		{doc.Date, "2026-04-14T10:30:00.000+01:00", "2026-04-14", "", 0}, {doc.Date, "before 14 April 2026", "2026-04-14", "", Unexplained},
	} {
		got, ok := Parse(c.ft, c.text, Hints{})
		if !ok || got.Value != c.value || got.Unit != c.unit || got.Doubts != c.doubts {
			t.Errorf("%s %q: got %+v, %v; want %s %q with doubts %d", c.ft, c.text, got, ok, c.value, c.unit, c.doubts)
		}
	}
}

// The amount is between the bars.
func TestVerifyAmountInItsCell(t *testing.T) {
	t.Parallel()
	for text, isExact := range map[string]bool{
		"Total -------|120.00|": true, "|120.00|-------": true, "***|120.00|***": true, "|120.00| A": true, "|120.00|T": true,
		"|120.00| B": true, "Total....|120.00|": true, "|120,-| Kč": true, "Rs.|120|/-": true, "=> |120.00|": true,
		"|$120.00| incl. VAT": true, "100.00 20.00 |120.00|": true, "|120.00| - 30 days": true, "|120.00| / month": true,
		"Rechnung über |120,00| €": true, "Le total est |120,00|": true, "Sales tax CA |120.00|": true,
		"< |120.00|": false, "|$120.00| million": false, "|$120.00|M": false, "-|120.00|": false, "(|120.00|)": false,
		"|120.00| CR": false, "|120.00| - 150.00": false, "90.00 to |120.00|": false, "ca. |120.00|": false, "1,|120.00|": false,
	} {
		parts := strings.Split(text, "|")
		got := Verify(doc.Money, "120.00", Printed{parts[0], parts[1], parts[2]}, Hints{})
		if (got.Doubts == 0) != isExact {
			t.Errorf("%s: doubts %d", text, got.Doubts)
		}
	}
}

func TestEqualKeepsSignsThatCarryMeaning(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		ft      doc.FieldType
		a, b    string
		isEqual bool
	}{
		{doc.Text, "< 0.5 mg/l", "0.5 mg/l", false}, {doc.Text, "AA-", "AA+", false}, {doc.Text, "AA-", "AA", false},
		{doc.Text, "-18 C", "18 C", false}, {doc.Text, ".5 g", "5 g", false}, {doc.Text, "$5", "€5", false},
		{doc.Identifier, "AA-", "AA+", false}, {doc.Number, "7.125", "7125", false},
		{doc.Text, "<= 5 ppm", "≤5 PPM", true}, {doc.Text, "+/- 2 mm", "± 2 mm", true}, {doc.Text, "−18 C", "-18 C", true},
		{doc.Text, "Berger- Lindner", "Berger-Lindner", true}, {doc.Text, "Sand, washed.", "sand washed", true},
	} {
		if Equal(c.ft, c.a, c.b) != c.isEqual {
			t.Errorf("%s %q and %q: equal is not %v", c.ft, c.a, c.b, c.isEqual)
		}
	}
}

// FuzzVerify checks that no text causes a panic, and that a parsed number has no further doubts when it is verified.
func FuzzVerify(f *testing.F) {
	for _, s := range []string{"(-) $ 1.234,- CR", "< .5 mg/l", "5 - 7", "\xff-5\xc3", "1O,5O Mio.", "( 3 m² )", "-€-.5+"} {
		f.Add("a -", s, ") k")
	}
	f.Fuzz(func(t *testing.T, before, raw, after string) {
		NumberSpans(before + raw + after)
		FindQuantities(before+raw+after, Hints{})
		for _, ft := range []doc.FieldType{doc.Money, doc.Number, doc.Percent, doc.Date, doc.Text} {
			parsed, ok := Parse(ft, raw, Hints{})
			Verify(ft, parsed.Value, Printed{before, raw, after}, Hints{})
			if got := Verify(ft, parsed.Value, Printed{Raw: raw}, Hints{}); ok && isNumeric(ft) && got != parsed {
				t.Errorf("%s %q: parsed %+v, verified %+v", ft, raw, parsed, got)
			}
		}
	})
}
