//go:build bench

package fill_test

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// proportion counts the cases that meet a condition, and all cases.
type proportion struct{ met, all int }

func (p *proportion) add(isMet bool) {
	if p.all++; isMet {
		p.met++
	}
}

func (p proportion) percent() float64 { return 100 * float64(p.met) / float64(max(1, p.all)) }

func (p proportion) String() string {
	return fmt.Sprintf("%d of %d (%.1f %%)", p.met, p.all, p.percent())
}

// statusShares holds the shares of right values that are doubted and confirmed, of right answers that pass --strict, and
// of faulty answers that are stopped although the right answer passes.
type statusShares struct{ doubted, confirmed, passed, stopped proportion }

// scoredAnswer is what Recto delivered for one answer of a model.
type scoredAnswer struct {
	document, model string
	got             doc.Extraction
	wrong           []string // JSON pointers of the errors in got
	isFaulty        bool     // the model's answer has an error
}

// statusScore accumulates the results of a benchmark of the statuses.
type statusScore struct {
	shares statusShares
	wrong  map[string]proportion // wrong values, by status
	// rightStops and faultyStops hold, by document, whether --strict stops each answer.
	rightStops, faultyStops map[string][]bool
}

func newStatusScore() *statusScore {
	return &statusScore{wrong: map[string]proportion{}, rightStops: map[string][]bool{}, faultyStops: map[string][]bool{}}
}

// add counts an answer and its values. A right answer that Recto delivers with an error does not count as passed.
func (s *statusScore) add(t *testing.T, a scoredAnswer) {
	t.Helper()
	isStopped, doubts := jsonschema.FailsStrict(a.got), slices.Concat(a.got.Problems, a.got.Doubts)
	if a.isFaulty {
		s.faultyStops[a.document] = append(s.faultyStops[a.document], isStopped)
	} else {
		s.rightStops[a.document] = append(s.rightStops[a.document], isStopped)
		s.shares.passed.add(!isStopped && len(a.wrong) == 0)
	}
	var details []string
	for pointer, v := range a.got.Values {
		status, isWrong := string(v.Status), slices.Contains(a.wrong, pointer)
		if v.Unchecked {
			status = "unchecked"
		}
		count := s.wrong[status]
		count.add(isWrong)
		s.wrong[status] = count
		if isWrong {
			details = append(details, fmt.Sprintf("\nwrong and %s: %s", status, pointer))
			continue
		}
		hasDoubt := slices.ContainsFunc(doubts, func(p doc.ExtractionProblem) bool { return p.Pointer == pointer })
		s.shares.doubted.add(hasDoubt || slices.Contains([]string{"guessed", "disputed", "not_on_page"}, status))
		s.shares.confirmed.add(status == "confirmed")
	}
	if os.Getenv("RECTO_FAULTS") != "" {
		slices.Sort(details)
		for _, doubt := range doubts {
			details = append(details, fmt.Sprintf("\n%s %.220s", doubt.Pointer, doubt.Message))
		}
		t.Logf("%s %s faulty=%t stopped=%t errors=%d %s", a.document, a.model, a.isFaulty, isStopped, len(a.wrong), details)
	}
}

// report logs the results, and prints the figures of a set. A faulty answer counts only if its document has right
// answers and all of them pass, because a stop would otherwise not show that the error was detected.
func (s *statusScore) report(t *testing.T, set string) {
	t.Helper()
	for _, status := range []string{"confirmed", "printed", "derived", "unchecked", "guessed", "disputed", "not_on_page"} {
		t.Logf("%-12s %5d values, %3d wrong", status, s.wrong[status].all, s.wrong[status].met)
	}
	shares, excluded := s.shares, proportion{}
	for document, stops := range s.faultyStops {
		share := &shares.stopped
		if right := s.rightStops[document]; len(right) == 0 || slices.Contains(right, true) {
			share = &excluded
		}
		for _, isStopped := range stops {
			share.add(isStopped)
		}
	}
	t.Log("right values that are doubted:", shares.doubted)
	t.Log("right values that are confirmed:", shares.confirmed)
	t.Log("right answers that pass:", shares.passed)
	t.Log("faulty answers that are stopped, where the right answer passes:", shares.stopped)
	t.Log("other faulty answers that are stopped (not counted):", excluded)
	floors.Print(shares.doubted.met, "statuses/%s/right-values-doubted", set)
	floors.Print(shares.confirmed.met, "statuses/%s/right-values-confirmed", set)
	floors.Print(s.wrong["confirmed"].met, "statuses/%s/wrong-values-confirmed", set)
	floors.Print(shares.passed.met, "statuses/%s/right-answers-passed", set)
	floors.Print(shares.stopped.met, "statuses/%s/faulty-answers-stopped", set)
}
