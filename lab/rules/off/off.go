// Package off leaves parts of the reading rules out. Only the copy of them that
// lab/rules builds calls it.
package off

// Most bounds how many parts there are.
const Most = 1 << 16

var (
	left    [Most]bool // these are left out
	reached [Most]bool
	steps   int
	making  int       // how many values of Once are being made
	weights []float64 // see Weigh
	last    = 1 << 62 // of the steps that a paper may take
)

// Leave leaves the parts of a range of numbers out, or puts them back.
func Leave(first, last int, out bool) {
	for n := first; n <= last; n++ {
		left[n] = out
	}
}

// Within has what is read next take so many steps at most, and then fall; 0 for as many as it likes. It
// gives how many were taken before.
func Within(most int) int {
	before := steps
	if steps, last = 0, most; most == 0 {
		last = 1 << 62
	}
	return before
}

// Goes says whether a part is there, and notes that a paper came to it.
func Goes(n int) bool {
	if making > 0 { // what is kept would lack the part for good
		return true
	}
	if steps++; steps > last {
		panic("it goes on for ever")
	}
	reached[n] = true
	return !left[n]
}

// Without says whether a condition is left out, and notes that a paper does not meet it.
func Without(n int) bool { return !Goes(n) }

// Weigh has the weights be these values, by their numbers; nil for those of the product.
func Weigh(values []float64) { weights = values }

// Weight gives what a weight is now: nothing where it is left out.
func Weight(n int, is float64) float64 {
	switch {
	case !Goes(n):
		return 0
	case weights != nil:
		return weights[n]
	}
	return is
}

// Reached gives the parts that were come to since it was last called.
func Reached() []int32 {
	var out []int32
	for n := range reached {
		if reached[n] {
			out = append(out, int32(n))
			reached[n] = false
		}
	}
	return out
}
