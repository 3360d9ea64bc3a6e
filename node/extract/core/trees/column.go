package trees

import "math"

// Missing is the value of a feature that is unknown.
var Missing = float32(math.NaN())

// Flag returns b as a feature value: 1 or 0.
func Flag(b bool) float32 {
	if b {
		return 1
	}
	return 0
}
