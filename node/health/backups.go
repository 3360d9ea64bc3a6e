package health

import (
	"maps"
	"slices"
	"time"
)

// CodeNoBackup is the code of the warning about documents without a backup.
const CodeNoBackup = "documents_without_backup"

// BackupFacts show whether documents need a backup schedule.
type BackupFacts struct {
	HasDocuments bool      // other than samples
	Declined     bool      // an admin has declined scheduled backups
	Downloaded   time.Time // start of the last complete backup that was made without a schedule; zero if there is none
}

// checkMissingBackup reports documents that neither a schedule nor a recent manual backup has saved.
func (l *problemList) checkMissingBackup(f Facts) {
	b := f.Backup
	isScheduled := slices.ContainsFunc(slices.Collect(maps.Values(f.BackupAges)), func(age time.Duration) bool { return age >= 0 })
	if !b.HasDocuments || b.Declined || isScheduled || f.Cluster.At.Sub(b.Downloaded) <= maxBackupAge {
		return
	}
	l.add(Backups, Warning, CodeNoBackup, nil, "The documents have no recent backup: schedule backups under Settings, Outputs or with "+
		"recto backup schedule add. If you back up in another way, decline there or with recto backup schedule decline.")
}

// MisplacedBackup is a stored schedule whose destination a new schedule could not have. At least one of the other
// fields is set.
type MisplacedBackup struct {
	Schedule      string
	DataFolder    string // which contains the destination
	WatchedFolder string // likewise
	SharedWith    string // another schedule with the same destination
}

// checkMisplacedBackups reports each schedule that needs another destination.
func (l *problemList) checkMisplacedBackups(misplaced []MisplacedBackup) {
	for _, m := range misplaced {
		var format, other string
		switch {
		case m.DataFolder != "":
			format, other = "The backup schedule %s writes into the data folder %s, so its backups would be lost with the documents: choose a folder outside it, and move the backups there.", m.DataFolder
		case m.WatchedFolder != "":
			format, other = "The backup schedule %s writes into the watched folder %s, where others may be able to read its backups: choose a folder outside it, and move the backups there.", m.WatchedFolder
		default:
			format, other = "The backup schedule %s has the same destination as the schedule %s, so neither deletes the backups from before the upgrade: choose another folder or prefix for one of them.", m.SharedWith
		}
		l.add(Backups, Warning, "backup_misplaced", nil, format, m.Schedule, other).ID += m.Schedule
	}
}
