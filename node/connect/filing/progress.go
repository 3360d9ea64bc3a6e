package filing

import (
	"cmp"
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// maxListed limits progress.Failed and progress.Held. A later scan finds the other documents. Tests lower it.
var maxListed = 1000

// progress is the state of a filing, besides its position in the document log.
type progress struct {
	Address string `json:"address,omitempty"` // the destination that has received the marker
	// Adoption is a random ID of that event. It ties a decision to the ledger for which it was made.
	Adoption string `json:"adoption,omitempty"`
	// Scanning is set while all stored documents are compared with the ledger. Those up to After have been.
	Scanning bool   `json:"scanning,omitempty"`
	After    doc.ID `json:"after,omitempty"`
	// ScanningLedger is set until the ledger has been searched for documents that Recto lacks. Those up to AfterEntry have been.
	ScanningLedger bool   `json:"scanning_ledger,omitempty"`
	AfterEntry     doc.ID `json:"after_entry,omitempty"`
	// AddsSince, unless zero, makes the scan file the documents that have changed at or after that time.
	AddsSince time.Time `json:"adds_since,omitzero"`
	// Choice, unless empty, is the decision for all held documents that the scan finds.
	Choice choice `json:"choice,omitempty"`
	// Existing is the Filing.existingTypes for which the last scan was started.
	Existing string `json:"existing,omitempty"`

	// Failed lists the documents that are to be retried. MissedSince is the earliest change of those that did not fit.
	Failed      []doc.ID  `json:"failed,omitempty"`
	MissedSince time.Time `json:"missed_since,omitzero"`
	// Held lists the documents whose files are newer than what Recto holds. HasMoreHeld is set if some did not fit.
	Held        []doc.ID `json:"held,omitempty"`
	HasMoreHeld bool     `json:"has_more_held,omitempty"`
	// Retained holds what a bucket keeps of up to maxListed erased documents, for their pages. The ledger lists all.
	Retained map[doc.ID]remainder `json:"retained,omitempty"`
}

// decodeProgress returns a saved state, or the zero value if there is none.
func decodeProgress(state json.RawMessage) (p progress) {
	if json.Unmarshal(state, &p) != nil {
		return progress{}
	}
	return p
}

// startScan starts the comparison of all documents, and of all entries if withLedger is set.
func (p *progress) startScan(withLedger bool) {
	p.Scanning, p.After = true, ""
	if withLedger {
		p.ScanningLedger, p.AfterEntry, p.HasMoreHeld = true, "", false
	}
}

// noteRetained records what remains of a document, which may be nil, and reports whether that has changed p.
func (p *progress) noteRetained(id doc.ID, kept *remainder) bool {
	listed, isListed := p.Retained[id]
	if kept == nil {
		delete(p.Retained, id)
		return isListed
	}
	if isListed && listed.Until.Equal(kept.Until) || !isListed && len(p.Retained) >= maxListed {
		return false
	}
	if p.Retained == nil {
		p.Retained = map[doc.ID]remainder{}
	}
	p.Retained[id] = *kept
	return true
}

func (p *progress) isScanning() bool { return p.Scanning || p.ScanningLedger }

// isSince reports whether at is not before since, which is zero for never.
func isSince(at, since time.Time) bool { return !since.IsZero() && !at.Before(since) }

// existingTypes identifies the types whose earlier documents are to be filed.
func (s Filing) existingTypes() string {
	if !s.Existing {
		return ""
	}
	return cmp.Or(strings.Join(s.Types, ","), "*")
}

// awaits implements connect.Named.Awaits. A document of another type counts if it may have been filed under a former one.
func awaits(system connect.SystemState[Filing], r doc.Record, isAcknowledged bool) bool {
	s, p := system.Setting, decodeProgress(system.State)
	isScanPlanned := s.Existing && (p.Existing != s.existingTypes() || p.Address != filepath.Clean(s.Address))
	isScanDue := p.Scanning && p.After < r.ID || isScanPlanned || isSince(r.UpdatedAt, p.MissedSince)
	mayConcern := s.selectsType(r.Kind()) || r.Revision > record.FirstResultRevision
	return slices.Contains(p.Failed, r.ID) || slices.Contains(p.Held, r.ID) || mayConcern && (!isAcknowledged || isScanDue)
}
