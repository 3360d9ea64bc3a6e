// Package terminal prints text from documents and users so that it cannot control a terminal or forge a line of output.
package terminal

import (
	"fmt"
	"io"
	"os"
	"strings"
	"unicode"

	"golang.org/x/sys/unix"
)

// NewWriter returns a writer that replaces control characters, except tabs and line breaks, with escapes such as
// \u001b. JSON that passes through it keeps its meaning. Each write must hold whole characters.
func NewWriter(w io.Writer) io.Writer { return &writer{w} }

type writer struct{ w io.Writer }

func (w *writer) Write(p []byte) (int, error) {
	if _, err := io.WriteString(w.w, escape(strings.ReplaceAll(string(p), "\r\n", "\n"))); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Raw returns the writer that NewWriter wrapped, or w itself.
func Raw(w io.Writer) io.Writer {
	if wrapped, ok := w.(*writer); ok {
		return wrapped.w
	}
	return w
}

// IsTerminal reports whether w writes to a terminal.
func IsTerminal(w io.Writer) bool {
	f, ok := Raw(w).(*os.File)
	if !ok {
		return false
	}
	conn, err := f.SyscallConn()
	if err != nil {
		return false
	}
	var ioctlErr error // other character devices, such as /dev/null, have no window size
	err = conn.Control(func(fd uintptr) { _, ioctlErr = unix.IoctlGetWinsize(int(fd), unix.TIOCGWINSZ) })
	return err == nil && ioctlErr == nil
}

// ForFile returns the writer to use for printing a file's content. w is a writer from NewWriter, which escapes
// control characters. If the output is a terminal, ForFile returns w. Otherwise it returns the underlying writer,
// so that the bytes reach a pipe or file unchanged.
func ForFile(w io.Writer) io.Writer {
	if IsTerminal(w) {
		return w
	}
	return Raw(w)
}

// Fprintf is like fmt.Fprintf, but replaces line breaks and tabs in the arguments with spaces and escapes other
// control characters. Only the format string can therefore start a new line or column.
func Fprintf(w io.Writer, format string, args ...any) (int, error) {
	for i, arg := range args {
		if text := fmt.Sprint(arg); oneLine(text) != text {
			args[i] = oneLine(text)
		}
	}
	return fmt.Fprintf(w, format, args...)
}

// oneLine returns s as one line: line breaks and tabs become spaces, and other control characters are escaped.
func oneLine(s string) string { return escape(breaks.Replace(s)) }

var breaks = strings.NewReplacer("\r\n", " ", "\n", " ", "\r", " ", "\t", " ")

// escape escapes C0 and C1 controls, bidirectional controls and Unicode line separators, and replaces invalid UTF-8.
func escape(s string) string {
	var b strings.Builder
	b.Grow(len(s))
	for _, r := range s {
		if (r < ' ' || r > '~') && r != '\n' && r != '\t' && unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp) {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}
