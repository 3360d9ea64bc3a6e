package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

const legend = `come: papers that come to the part, up to -most; moved: those answered otherwise without it. Then how many values more or
fewer are right, wrong, and accepted though wrong (unseen), and how many papers need nobody.`

// table prints what each part is worth, least first.
func table(to io.Writer, worths []Worth, timed bool) error {
	out := bufio.NewWriter(to)
	slices.SortStableFunc(worths, func(a, b Worth) int { return cmp.Compare(a.weight(), b.weight()) })
	fmt.Fprintf(out, "%6s %6s %6s %6s %6s %6s %6s %6s  %s\n", "lines", "come", "moved", "right", "wrong", "unseen", "alone", "ms", "part")
	for _, w := range worths {
		fmt.Fprintln(out, w.row(timed))
	}
	fmt.Fprintln(out, "\n"+legend+"\nms: processor time that a paper takes more or less without it, with -time.")
	return out.Flush()
}

func (w Worth) row(timed bool) string {
	if w.Needed {
		return fmt.Sprintf("%6d %48s  %s", w.Lines, "reading falls or hangs without it", w)
	}
	ms := "-"
	if timed {
		ms = fmt.Sprintf("%+.1f", 1000*w.Time.Seconds())
	}
	return fmt.Sprintf("%6d %6d %6d %+6d %+6d %+6d %+6d %6s  %s", w.Lines, w.Come, w.Moved, w.Right, w.Wrong, w.Silent, w.Alone, ms, w)
}

func (w Worth) weight() int {
	if w.Needed {
		return 1 << 30
	}
	return w.Moved<<12 - min(w.Lines, 1<<12-1)
}

func (r Rule) String() string {
	if r.Kind == someWords {
		return r.Kind + " " + r.Text
	}
	return fmt.Sprintf("%s:%d %s %s", strings.TrimPrefix(r.File, "node/extract/"), r.Line, r.Kind, r.Text)
}
