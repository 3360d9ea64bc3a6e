package reader

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result"
)

// Outcome has the plain values of a file, the verdict on them and the payment instruction, as a node reports them.
type Outcome struct {
	Record doc.Record      // without an ID and a state
	Full   doc.Extraction  // the response of POST /extract
	Short  doc.ShortResult // the same with view=short
}

// withRules returns f as the rules of its type judge it. That type is o.Schema, or else one of all.
func (f FileResult) withRules(ctx context.Context, all []doc.Type, o FileOptions) FileResult {
	if f.Result == nil {
		return f
	}
	t, _ := types.Find(all, f.Type) // a container has no rules
	if o.Schema != nil {
		t = *o.Schema
	}
	f.Result = new(result.JudgeFile(ctx, t, *f.Result, o.Lists))
	return f
}

// Outcome returns the outcome of f, which was read as the type t. needsModel reports that the result is incomplete unless
// a language model has read the file. A file that has failed has no verdict, and neither has a file that only contains
// other documents, for which t is the zero value.
func (f FileResult) Outcome(t doc.Type, needsModel bool) (out Outcome) {
	switch {
	case f.Error != nil:
		out.Record.Result, out.Short.Reason = f.Result, f.Error
	case t.Name == "":
		out.Record.Result, out.Short.Type, out.Short.Warnings = f.Result, f.Type, f.Warnings
	default:
		file := result.OfFile(t, *f.Result, f.DetectedType, needsModel)
		out = Outcome{Record: file.Record(), Full: file.Full(), Short: file.Short()}
	}
	out.Short.Name = f.File
	return out
}

// withUnreadEmail marks the wording of results as unread if they were attached to an email with the given text. Any
// sentence of an email can change what to pay, and only the email of a stored invoice gets a reader.
func withUnreadEmail(coveringText string, results []FileResult) []FileResult {
	for _, f := range results {
		if coveringText != "" && f.Result != nil {
			markUnread(f.Result)
		}
	}
	return results
}

// markMergedUnread is withUnreadEmail for an email that was read as one invoice together with its attachments.
func markMergedUnread(r *doc.Result) {
	if r.HasWarning(doc.WarnPartsMerged) {
		markUnread(r)
	}
}

func markUnread(r *doc.Result) {
	if r.Wording != nil {
		r.Wording = &doc.Wording{Status: doc.WordingUnread, Cause: doc.WordingNotCompared, Lines: r.Wording.Lines, Method: r.Wording.Method}
	}
}
