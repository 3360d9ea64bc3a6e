package fill

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/llm/request"
)

// A model has one right, to confirm values, which doc.Provider.Confirms grants. Reviews measure how it uses that right.

// firstReadingRevision is the first prompt revision for which the reviews of confirmed values still count.
const firstReadingRevision = 13

// ModelName returns the name under which the values from the model of p are recorded.
func ModelName(p doc.Provider) string { return p.Model + revisionSuffix(request.Revision) }

func revisionSuffix(revision int) string { return fmt.Sprintf("/prompt@%d", revision) }

// isReadingName reports whether name, an entry of doc.Result.Models, stands for a reading by a language model.
func isReadingName(name string) bool {
	for revision := firstReadingRevision; revision <= request.Revision; revision++ {
		if strings.HasSuffix(name, revisionSuffix(revision)) {
			return true
		}
	}
	return false
}

// confirmationSamples returns the reviewed confirmations of the model of p under all prompt revisions that count, so that
// a new wording does not discard a model's record.
func confirmationSamples(reviews Reviews, p doc.Provider, typeName string) (all []trust.Sample, targets doc.Targets) {
	for revision := firstReadingRevision; revision <= request.Revision; revision++ {
		var samples []trust.Sample
		samples, targets = reviews.ReviewSamples(typeName, p.Model+revisionSuffix(revision)+doc.ConfirmationsSuffix)
		all = append(all, samples...)
	}
	return all, targets
}

// Confirmations is what reviews show about a model that confirms values.
type Confirmations struct {
	Values int     // on reviewed documents: values that the model confirmed, and amounts with which it contradicted Recto
	Wrong  int     // those that the review did not uphold
	Target float64 // share of accepted values that must be right
	// Missed reports that too many values were wrong for a model that meets the target.
	Missed bool
	// Inherited reports that the model confirms values of the type because Reviews.ValidationSamples validate it.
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
	samples, targets := confirmationSamples(reviews, p, typeName)
	out := Confirmations{Values: len(samples), Target: targets.Default.Precision}
	for _, s := range samples {
		if !s.Right {
			out.Wrong++
		}
	}
	out.Missed = out.Wrong >= minWrongConfirmations && out.Target > 0 && binomialTail(out.Values, out.Wrong, 1-out.Target) < missSignificance
	out.Inherited = !out.Missed && inheritedBound(reviews, p, typeName, "").Holds
	return out
}

// inheritedBound returns the score from which the validation samples of the model of p let it confirm a field.
// A field without an accuracy target of its own shares the reviews of all fields.
func inheritedBound(reviews Reviews, p doc.Provider, typeName, field string) trust.Promise {
	samples, targets := reviews.ValidationSamples(typeName, p.Model)
	if _, hasOwnTarget := targets.Fields[field]; hasOwnTarget {
		samples = samplesOf(samples, field)
	}
	return precisionBound(samples, targets, field)
}

// samplesOf returns a copy of the samples of one field.
func samplesOf(samples []trust.Sample, field string) []trust.Sample {
	return slices.DeleteFunc(slices.Clone(samples), func(s trust.Sample) bool { return s.Field != field })
}

// precisionBound returns what samples show about the accuracy target of a field.
func precisionBound(samples []trust.Sample, targets doc.Targets, field string) trust.Promise {
	t, hasOwnTarget := targets.Fields[field]
	if !hasOwnTarget {
		t = targets.Default
	}
	return trust.Promised(samples, trust.Target{Precision: t.Precision, Delta: t.Delta, MinGroups: t.MinGroups, Apart: t.Apart})
}

// sampleForReview sends a share of the documents that a model completes to review, so that the model stays measured.
// Only a whole reading teaches a layout without a review, so a supplier's first documents are reviewed otherwise.
func (c *session) sampleForReview() {
	if c.document.Update != nil {
		return
	}
	if c.out.Route != doc.RouteLLMLocal && c.out.Route != doc.RouteLLMCloud || c.document.isTrial() || c.document.Detected != nil {
		return
	}
	if n := c.cfg.Reviews.ReviewedCount(c.document.Type, c.words); !c.wasRead && n < c.settings.TeachPerVendor {
		c.out.AddWarnings(doc.NewWarning(doc.WarnLLMCompleted, n, c.settings.TeachPerVendor))
		return
	}
	sum := sha256.Sum256([]byte("audit " + c.document.Record.ID))
	if float64(binary.BigEndian.Uint32(sum[:]))/(1<<32) < c.cfg.Audit {
		c.out.AddHolds(doc.ReviewHold{Code: doc.HoldModelSample})
	}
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
