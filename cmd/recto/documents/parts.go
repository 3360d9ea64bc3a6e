package documents

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/stack"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// findParts returns the documents that file has become or contains, without file itself.
func findParts(file doc.Record, get stack.Getter) ([]doc.Record, error) {
	documents, err := stack.Documents(file, get)
	return slices.DeleteFunc(documents, func(r doc.Record) bool { return r.ID == file.ID }), err
}

// printParts prints how many documents of which types a file contains, and a line for each.
func printParts(w io.Writer, parts []doc.Record) {
	if len(parts) == 0 {
		return
	}
	sum := stack.Summarise(parts, func(name string) string { return name })
	line := "contains " + cli.Plural(sum.Documents, "document")
	var types []string
	for _, t := range sum.Types {
		types = append(types, fmt.Sprint(t.Count, " ", t.Type))
	}
	if len(types) > 0 {
		line += " (" + strings.Join(types, ", ") + ")"
	}
	add := func(count int, text string) {
		if count > 0 {
			line += fmt.Sprintf(", %d %s", count, text)
		}
	}
	add(sum.Processing, "being processed")
	add(sum.Waiting, "waiting for review")
	add(sum.Failed, "failed")
	terminal.Fprintf(w, "  %s:\n", line)
	for _, r := range parts {
		note := ""
		if r.State == doc.StateReview && len(accessscope.ProposedTypes(r)) > 0 {
			note = "  (may contain several documents)"
		}
		terminal.Fprintf(w, "    %s  %-7s  %-14s  %s%s\n", r.ID, r.State, r.Kind(), r.Name, note)
	}
}
