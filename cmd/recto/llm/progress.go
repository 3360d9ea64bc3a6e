package llm

import (
	"io"

	"github.com/recto-edge/recto/node/llm/local"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// newProgressPrinter returns a function that prints a line when a step begins and, for large files, after every
// further 250 MB. Whole lines suit a container's log as well as a terminal.
func newProgressPrinter(w io.Writer) local.Progress {
	const bytesPerLine = 250_000_000
	var lastStep string
	var lastDone int64
	return func(step string, done, total int64) {
		if step == lastStep && done/bytesPerLine == lastDone/bytesPerLine {
			return
		}
		lastStep, lastDone = step, done
		if total < bytesPerLine {
			terminal.Fprintf(w, "%s\n", step)
			return
		}
		terminal.Fprintf(w, "%s: %d %% of %s\n", step, 100*done/total, local.FormatSize(total))
	}
}
