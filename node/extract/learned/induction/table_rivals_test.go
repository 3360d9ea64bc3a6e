package induction

import "testing"

func TestRead_EqualColumnsWaitUntilAReviewDecides(t *testing.T) {
	for column := range 2 {
		r := formSeries{schema: rowsSchema("")}.replay(t)
		for n := range 12 {
			r.review(generated(formSeries{write: func(f *form) any {
				f.line(threeColumns, "Crop", "Ordered", "Shipped")
				for i, name := range goods[:5] {
					ordered := 10 + f.amount()
					quantities := []int{ordered, ordered - 8*bit(n > 5 && i == n%5)}
					f.line(threeColumns, name, quantities[0], quantities[1])
					f.add(object{"name": name, "n": quantities[column]})
				}
				return nil
			}}.document(n)), -1)
		}
		if r.expect(4); r.course[6] != 'M' {
			t.Errorf("column %d: the course is %s, want a review of the first short delivery", column, r.course)
		}
	}
}
