package induction

import (
	"strings"
	"testing"
)

// addressed returns a document whose value is the customer in an address. With kind C, a contact person precedes the
// customer. With kind D, a district follows the street, which gives the same number of lines.
func addressed(n int, kind rune) document {
	names := strings.Fields("Arlow Brint Casker Dunlin Eskdale Farrant Yelland Gowan Hurst Ivel Jessop Kerrin")
	return generated(formSeries{write: func(f *form) any {
		customer := names[n] + " " + strings.Fields("Tiles Foods Tools Print Glass Seeds Rope Boats Ink Wool Tea Salt")[n]
		lines := []string{customer, []string{"Mill Road", "Kiln Street", "Ash Grove"}[n%3], "Welby", ""}
		switch kind {
		case 'C':
			lines = append([]string{f.pick("Nora", "Owen", "Ida", "Piet") + " " + names[n] + "son"}, lines...)
		case 'D':
			lines[2], lines[3] = names[n]+"ton Heath", "Welby"
		}
		for i, own := range []string{"Head office", "Old Custom House", "Harbour Square", "Telephone 555 0100"} {
			f.line("%-50s%s", own, lines[i])
		}
		return customer
	}}.document(n))
}

func TestRead_ContradictingReviewsAreADoubt(t *testing.T) {
	for _, c := range []struct {
		reviews  string
		next     rune
		finishes bool
	}{
		{"...", '.', true},
		{"..", 'C', false},
		{"..C..C", '.', false},
		{"..CC", '.', false},
		{"..C....", 'C', false},
		{"DDCDDC", 'D', false},
		{"DDCC", 'D', false},
		{"DDCDDD", 'C', false},
		{"DDCCC", 'C', true},
		{"..CCC", '.', false},
		{"..C....", '.', true},
	} {
		r := formSeries{schema: textSchema}.replay(t)
		for n, kind := range c.reviews {
			a := reviewed
			if kind == 'C' {
				a.Corrected = []string{"v"}
			}
			r.teach(addressed(n, kind), a)
		}
		d := addressed(len(c.reviews), c.next)
		got := r.read(d)
		v, wrong := got.Values["v"], r.differences(d, got)
		if isVerified := v.State == Verified; isVerified && wrong != nil || c.finishes && !isVerified {
			t.Errorf("%c after %s: doubts %v, differences %v", c.next, c.reviews, v.Doubts, wrong)
		}
	}
}
