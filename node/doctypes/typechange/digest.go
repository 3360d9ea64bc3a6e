package typechange

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// DigestName identifies the results of Digest in the document index. It must change whenever they do.
const DigestName = "update1"

// Status holds what decides whether an update of its type covers a document.
type Status struct {
	TypeRevision string // of the definition that has read the document
	flags        byte
}

// The flags of a Status. Digests store them.
const (
	flagUpdatable byte = 1 << iota
	flagApproved
	flagUnsettled
	flagAwaitsModel
)

// StatusOf returns the status of r.
func StatusOf(r doc.Record) (s Status) {
	set := func(flag byte, isSet bool) {
		if isSet {
			s.flags |= flag
		}
	}
	set(flagUnsettled, !r.State.Settled())
	if r.Result == nil {
		return s
	}
	s.TypeRevision = r.Result.TypeRevision
	isReopened := WasFinished(r) && slices.Contains(r.ReviewReasons, doc.ReviewReason{Code: doc.ReasonApprovalRequired})
	set(flagUpdatable, (r.State == doc.StateDone || r.State == doc.StateReview) && !isReopened && !lifecycle.IsContainer(r))
	set(flagApproved, r.IsApproved())
	set(flagAwaitsModel, r.AwaitsModel())
	return s
}

// Digest returns the encoded status of r. It implements index.Digester.
func Digest(r doc.Record, _ []byte) []byte {
	s := StatusOf(r)
	return append([]byte{s.flags}, s.TypeRevision...)
}

// ParseDigest returns the status in a result of Digest.
func ParseDigest(digest []byte) Status { return Status{string(digest[1:]), digest[0]} }

// IsOutdated reports whether the document is finished or waits for review, and was read by a definition other than
// revision. A reopened document is left out until its approval, because processing would finish it.
func (s Status) IsOutdated(revision string) bool {
	return s.flags&flagUpdatable != 0 && s.TypeRevision != revision
}

// IsInProgress reports whether the reading of the document by the definition revision has not finished.
func (s Status) IsInProgress(revision string) bool {
	return s.flags&flagUnsettled != 0 || s.flags&flagAwaitsModel != 0 && s.TypeRevision == revision
}

// IsApproved reports whether a reviewer has approved the document.
func (s Status) IsApproved() bool { return s.flags&flagApproved != 0 }
