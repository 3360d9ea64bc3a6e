package fixturetest

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// PrintedValue is a value in one of the ways in which documents print it.
type PrintedValue struct {
	Type doc.FieldType
	Text string
	// Value is what Text means, in canonical form. It is empty if no value of the type expresses Text, as for "< 5".
	Value string
	Unit  string
	// Plain is an ordinary value in the same notation and unit, as on an earlier document, and PlainValue is its meaning.
	Plain, PlainValue string
}

// PrintedValues returns n random values. The environment variable RECTO_SEED selects others than the usual ones.
func PrintedValues(t testing.TB, n int) []PrintedValue {
	r := testenv.Rand(t, 0, 0)
	out := make([]PrintedValue, n)
	for i := range out {
		if ft := pick(r, doc.Number, doc.Number, doc.Number, doc.Money, doc.Money, doc.Text); ft == doc.Text {
			out[i] = randomText(r)
		} else {
			out[i] = randomNumber(r, ft)
		}
	}
	return out
}

// Check fails the test unless f has the value and unit of v, or has failed a check and is not accepted. It reports
// whether f has the value and failed no check. f may be nil or empty.
func (v PrintedValue) Check(t testing.TB, path string, f *doc.Field) (isExact bool) {
	t.Helper()
	if f == nil || f.Value == "" || len(f.FailedChecks) > 0 && !f.Accepted {
		return false
	}
	if f.Value != v.Value || v.Unit != "" && f.Unit != v.Unit {
		t.Errorf("%s: %s %q is %q %q (accepted: %v), want %q %q or a failed check", path, v.Type, v.Text, f.Value, f.Unit, f.Accepted, v.Value, v.Unit)
	}
	return true
}

func pick[T any](r *rand.Rand, options ...T) T { return options[r.IntN(len(options))] }

func randomText(r *rand.Rand) PrintedValue {
	text := pick(r, "< 0.5 mg/l", "<0.5 mg/l", "> 50", ">= 12 bar", "≤ 3 ppm", "+/- 2 mm", "± 2 mm", "-18 C", "- 18 C", "~ 40 m", "AA-", "AA+", "A -",
		"12.5 %", ".5 mg/l", "0.5 mg/l", "< LOD", "5 - 7 days")
	return PrintedValue{Type: doc.Text, Text: text, Value: text, Plain: "0.5 mg/l", PlainValue: "0.5 mg/l"}
}

func randomNumber(r *rand.Rand, ft doc.FieldType) PrintedValue {
	separators := pick(r, ".,", ".,", ",.", ".'", ", ", ".", ",")
	whole := strconv.Itoa(pick(r, 0, 1+r.IntN(999), 1+r.IntN(999), 1000+r.IntN(99000), 1+r.IntN(9000000)))
	fraction := strconv.Itoa(1000 + r.IntN(1000))[1 : 1+pick(r, 0, 2, 2, r.IntN(4))]
	if whole == "0" || ft == doc.Money && fraction != "" {
		fraction = strconv.Itoa(11 + r.IntN(88))
	}
	v := PrintedValue{Type: ft, Text: groupDigits(whole, separators[1:]), Plain: "12", PlainValue: "12"}
	if whole == "0" && r.IntN(2) == 0 {
		v.Text = ""
	}
	if fraction != "" {
		v.Text += separators[:1] + fraction
	}
	if r.IntN(2) == 0 {
		v.Plain, v.PlainValue = "12"+separators[:1]+"75", "12.75"
	}
	v.addUnit(r)
	v.Value, v.PlainValue = canonicalNumber(ft, whole+"."+fraction), canonicalNumber(ft, v.PlainValue)
	switch r.IntN(10) {
	case 0, 1, 2:
		v.Text, v.Value = fmt.Sprintf(pick(r, "-%s", "−%s", "–%s", "- %s", "(%s)", "( %s )", "%s-", "%s CR", "(-) %s"), v.Text), "-"+v.Value
	case 3:
		v.Text = fmt.Sprintf(pick(r, "+%s", "%s DR", "%s *", "***%s"), v.Text)
	case 4, 5:
		v.Text, v.Value = fmt.Sprintf(pick(r, "< %s", "<%s", "≤ %s", ">= %s", "~%s", "± %s", "+/- %s", "approx. %s", "up to %s", "%s ± 2",
			"%[1]s - %[1]s", "%[1]s to %[1]s", "%[1]s–%[1]s", "%s ½", "△%s", "%s?", "2 x %s", "%s x 3", "%s)"), v.Text), ""
	case 6:
		if v.Unit == "" && !strings.HasSuffix(v.Text, "EUR") {
			v.Text, v.Value = v.Text+pick(r, " million", " Mio."), canonicalNumber(ft, whole+(fraction + "000000")[:6])
		}
	}
	return v
}

// addUnit adds a unit or a currency to the text and the plain text of v, or neither.
func (v *PrintedValue) addUnit(r *rand.Rand) {
	format := pick(r, "%s", "%s", "$%s", "€ %s", "%s EUR")
	if v.Type == doc.Number && r.IntN(2) == 0 {
		v.Unit = pick(r, "t", "kg", "m²", "mg/l", "%", "°C", "kWh")
		format = "%s " + strings.ReplaceAll(v.Unit, "%", "%%")
	}
	v.Text, v.Plain = fmt.Sprintf(format, v.Text), fmt.Sprintf(format, v.Plain)
}

func groupDigits(digits, separator string) string {
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + separator + digits[i:]
	}
	return digits
}

func canonicalNumber(ft doc.FieldType, decimal string) string {
	whole, fraction, _ := strings.Cut(decimal, ".")
	if whole = strings.TrimLeft(whole, "0"); whole == "" {
		whole = "0"
	}
	if ft == doc.Money {
		return whole + "." + (fraction + "00")[:2]
	}
	return strings.TrimSuffix(whole+"."+strings.TrimRight(fraction, "0"), ".")
}
