package restore

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/store/setting"
)

// lineage is a fingerprint that shows whether two backups come from the same cluster. It is the sorted list of the
// IDs of all API keys that the cluster ever had. Every node creates a key with a random ID at its first start, and
// deleted keys leave a record, so the list is never empty and only grows. Backups of every release contain it, and
// it is the same whichever node of a cluster wrote the backup.
type lineage []string

// lineageOf returns the sorted IDs of all current and deleted API keys in a control state, which identify its
// history.
func lineageOf(entries []cluster.Entry) lineage {
	var ids lineage
	for _, e := range entries {
		if e.Kind == auth.KindKey || e.Kind == auth.KindFormerKey {
			ids = append(ids, e.Key)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// shared returns the API key IDs that are in both lineages.
func (l lineage) shared(other lineage) lineage {
	return slices.DeleteFunc(slices.Clone(l), func(id string) bool {
		_, found := slices.BinarySearch(other, id)
		return !found
	})
}

// includes reports whether l contains every API key ID of other, as it does if l is a later state of the same
// cluster.
func (l lineage) includes(other lineage) bool { return len(other.shared(l)) == len(other) }

// source describes where and when a backup was made.
type source struct {
	backup.Manifest
	// identifies the cluster that made the backup
	lineage lineage
	// extendsChain is set if the backup is of another cluster and all earlier objects are here.
	extendsChain bool
	isOwn        bool           // this cluster made the backup
	state        *cluster.State // the backup's settings
}

// lookup returns the value of one of the backup's settings, or nil.
func (s source) lookup(kind, key string) []byte {
	e, _ := s.state.Get(kind, key)
	return e.Value
}

// progress records how far the backups of another cluster have been restored into this one. It is stored under the
// ID of the node that wrote the backup.
type progress struct {
	// identifies the other cluster
	Lineage lineage `json:"lineage"`
	// start time of the newest restored backup
	Until time.Time `json:"until"`
}

// checkSource checks that a backup can be restored, and returns where and when it was made. It fails if the
// backup's settings are unreadable. It also fails if the backup is incremental and the backup that it builds on
// was not restored, unless opts.WithoutBase is set.
func (t Target) checkSource(contents backup.Contents, opts recovery.RestoreOptions) (source, error) {
	state, err := cluster.ReadState(bytes.NewReader(contents.Control))
	if err != nil {
		return source{}, doc.Errorf(doc.Invalid, "the settings in this backup cannot be read: %w", err)
	}
	from := source{Manifest: contents.Manifest, lineage: lineageOf(state.Entries()), state: state}
	if _, from.isOwn = t.Control.Member(from.Node); from.isOwn {
		return from, nil // the base was made from this cluster's own objects
	}
	var until time.Time
	for _, e := range setting.NewGroup[progress](t.State, kindProgress).List("") {
		node, p := e.Key, e.Value
		if e.Err != nil {
			continue // restoring the base again replaces the damaged record
		}
		sameCluster := node == from.Node || from.lineage.includes(p.Lineage) || p.Lineage.includes(from.lineage)
		if sameCluster && p.Until.After(until) {
			until = p.Until
		}
	}
	err = from.CheckBase(until)
	from.extendsChain = err == nil && from.At.After(until)
	if opts.WithoutBase {
		return from, nil
	}
	return from, err
}

// recordProgress records that a backup of another cluster has been restored, so that the next incremental backup
// of that cluster is accepted. restored describes the backup. Nothing is recorded unless it continues the backups
// restored so far without a gap.
func (t Target) recordProgress(ctx context.Context, restored source) error {
	if !restored.extendsChain {
		return nil
	}
	err := setting.New[progress](t.State, kindProgress, restored.Node).Set(ctx, progress{Lineage: restored.lineage, Until: restored.At})
	if err != nil {
		return fmt.Errorf("record the restored backup: %w", err)
	}
	return nil
}

// baseline records the settings of the newest restored backup of another
// cluster. Comparing a setting with the baseline shows whether the setting was
// changed here since.
type baseline struct {
	// identifies the other cluster
	Lineage lineage `json:"lineage"`
	// when that backup was made
	At      time.Time         `json:"at"`
	Digests map[string]string `json:"digests"` // digest of each setting's value, by "kind/key"
}

// findBaseline finds the record of the settings that an earlier restore from the same cluster left on this node.
// That record, the baseline, shows which settings were changed here since. present is the node's control state,
// and incoming describes the backup being restored. The string is the baseline's key in the control state. A
// backup of an unknown cluster gets an empty baseline. The result is nil if the node's own state is more recent:
// the backup is of this cluster, or is no newer than one restored before.
func findBaseline(present []cluster.Entry, incoming source) (*baseline, string) {
	shared := lineageOf(present).shared(incoming.lineage)
	if len(shared) == 0 {
		return &baseline{}, incoming.Node
	}
	for _, e := range present {
		var b baseline
		if e.Kind != kindBaseline || json.Unmarshal(e.Value, &b) != nil {
			continue
		}
		// A shared key that the baseline lacks was created here, so the backup
		// was made from this cluster after the baseline was restored.
		if incoming.At.After(b.At) && incoming.lineage.includes(b.Lineage) && b.Lineage.includes(shared) {
			return &b, e.Key
		}
	}
	return nil, ""
}
