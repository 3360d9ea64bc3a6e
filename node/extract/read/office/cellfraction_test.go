package office

import "testing"

func TestFractionsAndPowers(t *testing.T) {
	t.Parallel()
	var f cellFormatter
	for _, c := range []struct {
		code string
		x    float64
		want string
	}{
		{`?/?`, 219.8, "1099/5"}, {`# ?/?`, -0.5, "-1/2"}, {`# ?/?`, 0, "0"}, {`# ?/4`, 709.95, "710"},
		{`# ??/16" in"`, 2.5, "2 8/16 in"}, {`# ???/???`, 3.14159265, "3 16/113"}, {`0000/00`, 202607, "2026/07"},
		{`0.00E+00`, 9999, "1.00E+04"}, {`0.00E+00`, 0, "0.00E+00"}, {`##0.0E+0" F"`, 0.000047, "47.0E-6 F"},
		{`0.0E-0`, -1500, "-1.5E3"}, {`0.0E+00;\(0.0E+00\)`, -0.015, "-1.5E-02"}, {`0.0E+00`, 6.02e23, "6.0E+23"},
	} {
		if got, _ := f.format(Value{IsNumber: true, Number: c.x, Format: c.code}); got != c.want {
			t.Errorf("%v in %s: got %q, want %q", c.x, c.code, got, c.want)
		}
	}
}
