package induction

import (
	"strings"
	"testing"
)

// A name that is also a part of a reference must not be read from there, because the reference lacks its legal form.
func TestRead_NameAlsoInReference(t *testing.T) {
	for i, r := 0, (formSeries{schema: textSchema}).replay(t); i < 11; i++ {
		short := []string{"Nordholm", "Brightwater", "Castellane", "Dunmore"}[i%4]
		name := short + strings.Repeat(" AB", i/10)
		d := generated(formSeries{write: func(f *form) any {
			f.line("STATEMENT 2026%02d_01_%s\n", i+1, strings.ToUpper(short))
			f.line("%s%s\n%d %s Road\n", strings.Repeat("Dept. Prices\n", i%3+i/10*2), name, f.amount(), f.pick(goods...))
			f.line("Statement no. 2026%02d_01_%s for services", i+1, strings.ToLower(short))
			return name
		}}.document(i))
		if v := r.read(d).Values["v"]; name != short && len(v.Fields) > 0 && v.Fields[0].Value == short {
			t.Errorf("read %q as %q, with the doubts %v", name, short, v.Doubts)
		}
		r.teach(d, Answer{Result: r.resultOf(d)})
	}
}
