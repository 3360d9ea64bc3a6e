package induction

import (
	"fmt"
	"testing"
)

func TestRead_OneCorrectionDoesNotRewriteText(t *testing.T) {
	for name, s := range map[string]struct {
		schema string
		write  func(f *form, printed, entered string) any
	}{
		"value": {textSchema, func(f *form, printed, entered string) any {
			f.line("Patient: %s", printed)
			return entered
		}},
		"cell": {rowsSchema(textSchema), func(f *form, printed, entered string) any {
			row := object{"x": entered, "name": f.pick(goods...), "n": f.amount()}
			f.line(threeColumns, "Description", "Article", "Sacks")
			f.line(threeColumns, row["name"], printed, row["n"])
			f.add(row)
			return nil
		}},
	} {
		for _, prefix := range []string{"000", "PX-"} {
			compose := func(n int, kept string) document {
				code := fmt.Sprint(4711 + 13*n)
				return generated(formSeries{write: func(f *form) any { return s.write(f, prefix+code, kept+code) }}.document(n))
			}
			r, corrected := formSeries{schema: s.schema}.replay(t), reviewed
			corrected.Corrected = []string{"v"}
			r.teach(compose(0, prefix), reviewed)
			r.teach(compose(1, prefix), reviewed)
			r.teach(compose(2, ""), corrected)
			next := compose(3, prefix)
			if got := r.read(next); r.differences(next, got) != nil {
				t.Errorf("%s with %s: doubts %v, differences %v", name, prefix, got.Doubts, r.differences(next, got))
			}
			for n := 3; n < 6; n++ {
				r.teach(compose(n, ""), corrected)
			}
			next = compose(6, "")
			if wrong := r.differences(next, r.read(next)); wrong != nil {
				t.Errorf("%s with %s, after more corrections: %v", name, prefix, wrong)
			}
		}
	}
}
