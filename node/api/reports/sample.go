package reports

import (
	"context"
	"math"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

// Sample holds the results of random spot checks of accepted documents. Only these measure the accuracy of
// accepted values.
type Sample struct {
	Documents int `json:"documents"` // documents checked
	Faulty    int `json:"faulty"`    // of those, with a wrong or missing value
	Values    int `json:"values"`    // accepted values checked
	Wrong     int `json:"wrong"`     // of those, wrong
}

// add adds the counts of o to s.
func (s *Sample) add(o Sample) {
	s.Documents += o.Documents
	s.Faulty += o.Faulty
	s.Values += o.Values
	s.Wrong += o.Wrong
}

// ErrorRateInterval returns the 95 % confidence interval for the fraction of wrong values.
func (s Sample) ErrorRateInterval() (from, to float64) {
	if s.Values == 0 {
		return 0, 1
	}
	const z = 1.96 // Wilson score interval: valid for small samples and zero errors
	n, p := float64(s.Values), float64(s.Wrong)/float64(s.Values)
	centre, margin := p+z*z/(2*n), z*math.Sqrt(p*(1-p)/n+z*z/(4*n*n))
	return max(0, (centre-margin)/(1+z*z/n)), min(1, (centre+margin)/(1+z*z/n))
}

// spotCheckResult returns the result of a document's spot check. In a spot check, a reviewer verifies a randomly
// chosen document that was accepted automatically. The result is the zero Sample if the document had no spot
// check. It is also zero if the document needed review anyway, since that says nothing about accepted values.
func spotCheckResult(ctx context.Context, documents Documents, summary doc.Summary) (Sample, error) {
	if !summary.Reviewed || !summary.ID.Sampled() {
		return Sample{}, nil
	}
	revisions, err := documents.Revisions(ctx, summary.ID)
	if doc.CodeOf(err) == doc.NotFound || ctx.Err() != nil { // erased, or out of time
		return Sample{}, nil
	}
	if err != nil {
		return Sample{}, err
	}
	for i, r := range revisions {
		if r.Review == nil {
			continue
		}
		if i == 0 || revisions[i-1].State != doc.StateDone || revisions[i-1].Result == nil || revisions[i-1].IsReviewDeferred() ||
			decision.IsWaived(revisions[i-1]) {
			return Sample{}, nil
		}
		return compareWithReview(*revisions[i-1].Result, *r.Review), nil
	}
	return Sample{}, nil
}

// compareWithReview counts how many of a document's accepted values differ from the reviewer's values.
func compareWithReview(accepted doc.Result, review doc.Review) Sample {
	out := Sample{}
	for name, label := range review.Labels {
		values := accepted.Values(name)
		right := doc.JoinValues(values) == label || len(values) > 0 && !strings.Contains(label, "\n") && values[0] == label
		if len(values) > 0 {
			out.Values++
			if !right {
				out.Wrong++
			}
		}
		if !right {
			out.Faulty = 1
		}
	}
	if len(review.Labels) > 0 {
		out.Documents = 1
	}
	return out
}
