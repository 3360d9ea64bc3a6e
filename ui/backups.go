package ui

import "time"

// BackupList is the list of backups of one schedule, newest first.
type BackupList struct {
	Schedule string
	Rows     []BackupRow
	Restore  string // command that restores the latest complete backup; empty if there is none
	InBucket bool   // the files must be downloaded before the command is run
}

// BackupRow is a stored backup or a failed attempt.
type BackupRow struct {
	At    time.Time
	File  string
	Size  int64
	Full  bool
	Error string // why the attempt failed, in English; empty for a stored backup

	Incomplete  bool // the stored backup lacks objects
	Unencrypted bool // Recto has not encrypted the stored backup
}
