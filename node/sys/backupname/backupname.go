// Package backupname recognises the files of scheduled backups, so that no input takes them for documents.
package backupname

import "regexp"

var scheduledName = regexp.MustCompile(`^recto-\d{8}-\d{6}(?:-(.+))?-(?:full|next)\.tar(?:\.age)?$`)

// Parse reports whether name is the file name of a scheduled backup, and returns the part of the name that
// identifies the schedule. That part is optional.
func Parse(name string) (owner string, ok bool) {
	match := scheduledName.FindStringSubmatch(name)
	if match == nil {
		return "", false
	}
	return match[1], true
}
