// Package off disables individual extraction rules at run time, for ablation studies. Only the instrumented copy
// of the rules that lab/rules builds calls it.
package off

// Most is the maximum number of rules.
const Most = 1 << 16

var (
	disabled  [Most]bool
	reached   [Most]bool
	steps     int
	building  int       // number of Once values being built
	stepLimit = 1 << 62 // most steps that one document may take
)

// SetDisabled disables the rules numbered first to last, inclusive, or enables them if disable is false.
func SetDisabled(first, last int, disable bool) {
	for n := first; n <= last; n++ {
		disabled[n] = disable
	}
}

// LimitSteps resets the step counter and makes extraction panic after limit rule evaluations; 0 means no limit. It
// returns the number of evaluations before the reset.
func LimitSteps(limit int) int {
	before := steps
	if steps, stepLimit = 0, limit; limit == 0 {
		stepLimit = 1 << 62
	}
	return before
}

// Goes reports whether rule n is enabled, and records that it was reached. It panics if the step limit is
// exceeded.
func Goes(n int) bool {
	if building > 0 { // a cached value would lack the rule permanently
		return true
	}
	if steps++; steps > stepLimit {
		panic("step limit exceeded")
	}
	reached[n] = true
	return !disabled[n]
}

// Without reports whether the condition with rule number n is disabled, and records that it was reached. The
// instrumented code calls it only when the condition is false for the document.
func Without(n int) bool { return !Goes(n) }

// Weight returns original, the value of the weight with rule number n, or 0 if the weight is disabled.
func Weight(n int, original float64) float64 {
	if !Goes(n) {
		return 0
	}
	return original
}

// Reached returns the numbers of the rules reached since the previous call, in ascending order.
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
