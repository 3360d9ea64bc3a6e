// Package recovery defines the options and the report of a restore, which the
// node, the HTTP API and the client share.
package recovery

import (
	"fmt"
	"strings"
	"time"
)

// RestoreOptions control how a backup is restored.
type RestoreOptions struct {
	// More indicates that a newer backup follows, so only objects are restored.
	More bool
	// WithoutBase accepts an incremental backup whose base has not been restored.
	WithoutBase bool
}

// RestoreReport lists where the node differs from the backup after a restore.
type RestoreReport struct {
	Kept       []KeptItem  `json:"kept"`         // state of the node that the backup did not replace
	SetUpAgain []SetupItem `json:"set_up_again"` // settings that the node cannot decrypt
	// Incomplete lists why the backup may lack objects, as recorded when it was made.
	Incomplete []string `json:"incomplete,omitempty"`
	// MissingOriginals holds the IDs of the documents whose originals are neither in the backups nor on the node.
	MissingOriginals []string `json:"missing_originals,omitempty"`
	// ExportsUnknownSince is the time of a backup of another cluster. Export batches made there since then are lost.
	ExportsUnknownSince time.Time `json:"exports_unknown_since,omitzero"`
}

// KeptItem is a setting or document that a restore left unchanged, because the node's own version took precedence
// over the version in the backup.
type KeptItem struct {
	Kind   string `json:"kind"` // such as user, api_key, legal_hold, retention or a kind of connection
	Name   string `json:"name,omitempty"`
	Reason string `json:"reason"` // added, changed, deleted, erased or held
}

// The values of KeptItem.Reason.
const (
	Added   = "added"   // the backup does not contain the item
	Changed = "changed" // the backup contains another value
	Deleted = "deleted" // the item was deleted on this node and was not restored
	Erased  = "erased"  // the document was erased on this node and was not restored
	Held    = "held"    // the backup records an erasure that a legal hold on this node forbids
)

// The values of KeptItem.Kind whose Name is a document ID.
const (
	KindDocument  = "document"
	KindLegalHold = "legal_hold"
)

// SetupItem is a setting that an administrator must enter again after restoring a backup, because the node cannot
// decrypt it.
type SetupItem struct {
	Kind   string `json:"kind"`
	Name   string `json:"name,omitempty"`
	Action string `json:"action"` // what to do
}

// maxSummaryItems is how many names each list in a summary holds.
const maxSummaryItems = 100

// Summary returns the report as one line for the audit log. Documents are
// counted rather than named, because access scopes restrict who may see them.
func (r RestoreReport) Summary() string {
	var kept, setUp, parts []string
	counts := map[string]int{}
	for _, item := range r.Kept {
		if item.Kind == KindDocument || item.Kind == KindLegalHold {
			counts[item.Reason]++
			continue
		}
		kept = append(kept, strings.TrimSpace(item.Kind+" "+item.Name)+" ("+item.Reason+")")
	}
	if n := counts[Erased]; n > 0 {
		kept = append([]string{fmt.Sprintf("erasures: %d", n)}, kept...)
	}
	if n := counts[Added] + counts[Changed]; n > 0 {
		kept = append([]string{fmt.Sprintf("legal holds: %d", n)}, kept...)
	}
	if n := counts[Held]; n > 0 {
		kept = append([]string{fmt.Sprintf("held documents not erased: %d", n)}, kept...)
	}
	for _, item := range r.SetUpAgain {
		setUp = append(setUp, strings.TrimSpace(item.Kind+" "+item.Name))
	}
	if len(kept) > 0 {
		parts = append(parts, "kept: "+abbreviate(kept))
	}
	if len(setUp) > 0 {
		parts = append(parts, "set up again: "+abbreviate(setUp))
	}
	if n := len(r.MissingOriginals); n > 0 {
		parts = append(parts, fmt.Sprintf("missing originals: %d", n))
	}
	return strings.Join(parts, "; ")
}

// abbreviate joins items with commas. Items beyond maxSummaryItems are replaced by "and N more".
func abbreviate(items []string) string {
	if len(items) <= maxSummaryItems {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:maxSummaryItems], ", "), len(items)-maxSummaryItems)
}
