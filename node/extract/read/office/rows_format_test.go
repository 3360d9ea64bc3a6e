package office

import "testing"

func TestDurationsAndLocaleTags(t *testing.T) {
	t.Parallel()
	f := cellFormatter{uses1904: true}
	for _, c := range []struct {
		code string
		x    float64
		want string
	}{
		{`h:mm`, -0.0625, "-1:30"}, {`[h]:mm`, -1.5, "-36:00"}, {`d:hh:mm`, 2.25, "2:06:00"}, {`d" days "hh:mm:ss`, 0.5, "0 days 12:00:00"},
		{`dd hh:mm`, 44938.5, "2027-01-13 12:00"}, {`dd.mm.yyyy`, -1, "-1"},
		{`[$-de-DE]mmmm yyyy`, 44938, "Januar 2027"}, {`[$-fr-FR]mmmm yyyy`, 44938, "janvier 2027"}, {`0.00 [$€-de-DE]`, 5, "5.00 €"},
	} {
		if got, _ := f.format(Value{IsNumber: true, Number: c.x, Format: c.code}); got != c.want {
			t.Errorf("%v in %s: got %q, want %q", c.x, c.code, got, c.want)
		}
	}
}

func TestDataFormatter(t *testing.T) {
	t.Parallel()
	f := NewDataFormatter(false)
	for _, c := range []struct {
		code         string
		x            float64
		text, number string
	}{
		{`0%`, 0.07, "7%", "7"}, {`0.0%`, -0.1445, "-14.45%", "-14.45"}, {`0"%"`, 19, "", "19"}, {`#,##0.00`, 1.0999999999999943, "", "1.1"},
		{`###-##-####`, 123456789, "123-45-6789", "123456789"}, {`#,##0`, 104711, "", "104711"}, {`$0`, 5, "", "5"},
		{`dd.mm.yyyy`, 46400, "2027-01-13", ""}, {`d:hh:mm`, 2, "2:00:00", ""},
	} {
		if text, number := f.Format(c.x, c.code); text != c.text || number != c.number {
			t.Errorf("%v in %s: got %q and %q, want %q and %q", c.x, c.code, text, number, c.text, c.number)
		}
	}
	for text, want := range map[string]bool{"123-45-6789": true, "(123) 456-789": true, "P-123456789": true, "123,456,789": false, "123 456 789": false} {
		if isDisplayedAsCode(text, 123456789) != want {
			t.Errorf("%s is a code: %t", text, !want)
		}
	}
}
