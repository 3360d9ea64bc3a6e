package linear_test

import (
	"math"
	"testing"

	"github.com/recto-edge/recto/node/extract/detect/linear"
)

// TestFitFindsShares: without other inputs, each class is as likely as its examples weigh.
func TestFitFindsShares(t *testing.T) {
	t.Parallel()
	x := []float64{1}
	weights := linear.Fit([]linear.Example{{X: x, Class: 0, Weight: 1}, {X: x, Class: 1, Weight: 3}, {X: x, Class: 2, Weight: 6}}, 2, 400, 0)
	for class, want := range []float64{0.1, 0.3, 0.6} {
		if got := linear.Softmax(linear.LogOdds(weights, x), 1)[class]; math.Abs(got-want) > 0.001 {
			t.Errorf("class %d: %.4f, want %v", class, got, want)
		}
	}
}

// TestTemperature: log odds that are twice what the truth bears out are halved.
func TestTemperature(t *testing.T) {
	t.Parallel()
	z := []float64{0, 2 * math.Log(4)}
	if got := linear.Temperature([]linear.Example{{X: z, Class: 1, Weight: 4}, {X: z, Class: 0, Weight: 1}}); got != 2 {
		t.Errorf("temperature %v, want 2", got)
	}
}
