package main

import (
	"bufio"
	"cmp"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
)

// needless finds parts that can go together: with all of them left out, every paper is answered as before. Of two that do the
// same, the one that more papers come to stays.
func (l *library) needless(rules []Rule) error {
	debug.SetMaxStack(4 << 30)
	come, needed := map[int]int{}, map[int]bool{} // by the first number
	// Short papers are answered soonest, and need most of what long ones do.
	slices.SortStableFunc(l.papers, func(a, b *paper) int { return cmp.Compare(a.steps, b.steps) })
	for i, p := range l.papers {
		var parts []Rule
		for _, r := range rules {
			if p.comesTo(r) {
				come[r.First]++
				if !needed[r.First] {
					parts = append(parts, r)
				}
			}
		}
		slices.SortStableFunc(parts, func(a, b Rule) int { return cmp.Compare(come[a.First], come[b.First]) })
		for _, r := range missed(parts, func(out []Rule) bool { return l.without(p, out).Said == p.first.Said }) {
			needed[r.First] = true
		}
		fmt.Fprintf(os.Stderr, "%d of %d papers, %d parts are needed\n", i+1, len(l.papers), len(needed))
	}
	out := bufio.NewWriter(os.Stdout)
	fmt.Fprintf(out, "%6s %6s  %s\n", "lines", "come", "parts without which all papers are answered alike")
	n, lines := 0, 0
	for _, r := range rules {
		if !needed[r.First] && come[r.First] > 0 {
			fmt.Fprintf(out, "%6d %6d  %s\n", r.Lines, come[r.First], r)
			n, lines = n+1, lines+r.Lines
		}
	}
	fmt.Fprintf(out, "\n%d of %d parts, %d lines. Papers come to %d; others may stand for papers that no set has.\n", n, len(rules), lines, len(come))
	return out.Flush()
}

// missed leaves out as many parts as it can, the first ones first, while all stays the same, and gives the others. Those are
// mostly near the front, so it looks there in steps that grow.
func missed[T any](parts []T, same func(out []T) bool) (needed []T) {
	parts = slices.Clone(parts)
	for from := 0; from < len(parts) && !same(parts); { // without those before from all is as it was
		to := len(parts) // and without those before to no more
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
