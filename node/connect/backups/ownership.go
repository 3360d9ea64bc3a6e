package backups

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/sys/backupname"
)

// ownership identifies the files of one schedule. A schedule lists, continues and deletes only those, because
// comparing addresses reveals neither a second mount of a folder nor another cluster that writes to it.
type ownership struct {
	Owner string `json:"owner,omitempty"` // part of the file names
	// OwnsUnnamed is set if the schedule was alone at its destination when it got its owner. It then also owns the
	// files whose names have none.
	OwnsUnnamed bool `json:"owns_unnamed,omitempty"`
}

// ownerName returns the part of a file name that identifies a schedule of a cluster.
func ownerName(cluster, schedule string) string {
	sum := sha256.Sum256([]byte(cluster + "/" + schedule))
	return fmt.Sprintf("%s-%x", schedule, sum[:4])
}

// withOwner returns the state for a schedule whose files are named after owner. isShared reports whether another
// schedule has the same destination.
func (m scheduleState) withOwner(owner string, isShared bool) scheduleState {
	switch {
	case m.Owner == owner:
	case m.Owner == "" && !m.Good.IsZero() && !isShared:
		m.ownership = ownership{Owner: owner, OwnsUnnamed: true}
		m.Checked = false // the next backup is full, because a former schedule may have deleted parts of the chain
	default:
		m = scheduleState{Of: m.Of, At: m.At, To: m.To, ownership: ownership{Owner: owner}}
	}
	return m
}

// listOwned returns the sizes of the schedule's own backups in dest, by name.
func (o ownership) listOwned(ctx context.Context, dest destination) (map[string]int64, error) {
	sizes, err := dest.list(ctx)
	ownsUnnamed := o.OwnsUnnamed
	for name := range sizes {
		if owner, _ := backupname.Parse(name); owner != "" && owner != o.Owner {
			ownsUnnamed = false // the destination is shared after all
		}
	}
	maps.DeleteFunc(sizes, func(name string, _ int64) bool {
		owner, _ := backupname.Parse(name)
		return owner != o.Owner && (owner != "" || !ownsUnnamed)
	})
	return sizes, err
}

// location returns the schedule's address in a form that is equal for different spellings of one destination.
func (s Schedule) location() string { return connect.Location(s.Address) }

// findSharer returns the name of a schedule in all, other than the named one, that has the destination of s, or "".
func (s Schedule) findSharer(name string, all map[string]Schedule) string {
	for _, other := range slices.Sorted(maps.Keys(all)) {
		if other != name && all[other].Address != "" && all[other].location() == s.location() {
			return other
		}
	}
	return ""
}

// checkOnNode returns Invalid if the named schedule would write into the data folder or a watched folder, or move to the
// destination of another schedule.
func checkOnNode(site connect.Site, name string, all map[string]Schedule) error {
	s, stored := all[name], connect.StoredSettings[Schedule](site.State, health.BackupKind)
	if other := s.findSharer(name, stored); other != "" && stored[name].Address != s.Address {
		return doc.Errorf(doc.Invalid, "the schedule %s already stores its backups there: choose another folder, or a subfolder", other)
	}
	if data := s.findDataFolder(site); data != "" {
		return doc.Errorf(doc.Invalid, "backups cannot be stored in the data folder %s: choose a folder outside it", data)
	}
	if watched := s.findWatchedFolder(site); watched != "" {
		return doc.Errorf(doc.Invalid, "backups cannot be stored in the watched folder %s: choose a folder outside it", watched)
	}
	return nil
}

// findDataFolder returns this node's data folder if s writes into it, and otherwise "".
func (s Schedule) findDataFolder(site connect.Site) string {
	if data := site.Deliver.DataFolder; data != "" && connect.IsWithin(s.location(), connect.ResolvePath(data)) {
		return data
	}
	return ""
}

// findWatchedFolder returns a watched folder into which s writes, or "".
func (s Schedule) findWatchedFolder(site connect.Site) string {
	for _, watched := range site.WatchedFolders() {
		if connect.IsWithin(s.location(), watched) {
			return watched
		}
	}
	return ""
}

// ListMisplaced returns the schedules, ordered by name, whose destination a new schedule could not have. They keep
// running, because a backup in a bad place is better than none.
func ListMisplaced(site connect.Site) (found []health.MisplacedBackup) {
	all := connect.StoredSettings[Schedule](site.State, health.BackupKind)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		s := all[name]
		m := health.MisplacedBackup{DataFolder: s.findDataFolder(site), WatchedFolder: s.findWatchedFolder(site), SharedWith: s.findSharer(name, all)}
		if s.Address != "" && m != (health.MisplacedBackup{}) {
			m.Schedule = name
			found = append(found, m)
		}
	}
	return found
}
