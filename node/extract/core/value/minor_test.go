package value

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

func TestThreeDecimalCurrenciesFollowISO4217(t *testing.T) {
	t.Parallel()
	if got := locale.ThreeDecimalCurrencies(); !slices.Equal(got, []string{"BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"}) {
		t.Errorf("got %q", got)
	}
}

func TestParseKeepsTheDecimalsOfTheCurrency(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		text   string
		hints  Hints
		want   string
		doubts Doubts
	}{
		{"131.775", Hints{Currency: "OMR", Decimal: '.'}, "131.775", 0},
		{"131.775 OMR", Hints{Currency: "OMR"}, "131.775", TwoReadings},
		{"1,250", Hints{Currency: "OMR", Decimal: '.'}, "1250.000", 0},
		{"1,250", Hints{Currency: "TND", Decimal: ','}, "1.250", 0},
		{"1.234.567", Hints{Currency: "TND", Decimal: '.'}, "1234567.000", TwoReadings},
		{"(0.005)", Hints{Currency: "KWD"}, "-0.005", 0},
		{"1.2345", Hints{Currency: "KWD"}, "1.235", ExtraDecimals},
		{"12.50 USD", Hints{Currency: "KWD"}, "12.500", 0},
		{"12.50 KWD", Hints{Currency: "USD"}, "12.50", 0},
		{"1200", Hints{Currency: "JPY"}, "1200.00", 0},
	} {
		if got, _ := Parse(doc.Money, c.text, c.hints); got.Value != c.want || got.Doubts != c.doubts {
			t.Errorf("%q with %+v: got %+v", c.text, c.hints, got)
		}
	}
}

func TestAmountsWithThreeDecimalsCompareExactly(t *testing.T) {
	t.Parallel()
	if !Equal(doc.Money, "125.500", "125.50") || Equal(doc.Money, "131.775", "131775.00") || Equal(doc.Money, "131.775", "131.78") {
		t.Error("amounts compare wrongly")
	}
	if got := DecimalSeparatorOf("125,500", "125.500"); got != ',' {
		t.Errorf("the decimal separator is %q", got)
	}
	if n, ok := Scaled("-12.50", MaxDecimals); !ok || FormatScaled(n+12495, MaxDecimals) != "-0.005" {
		t.Errorf("scaled to %d", n)
	}
}
