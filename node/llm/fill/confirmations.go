package fill

import (
	"math"

	"github.com/recto-edge/recto/node/doc"
)

// Confirmations is what reviews show about the values that a model confirmed as a second reader.
type Confirmations struct {
	Values int     // confirmed values on reviewed documents
	Wrong  int     // those that a reviewer changed
	Target float64 // share of accepted values that must be right
	// Missed reports that too many values were wrong for a model that meets the target.
	Missed bool
	// Inherited reports that the model confirms values of the type because a release up to 0.10.0 validated it.
	Inherited bool
}

// A model misses the target once minWrongConfirmations values were wrong, and a model that meets it would have had so
// many wrong with a probability below missSignificance.
const (
	minWrongConfirmations = 3
	missSignificance      = 0.05
)

// MeasureConfirmations returns the record of the model of p as a second reader of the named document type.
func MeasureConfirmations(reviews Reviews, p doc.Provider, typeName string) Confirmations {
	samples, targets := reviews.ReviewSamples(typeName, p.Model+readingSuffix+doc.ConfirmationsSuffix)
	out := Confirmations{Values: len(samples), Target: targets.Default.Precision}
	for _, s := range samples {
		if !s.Right {
			out.Wrong++
		}
	}
	out.Missed = out.Wrong >= minWrongConfirmations && out.Target > 0 && binomialTail(out.Values, out.Wrong, 1-out.Target) < missSignificance
	return out
}

// binomialTail returns the probability of at least k events in n trials that each have probability p.
func binomialTail(n, k int, p float64) (tail float64) {
	logFactorial := func(n int) float64 {
		v, _ := math.Lgamma(float64(n + 1))
		return v
	}
	for i := k; i <= n; i++ {
		tail += math.Exp(logFactorial(n) - logFactorial(i) - logFactorial(n-i) + float64(i)*math.Log(p) + float64(n-i)*math.Log1p(-p))
	}
	return tail
}
