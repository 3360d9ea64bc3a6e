package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
)

const legend = `come: papers that come to the part, up to -most; moved: those answered otherwise without it. Then how many values more or
fewer are right, wrong, and accepted though wrong (unseen), and how many papers need nobody.`

// printImpactTable prints the impact of each rule, smallest first.
func printImpactTable(to io.Writer, impacts []Impact, timed bool) error {
	out := bufio.NewWriter(to)
	slices.SortStableFunc(impacts, func(a, b Impact) int { return cmp.Compare(a.sortKey(), b.sortKey()) })
	fmt.Fprintf(out, "%6s %6s %6s %6s %6s %6s %6s %6s  %s\n", "lines", "come", "moved", "right", "wrong", "unseen", "alone", "ms", "part")
	for _, w := range impacts {
		fmt.Fprintln(out, w.tableRow(timed))
	}
	fmt.Fprintln(out, "\n"+legend+"\nms: change in CPU time per document without the rule, with -time.")
	return out.Flush()
}

// tableRow formats w as a row of the impact table. timed adds the CPU time.
func (w Impact) tableRow(timed bool) string {
	if w.Needed {
		return fmt.Sprintf("%6d %48s  %s", w.Lines, "extraction crashes or hangs without it", w)
	}
	ms := "-"
	if timed {
		ms = fmt.Sprintf("%+.1f", 1000*w.Time.Seconds())
	}
	return fmt.Sprintf("%6d %6d %6d %+6d %+6d %+6d %+6d %6s  %s", w.Lines, w.Come, w.Moved, w.Right, w.Wrong, w.Silent, w.Alone, ms, w)
}

// sortKey orders rules by the number of results that they change, longer rules first among equals, and
// indispensable rules last.
func (w Impact) sortKey() int {
	if w.Needed {
		return 1 << 30
	}
	return w.Moved<<12 - min(w.Lines, 1<<12-1)
}

func (r Rule) String() string {
	if r.Kind == kindWords {
		return r.Kind + " " + r.Text
	}
	return fmt.Sprintf("%s:%d %s %s", r.shortFile(), r.Line, r.Kind, r.Text)
}
