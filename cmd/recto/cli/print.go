package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/sys/terminal"
)

// PrintJSON writes v as one line of JSON.
func PrintJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// Clip returns s on one line, shortened to at most n characters.
func Clip(s string, n int) string {
	r := []rune(strings.Join(strings.Fields(s), " "))
	if len(r) <= n {
		return string(r)
	}
	return string(r[:n-1]) + "…"
}

// Bar is a progress bar for the command line. It draws nothing unless its writer is a terminal.
type Bar struct {
	w    io.Writer
	Live bool // the writer is a terminal
	// on is true while the bar is visible.
	on bool
}

// NewProgressBar returns a progress bar that draws on w.
func NewProgressBar(w io.Writer) *Bar {
	return &Bar{w: terminal.Raw(w), Live: terminal.IsTerminal(w)}
}

// Show redraws the progress bar with n of total steps complete, followed by label.
func (b *Bar) Show(label string, n, total int) {
	if !b.Live {
		return
	}
	b.on = true
	const width = 24
	fill := 0
	if total > 0 {
		fill = min(width, n*width/total)
	}
	terminal.Fprintf(b.w, "\r\x1b[K%s%s %d/%d %s", strings.Repeat("█", fill), strings.Repeat("░", width-fill), n, total, Clip(label, 50))
}

// Done clears the line.
func (b *Bar) Done() {
	if b.on {
		fmt.Fprint(b.w, "\r\x1b[K")
		b.on = false
	}
}

// Plural returns n and the noun, with an s unless n is 1.
func Plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
