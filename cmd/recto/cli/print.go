package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// PrintJSON writes v as one line of JSON.
func PrintJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// Result is the JSON result of a command that has no type of its own, such as {"name": "erp", "removed": true}.
type Result = connect.Result

// JSON reports whether the command line has the flag --json.
func (s Session) JSON() bool {
	if s.run == nil || s.run.flags == nil {
		return false
	}
	f := s.run.flags.Lookup(jsonFlag)
	return f != nil && f.Value.String() == "true"
}

// Report prints the outcome of a command: result with --json, and otherwise the text, which is formatted as by
// terminal.Fprintf and may be empty. If standard output carries a file, the text goes to standard error.
func (s Session) Report(result any, format string, args ...any) error {
	if s.JSON() {
		return PrintJSON(s.Out, result)
	}
	_, err := terminal.Fprintf(s.ForText().Out, format, args...)
	return err
}

// ForText returns a session for printing text. Its Out is standard error if standard output is reserved for JSON
// or for a file.
func (s Session) ForText() Session {
	if s.JSON() || s.run != nil && s.run.stdoutUsed {
		s.Out = s.Err
	}
	return s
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

// Plural returns n and the noun, in its regular plural form unless n is 1.
func Plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	if stem, ok := strings.CutSuffix(noun, "y"); ok && strings.TrimRight(stem, "aeiou") == stem {
		noun = stem + "ie"
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
