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
	readings := fs.String("readings", "", "folder that caches recognised words, as for recto eval (default: none)")
	keep := fs.String("keep", "", "folder that caches extraction results, so that the next run only sends LLM requests (default: none)")
	answers := fs.String("answers", "", "output of recto eval --answers to use instead of the built-in models' results (default: none)")
	limit := fs.Int("limit", 0, "only the first N documents of each folder")
	wrong := fs.Float64("wrong", 0.03, "fraction of fields that the fake provider answers wrongly")
	hostile := fs.Int("hostile", 0, "instead, send N documents with prompt injections to a fake provider that obeys them")
	lan := fs.Bool("lan", false, "with -hostile: the fake provider is a local model, which receives unredacted lines")
	planted := fs.Int("identifiers", 0, "instead, insert N identifiers and report which of them leak")
	monthly := fs.Bool("month", false, "instead, simulate the first month of a new installation, week by week")
	also := map[string]string{}
	fs.Func("also", "ground truth for all documents that lack a label for it, such as currency=MYR; may be repeated", func(s string) error {
		name, v, ok := strings.Cut(s, "=")
		if !ok {
			return fmt.Errorf("%q is not of the form field=value", s)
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
	fmt.Printf("All responses come from a fake provider that is wrong in %.0f of 100 fields. The results measure the request pipeline, not any model.\n\n", 100*(*wrong))
	var all []labelledDoc
	sets := map[string][]labelledDoc{}
	for _, dir := range fs.Args() {
		documents, err := l.loadFolder(ctx, dir, *limit)
		if err != nil {
			return err
		}
		all, sets[dir] = append(all, documents...), documents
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
// reviewed. errorRate is the fraction of fields that the fake LLM answers wrongly.
func newReviewedSimulation(ctx context.Context, documents []labelledDoc, errorRate float64) *simulation {
	labels := llmtest.Labels{}
	for _, p := range documents {
		labels[p.ID] = p.Labels
	}
	cfg := llmtest.Config{Labels: labels, Wrong: errorRate, Seed: 1}
	first, s := newSimulation(cfg), newSimulation(cfg)
	defer first.server.Close()
	for _, p := range documents {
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
func measureSet(ctx context.Context, s *simulation, documents []labelledDoc) setStats {
	f := setStats{documents: len(documents), open: map[string]int{}}
	before := len(s.standin.Requests())
	for i, p := range documents {
		f.firstPassRequests[4*i/len(documents)] += boolToInt(s.askedInFirstPass[p.ID])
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
	for _, p := range documents {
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
		f.open["uncertain type"]++
		return
	}
	for _, s := range t.Fields {
		if x := r.Field(s.Name); x == nil && s.Required || x != nil && !x.Accepted && t.RequiresVerified(s.Name) {
			f.open[s.Name]++
		}
	}
}

func boolToInt(b bool) int {
	if b {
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
	fmt.Printf("  straight-through            %5d before, %d with the fake LLM (%d of them accepted as the usual value, without a request), %d if the first two of each supplier are reviewed\n", f.straightThrough, f.straightThroughWithLLM, f.usual, f.straightThroughTaught)
	fmt.Printf("  accepted values, wrong      %5d, %d before; %d, %d with the fake LLM\n", f.accepted, f.wrong, f.acceptedWithLLM, f.wrongWithLLM)
	fmt.Printf("  suggested to a reviewer     %5d, of which right %d\n", f.suggested, f.suggestedRight)
	of100 := func(n int) float64 { return 100 * float64(n) / float64(max(1, f.documents)) }
	var quarters []string
	for _, n := range f.firstPassRequests {
		quarters = append(quarters, fmt.Sprintf("%.0f", of100(4*n)))
	}
	fmt.Printf("  requests per 100 documents  %5.0f once all others are reviewed; until then, by quarter: %s\n", of100(f.requests), strings.Join(quarters, ", "))
	fmt.Printf("  tokens of all requests      %5d: %s of every page as text, %s of every page as an image\n", f.tokens, share(f.pageTokens), share(f.imageTokens))
}
