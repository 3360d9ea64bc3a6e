package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// measure runs the subcommand "measure", which reports the effect of LLM requests on labelled folders.
func measure(ctx context.Context, args []string) (err error) {
	fs := flag.NewFlagSet("standin measure", flag.ContinueOnError)
	readings := fs.String("readings", "", "folder that keeps the words read, as of recto eval (default: none)")
	keep := fs.String("keep", "", "folder that keeps what was read, so that the next run only asks (default: none)")
	answers := fs.String("answers", "", "file of recto eval --answers to take in the place of what the shipped models read (default: none)")
	limit := fs.Int("limit", 0, "only the first N documents of each folder")
	wrong := fs.Float64("wrong", 0.03, "share of fields that the stand-in answers wrongly")
	hostile := fs.Int("hostile", 0, "instead ask about N documents that tell an obeying stand-in what to answer")
	lan := fs.Bool("lan", false, "with -hostile: the stand-in is a model of the site, which sees whole lines")
	planted := fs.Int("identifiers", 0, "instead plant N identifiers and see which leave")
	monthly := fs.Bool("month", false, "instead replay a month on a new site, week by week")
	also := map[string]string{}
	fs.Func("also", "what is true of all documents though no label says so, as currency=MYR; may be repeated", func(s string) error {
		name, v, ok := strings.Cut(s, "=")
		if !ok {
			return fmt.Errorf("%q is no field with its value", s)
		}
		also[name] = v
		return nil
	})
	if err := fs.Parse(args); err != nil {
		return err
	}
	l, err := openCorpus(*readings, *keep, also)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.close()) }()
	if err := l.loadOverrides(*answers); err != nil {
		return err
	}
	fmt.Printf("All answers are those of a stand-in that is wrong in %.0f of 100 fields. They say how the asking works, and nothing about a model.\n\n", 100*(*wrong))
	var all []labelledDoc
	sets := map[string][]labelledDoc{}
	for _, dir := range fs.Args() {
		papers, err := l.loadFolder(ctx, dir, *limit)
		if err != nil {
			return err
		}
		all, sets[dir] = append(all, papers...), papers
	}
	if *hostile > 0 {
		measureInjection(ctx, l, all, *hostile, *lan)
	}
	if *planted > 0 {
		measureLeaks(ctx, all, *planted, "usual", commonIdentifier)
		measureLeaks(ctx, all, *planted/5, "unforeseen", unforeseenIdentifier)
		measureLeaks(ctx, all, *planted/5, "new", heldOutIdentifier)
	}
	if *monthly {
		printMonth(ctx, l, all, *wrong)
	}
	if *hostile > 0 || *planted > 0 || *monthly {
		return nil
	}
	s := newReviewedSimulation(ctx, all, *wrong)
	defer s.server.Close()
	for _, dir := range fs.Args() {
		measureSet(ctx, s, sets[dir]).print(filepath.Base(dir))
	}
	return nil
}

// setStats holds the effect of LLM requests on one data set.
type setStats struct {
	documents, requests                     int
	firstPassRequests                       [4]int // by quarter of the documents
	straightThrough, straightThroughWithLLM int
	usual                                   int // of straightThroughWithLLM: accepted as the usual value, without a request
	straightThroughTaught                   int // if each vendor's first two documents are reviewed
	accepted, acceptedWithLLM               int // values that have a ground truth
	wrong, wrongWithLLM                     int
	tokens, pageTokens, imageTokens         int
	suggested, suggestedRight               int            // fields filled in by the LLM but not accepted
	open                                    map[string]int // required fields that still need review
}

// newReviewedSimulation returns a simulation in which all documents, and the LLM's responses to them, have been
// reviewed. wrong is the fake LLM's error rate.
func newReviewedSimulation(ctx context.Context, papers []labelledDoc, wrong float64) *simulation {
	labels := llmtest.Labels{}
	for _, p := range papers {
		labels[p.ID] = p.Labels
	}
	cfg := llmtest.Config{Labels: labels, Wrong: wrong, Seed: 1}
	first, s := newSimulation(cfg), newSimulation(cfg)
	defer first.server.Close()
	for _, p := range papers {
		before := len(first.standin.Requests())
		first.recordReview(p, first.complete(ctx, p))
		if len(first.standin.Requests()) > before {
			s.askedInFirstPass[p.ID] = true
		}
	}
	s.samples, s.said = first.samples, first.said
	return s
}

// measureSet runs the documents of one data set through s and returns the statistics. It prints each wrong value
// that becomes accepted.
func measureSet(ctx context.Context, s *simulation, papers []labelledDoc) setStats {
	f := setStats{documents: len(papers), open: map[string]int{}}
	before := len(s.standin.Requests())
	for i, p := range papers {
		f.firstPassRequests[4*i/len(papers)] += boolToInt(s.askedInFirstPass[p.ID])
		after := s.complete(ctx, p)
		f.tokens += after.Usage.TokensIn + after.Usage.TokensOut
		f.straightThrough += boolToInt(p.Result.Route != doc.RouteReview)
		f.straightThroughWithLLM += boolToInt(after.Route != doc.RouteReview)
		f.usual += boolToInt(p.Result.Route == doc.RouteReview && after.Route == doc.RouteLocal)
		f.countReviewCauses(after)
		a, w := countAccepted(p, p.Result)
		f.accepted, f.wrong = f.accepted+a, f.wrong+w
		for _, x := range after.Fields {
			was := p.Result.Field(x.Name)
			if label, ok := p.Labels[x.Name]; ok && x.Accepted && x.Type != doc.Table && !(was != nil && was.Accepted) && !matchesLabel(after.Type, x.Name, x.Value, label) {
				fmt.Printf("  accepted and wrong: %s, %s %q, the label says %q\n", p.ID, x.Name, x.Value, label)
			}
		}
		a, w = countAccepted(p, after)
		f.acceptedWithLLM, f.wrongWithLLM = f.acceptedWithLLM+a, f.wrongWithLLM+w
		for _, x := range after.Fields {
			if label, ok := p.Labels[x.Name]; ok && x.Source == doc.FromLLMCloud && !x.Accepted {
				f.suggested++
				f.suggestedRight += boolToInt(matchesLabel(after.Type, x.Name, x.Value, label))
			}
		}
		for _, page := range p.Reading.Pages {
			for _, w := range page.Words {
				f.pageTokens += llmtest.Tokens(w.Text)
			}
			f.imageTokens += llmtest.ImageTokens(page.Width, page.Height)
		}
	}
	f.requests = len(s.standin.Requests()) - before
	s.teach = 2
	for _, p := range papers {
		if after := s.complete(ctx, p); after.Route == doc.RouteReview {
			s.seen[p.Vendor]++
		} else {
			f.straightThroughTaught++
		}
	}
	s.teach = 0
	return f
}

// countReviewCauses counts the fields, or the uncertain type, that keep r in review.
func (f setStats) countReviewCauses(r doc.Result) {
	t, ok := builtinType(r.Type)
	if r.Route != doc.RouteReview {
		return
	}
	if !ok || r.TypeConfidence < minTypeConfidence || r.Split != nil {
		f.open["a doubtful type"]++
		return
	}
	for _, s := range t.Fields {
		if x := r.Field(s.Name); x == nil && s.Required || x != nil && !x.Accepted && t.Needs(s.Name) {
			f.open[s.Name]++
		}
	}
}

func boolToInt(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

// countAccepted returns the number of accepted values in r that have a ground truth in p, and how many of them are
// wrong.
func countAccepted(p labelledDoc, r doc.Result) (accepted, wrong int) {
	for _, x := range r.Fields {
		if label, ok := p.Labels[x.Name]; ok && x.Accepted && x.Type != doc.Table {
			accepted++
			wrong += boolToInt(!matchesLabel(r.Type, x.Name, x.Value, label))
		}
	}
	return accepted, wrong
}

func (f setStats) print(set string) {
	if len(f.open) > 0 {
		defer fmt.Printf("  still open                  %v\n\n", f.open)
	}
	share := func(n int) string { return fmt.Sprintf("1/%.1f", float64(n)/float64(max(1, f.tokens))) }
	fmt.Printf("%s: %d documents\n", set, f.documents)
	fmt.Printf("  need nobody                 %5d before, %d with the stand-in (%d of them since what is usual there needs no question), %d where a person sees the first two of each vendor\n", f.straightThrough, f.straightThroughWithLLM, f.usual, f.straightThroughTaught)
	fmt.Printf("  accepted values, wrong      %5d, %d before; %d, %d with the stand-in\n", f.accepted, f.wrong, f.acceptedWithLLM, f.wrongWithLLM)
	fmt.Printf("  filled in for a person      %5d, of them right %d\n", f.suggested, f.suggestedRight)
	of100 := func(n int) float64 { return 100 * float64(n) / float64(max(1, f.documents)) }
	var quarters []string
	for _, n := range f.firstPassRequests {
		quarters = append(quarters, fmt.Sprintf("%.0f", of100(4*n)))
	}
	fmt.Printf("  questions in 100 documents  %5.0f once all others are reviewed; on the way there, by quarter: %s\n", of100(f.requests), strings.Join(quarters, ", "))
	fmt.Printf("  tokens of all questions     %5d: %s of every page as text, %s of every page as a picture\n", f.tokens, share(f.pageTokens), share(f.imageTokens))
}
