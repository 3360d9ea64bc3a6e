package connect

import (
	"errors"

	"github.com/recto-edge/recto/node/doc"
)

// FolderStatus returns the status of a watched folder, in the form used for connections. path is the folder, and
// node is the node that watches it. starting is true while the watcher is starting up. problem, if not empty,
// explains why not all files are imported, and makes the status an error.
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

// CauseCode returns the code of the doc.Cause in err, or else the detail of its doc.Error, or "".
func CauseCode(err error) string {
	if cause, ok := errors.AsType[*doc.Cause](err); ok {
		return cause.Code
	}
	return doc.DetailOf(err)
}

// CauseFromText wraps an English message in a doc.Cause, which the UI translates by its text. It returns nil for
// an empty message.
func CauseFromText(text string) *doc.Cause {
	if text == "" {
		return nil
	}
	return &doc.Cause{Code: "said", Why: text}
}
