package main

import (
	"bufio"
	"cmp"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
)

// printRedundantRules prints the rules that can all be disabled together without changing any document's result.
// Of two equivalent rules, the one that more documents reach is kept.
func (l *corpus) printRedundantRules(rules []Rule) error {
	debug.SetMaxStack(4 << 30)
	reachedBy, needed := map[int]int{}, map[int]bool{} // keyed by Rule.First
	// Short documents are the quickest to extract, and need most of the rules that long ones do.
	slices.SortStableFunc(l.documents, func(a, b *labelledDoc) int { return cmp.Compare(a.steps, b.steps) })
	for i, p := range l.documents {
		var candidates []Rule
		for _, r := range rules {
			if p.reaches(r) {
				reachedBy[r.First]++
				if !needed[r.First] {
					candidates = append(candidates, r)
				}
			}
		}
		slices.SortStableFunc(candidates, func(a, b Rule) int { return cmp.Compare(reachedBy[a.First], reachedBy[b.First]) })
		for _, r := range findRequired(candidates, func(out []Rule) bool { return l.extractWithout(p, out).Said == p.baseline.Said }) {
			needed[r.First] = true
		}
		fmt.Fprintf(os.Stderr, "%d of %d documents, %d rules are needed\n", i+1, len(l.documents), len(needed))
	}
	out := bufio.NewWriter(os.Stdout)
	fmt.Fprintf(out, "%6s %6s  %s\n", "lines", "come", "rules that can be removed without changing any result")
	n, lines := 0, 0
	for _, r := range rules {
		if !needed[r.First] && reachedBy[r.First] > 0 {
			fmt.Fprintf(out, "%6d %6d  %s\n", r.Lines, reachedBy[r.First], r)
			n, lines = n+1, lines+r.Lines
		}
	}
	fmt.Fprintf(out, "\n%d of %d rules, %d lines. The documents reach %d rules; the others may serve documents that no set contains.\n", n, len(rules), lines, len(reachedBy))
	return out.Flush()
}

// findRequired removes as many of parts as it can, earliest first, while same reports an unchanged result for the
// removed set, and returns the parts that must stay. Those are mostly near the front, so it uses an exponential
// search.
func findRequired[T any](parts []T, same func(out []T) bool) (needed []T) {
	parts = slices.Clone(parts)
	for from := 0; from < len(parts) && !same(parts); { // removing parts[:from] changes nothing
		to := len(parts) // removing parts[:to] changes the result
		for step := 1; to-from > 1; step *= 2 {
			step = min(step, (to-from)/2)
			if same(parts[:from+step]) {
				from += step
			} else {
				to = from + step
			}
		}
		needed = append(needed, parts[from])
		parts = slices.Delete(parts, from, to)
	}
	return needed
}
