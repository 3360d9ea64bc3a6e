package connect

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Postgres returns a StatusFunc that reports the PostgreSQL copy as a connection.
func Postgres(status func(context.Context) doc.Postgres) StatusFunc {
	return func(ctx context.Context) []doc.Connection { return PostgresStatus(status(ctx)) }
}

// BucketSource returns a StatusFunc that reports each import bucket as a connection.
func BucketSource(list func(context.Context) []doc.Bucket) StatusFunc {
	return func(ctx context.Context) (out []doc.Connection) {
		for _, b := range list(ctx) {
			out = append(out, BucketStatus(b))
		}
		return out
	}
}

// PostgresStatus converts the detailed status of the PostgreSQL copy to a list with one connection, or nil if
// copying is off.
func PostgresStatus(p doc.Postgres) []doc.Connection {
	if !p.On {
		return nil
	}
	c := doc.Connection{Kind: doc.KindPostgres, Name: "postgres", At: p.Place, State: doc.ConnectionOK}
	switch {
	case p.State != doc.CopyWorks || p.Detail != "":
		c.State, c.Cause = doc.ConnectionTrouble, causeFromText(p.Detail)
	case p.Refused > 0:
		c.State = doc.ConnectionTrouble
		c.Cause = doc.NewCause("documents_refused", "documents that Postgres rejects: %[1]s", "recto doctor lists them with the reasons", strconv.Itoa(p.Refused))
	case p.Behind < 0:
		c.State = doc.ConnectionStarting
	}
	if p.Behind != 0 {
		c.Waits = &doc.Backlog{Count: p.Behind, Of: "changes", Oldest: p.Oldest}
	}
	return []doc.Connection{c}
}

// BucketStatus converts the detailed status of an import bucket to a connection status.
func BucketStatus(b doc.Bucket) doc.Connection {
	c := doc.Connection{Kind: doc.KindBucket, Name: b.Name, At: b.Setting.URL, State: doc.ConnectionOK}
	switch {
	case b.Setting.Paused:
		c.State = doc.ConnectionPaused
	case b.Away != "":
		c.State, c.Cause = doc.ConnectionTrouble, causeFromText(b.Away)
	case b.ListedAt == nil:
		c.State = doc.ConnectionStarting
	case len(b.Notes) > 0:
		c.Cause = causeFromText(b.Notes[0])
		for _, n := range b.Notes {
			if strings.HasPrefix(n, doc.ResultsWait) { // undelivered results are an error; other notes are only warnings
				c.State, c.Cause = doc.ConnectionTrouble, causeFromText(n)
			}
		}
	case b.Refused+b.Stuck > 0: // only a warning: the other files are still imported
		c.Cause = doc.NewCause("files_skipped", "files that cannot be read: %[1]s", "recto bucket ls %[2]s lists them with the reasons", strconv.Itoa(b.Refused+b.Stuck), b.Name)
	}
	if b.Waiting > 0 {
		c.Waits = &doc.Backlog{Count: int64(b.Waiting), Of: "files"}
	}
	return c
}

// FolderStatus returns the connection status of a watched folder on one node. problem, if not empty, explains why
// not all files are imported.
func FolderStatus(path, node string, starting bool, problem string) doc.Connection {
	c := doc.Connection{Kind: doc.KindFolder, Name: path, Member: node, At: path, State: doc.ConnectionOK}
	switch {
	case problem != "":
		c.State, c.Cause = doc.ConnectionTrouble, causeFromText(problem)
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

// causeFromText wraps an English message in a doc.Cause, which the UI translates by its text. It returns nil for
// an empty message.
func causeFromText(text string) *doc.Cause {
	if text == "" {
		return nil
	}
	return &doc.Cause{Code: "said", Why: text}
}
