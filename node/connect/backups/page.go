package backups

import (
	"context"
	"encoding/json"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/ui"
)

// addBackupLists adds the list of backups of each schedule to the page.
func addBackupLists(_ context.Context, site connect.Site, schedules []connect.SystemState[Schedule], view *ui.SectionPage) {
	view.BackupsDeclined = IsDeclined(site.State)
	for _, s := range schedules {
		list := savedBackupList(s)
		list.Schedule = s.Name
		view.Backups = append(view.Backups, list)
	}
}

// savedBackupList returns the list of backups in a schedule's saved state.
func savedBackupList(s connect.SystemState[Schedule]) ui.BackupList {
	var state scheduleState
	_ = json.Unmarshal(s.State, &state) // a new schedule has no state, and so no backups
	state = state.forSettings(s.Setting)
	return s.Setting.backupList(state.History.clone(), state.Partial[:]...)
}

// lastRuns returns a schedule's newest complete backup and its newest failure. Either may be nil.
func lastRuns(s connect.SystemState[Schedule]) (success, failure *connect.ScheduledRun) {
	for _, row := range slices.Backward(savedBackupList(s).Rows) {
		run := &connect.ScheduledRun{At: row.At, File: row.File, Bytes: row.Size, Error: row.Error}
		if row.File == "" {
			failure = run
		} else if !row.Incomplete {
			success = run
		}
	}
	return success, failure
}

// backupList returns the stored backups and the failed attempts in h, newest first. partial names the incomplete
// backups, which the restore command leaves out.
func (s Schedule) backupList(h *history, partial ...string) ui.BackupList {
	list := ui.BackupList{InBucket: !filepath.IsAbs(s.Address)}
	var names []string
	for _, name := range slices.Sorted(maps.Keys(h.Sizes)) {
		stamp := strings.TrimPrefix(name, namePrefix)
		if at, err := time.Parse(timestampLayout, stamp[:min(len(stamp), len(timestampLayout))]); err == nil {
			row := ui.BackupRow{At: at, File: name, Size: h.Sizes[name], Full: isFullBackup(name)}
			row.Unencrypted = !strings.HasSuffix(name, encryptedSuffix) && s.KMSKey == ""
			if row.Incomplete = slices.Contains(partial, name); !row.Incomplete {
				names = append(names, name)
			}
			list.Rows = append(list.Rows, row)
		}
	}
	for _, f := range h.Failures {
		list.Rows = append(list.Rows, ui.BackupRow{At: f.At, Error: f.Error})
	}
	slices.SortStableFunc(list.Rows, func(a, b ui.BackupRow) int { return b.At.Compare(a.At) })
	list.Restore = s.restoreCommand(names)
	return list
}

// restoreCommand returns the shell command that restores the last full backup and the incremental backups after
// it, or "" if there is no full backup. names lists the backups, oldest first.
func (s Schedule) restoreCommand(names []string) string {
	for i, name := range slices.Backward(names) {
		if !isFullBackup(name) {
			continue
		}
		lines := []string{"recto backup restore"}
		if slices.ContainsFunc(names[i:], func(n string) bool { return strings.HasSuffix(n, encryptedSuffix) }) {
			lines[0] += " --identity PRIVATE_KEY_FILE"
		}
		for _, file := range names[i:] {
			if filepath.IsAbs(s.Address) {
				file = filepath.Join(s.Address, file)
			}
			lines = append(lines, quoteForShell(file))
		}
		return strings.Join(lines, " \\\n  ")
	}
	return ""
}

var plainShellWord = regexp.MustCompile(`^[\w./-]+$`)

// quoteForShell returns word as one argument of a POSIX shell.
func quoteForShell(word string) string {
	if plainShellWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
