package entered

import "testing"

func TestParseMicros(t *testing.T) {
	t.Parallel()
	const unit, refused = 1_000_000, -1
	english, german := Notation{}, Notation{DecimalComma: true}
	price, germanPrice := Notation{IsPrice: true}, Notation{DecimalComma: true, IsPrice: true}
	for _, c := range []struct {
		text     string
		notation Notation
		want     int64
	}{
		{"1,000", english, 1000 * unit}, {"1.000", german, 1000 * unit}, {"1.000", english, refused}, {"1,000", german, refused},
		{"2,500.00", english, 2500 * unit}, {"2,500.00", german, 2500 * unit}, {"2.500,00", english, 2500 * unit},
		{"1 000", german, 1000 * unit}, {"1'000.50", german, 1000_500_000}, {"1,000,000", german, 1_000_000 * unit},
		{" 10 ", english, 10 * unit}, {"10,5", english, 10_500_000}, {"10.5", german, 10_500_000}, {"0", english, 0},
		{"1.2500", german, 1_250_000}, {"1234.567", german, 1234_567_000}, {".5", english, 500_000},
		{"1.250", price, 1_250_000}, {"1,250", germanPrice, 1_250_000}, {"1,250", price, refused}, {"1.250", germanPrice, refused},
		{"0,075", price, 75_000}, {"0.075", germanPrice, 75_000}, {"0.000001", price, 1},
		{"", english, refused}, {"-1", english, refused}, {"1e3", english, refused}, {"NaN", english, refused}, {"1O", english, refused},
		{"5-7", english, refused}, {"10 EUR", english, refused}, {"1,2,3", english, refused}, {"25,50 100", german, refused},
		{"2000000000", english, refused},
	} {
		got, err := ParseMicros(c.text, c.notation)
		if err != nil {
			got = refused
		}
		if got != c.want {
			t.Errorf("%q in %+v is %d (%v), want %d", c.text, c.notation, got, err, c.want)
		}
	}
}
