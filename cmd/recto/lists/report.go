package lists

import (
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// PrintWarnings reports what reading the named list has guessed or left out, and the cells that rules cannot read.
func PrintWarnings(w io.Writer, name string, out reflist.Import) {
	warn := func(format string, args ...any) {
		terminal.Fprintf(w, "Warning: list %s: %s\n", name, fmt.Sprintf(format, args...))
	}
	if e := out.Encoding; e != nil && e.Guessed {
		warn("the character encoding was guessed as %s, which gives %q. Confirm or change it with --encoding.", e.Name, strings.Join(e.Examples, "; "))
	}
	if out.HeadingLine > 0 {
		warn("the headings are in line %d, and the rows above them were left out.", out.HeadingLine)
	}
	if out.Skipped > 0 {
		warn("%d rows are hidden, are struck out or state totals, and were left out; the first in line %d.", out.Skipped, out.SkippedLines[0])
	}
	if len(out.OtherSheets) > 0 {
		warn("only the first sheet, %q, was read.", out.Sheet)
	}
	for _, u := range out.Unreadable {
		lines := strings.ReplaceAll(strings.Trim(fmt.Sprint(u.Lines), "[]"), " ", ", ")
		if u.Count > len(u.Lines) {
			lines += fmt.Sprintf(" and %d more", u.Count-len(u.Lines))
		}
		advice := "Correct the cells."
		if u.Notation == reflist.Ambiguous {
			advice = "Their notation is ambiguous: choose it with --column-format."
		}
		warn("rules cannot read the column %s as a %s in these lines: %s. %s", u.Column, u.Type, lines, advice)
	}
	if out.NeedsForce {
		warn("the file lacks %d of the list's %d entries. An import needs --force.", out.Removes, out.Replaces)
	}
}

// describeType returns the type of a column, with its notation if that matters.
func describeType(t reflist.ColumnType) string {
	if t.Notation == "" {
		return t.Type
	}
	return t.Type + ", " + string(t.Notation)
}

// describeColumns returns the names of a list's columns, with the types of those that are not text.
func describeColumns(l reflist.Info) string {
	names := append([]string{}, l.Columns...)
	for k, t := range l.Types {
		if t.Type != string(reflist.AsText) {
			names[k] += " (" + describeType(t) + ")"
		}
	}
	return strings.Join(names, ", ")
}
