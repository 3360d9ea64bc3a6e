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
