// Package lifecycle derives three independent facts from a document's record:
//
//   - its storage, whether its file still exists: [IsErased];
//   - its role, whether its values count: [RoleOf];
//   - its progress, what remains to be done: [ProgressOf].
//
// Ask for the fact that you mean. Retention, the proof of erasure and searches concern every stored file, whatever its
// role. Totals, batches and deliveries concern only current documents. Neither [doc.Record.Children] nor
// [doc.Record.Replaced] answers these questions, and a test in lab/internal/repocheck forbids such tests elsewhere.
package lifecycle

import "github.com/recto-edge/recto/node/doc"

// IsErased reports whether only the tombstone of r remains. Containers and replaced documents are stored until they
// are erased like any other file.
func IsErased(r doc.Record) bool { return r.State == doc.StateErased }

// RoleOf returns the role of r, or "" if r is erased. A container that was replaced has the role [doc.AsReplaced].
func RoleOf(r doc.Record) doc.DocumentRole {
	switch {
	case IsErased(r):
		return ""
	case IsReplaced(r):
		return doc.AsReplaced
	case IsContainer(r):
		return doc.AsContainer
	}
	return doc.AsDocument
}

// IsCurrent reports whether r is stored, and is neither a container nor replaced.
func IsCurrent(r doc.Record) bool { return RoleOf(r) == doc.AsDocument }

// IsReplaced reports whether an edit has given the pages of r to other documents.
func IsReplaced(r doc.Record) bool { return r.Replaced }

// IsContainer reports whether r has no values of its own, because it was unpacked, split or edited into other documents.
// A PDF with attachments is no container.
func IsContainer(r doc.Record) bool {
	return HasParts(r) && (r.Result == nil || r.Result.Pages == 0 || r.Result.Split != nil && len(r.Result.Split.Documents) > 0)
}

// HasParts reports whether r names other documents as its children. A PDF with attachments does, so this implies
// nothing about the role of r.
func HasParts(r doc.Record) bool { return len(r.Children) > 0 }

// Progress is what remains to be done about a document.
type Progress string

// The stages of progress.
const (
	Processing Progress = "processing" // it is queued, is being read or waits for a language model
	Review     Progress = "review"     // it waits for a reviewer or a password
	Done       Progress = "done"       // nothing remains to be done
	Failed     Progress = "failed"     // it could not be processed
	Rejected   Progress = "rejected"   // a reviewer or the duplicate check has rejected it
)

// ProgressOf returns the progress of r. An erased document is done, and so is a replaced one that nobody had rejected.
func ProgressOf(r doc.Record) Progress {
	switch code := r.Reason.AsRejection().Code; {
	case !r.State.Settled(), r.State == doc.StateHeld && r.Reason.Answering():
		return Processing
	case r.State == doc.StateReview, r.State == doc.StateHeld:
		return Review
	case r.State != doc.StateFailed, code == doc.RejectedResplit, code == doc.RejectedJoined:
		return Done
	case r.Reason != nil && r.Reason.Detail == doc.DetailRejected:
		return Rejected
	}
	return Failed
}

// CountsInTotals reports whether the amounts of r belong in a total: r is current, and has neither failed nor been
// rejected, for example as a duplicate.
func CountsInTotals(r doc.Record) bool {
	progress := ProgressOf(r)
	return IsCurrent(r) && progress != Failed && progress != Rejected
}
