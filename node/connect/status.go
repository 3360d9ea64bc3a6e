package connect

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// FolderStatus returns the connection status of a watched folder on one node. problem, if not empty, explains why
// not all files are imported.
func FolderStatus(path, node string, starting bool, problem string) doc.Connection {
	c := doc.Connection{Kind: doc.KindFolder, Name: path, Member: node, At: path, State: doc.ConnectionOK}
	switch {
	case problem != "":
		c.State, c.Cause = doc.ConnectionTrouble, CauseFromText(problem)
	case starting:
		c.State = doc.ConnectionStarting
	}
	return c
}

// Sources returns the sorted names of the connections that deliver documents, in the form that records use for the
// sender: bucket:scans.
func Sources(all []doc.Connection) (out []string) {
	for _, c := range all {
		if slices.Contains([]string{doc.KindFolder, doc.KindBucket, "mailbox"}, c.Kind) {
			out = append(out, c.Kind+":"+c.Name)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// CauseFromText wraps an English message in a doc.Cause, which the UI translates by its text. It returns nil for
// an empty message.
func CauseFromText(text string) *doc.Cause {
	if text == "" {
		return nil
	}
	return &doc.Cause{Code: "said", Why: text}
}
