package health

import (
	"testing"
	"time"
)

func TestDocumentsWithoutABackup(t *testing.T) {
	t.Parallel()
	const warning = "backups warning " + CodeNoBackup
	for name, c := range map[string]struct {
		facts BackupFacts
		ages  map[string]time.Duration
		want  string
	}{
		"no documents":        {BackupFacts{}, nil, ""},
		"no schedule":         {BackupFacts{HasDocuments: true}, nil, warning},
		"schedule never ran":  {BackupFacts{HasDocuments: true}, map[string]time.Duration{"paused": -time.Second}, warning},
		"scheduled":           {BackupFacts{HasDocuments: true}, map[string]time.Duration{"nightly": 0}, ""},
		"declined":            {BackupFacts{HasDocuments: true, Declined: true}, nil, ""},
		"declined, yet stale": {BackupFacts{HasDocuments: true, Declined: true}, map[string]time.Duration{"nightly": 40 * time.Hour}, "backups critical backup_old"},
		"recent manual":       {BackupFacts{HasDocuments: true, Downloaded: start.Add(-25 * time.Hour)}, nil, ""},
		"old manual":          {BackupFacts{HasDocuments: true, Downloaded: start.Add(-37 * time.Hour)}, nil, warning},
	} {
		f := healthyFacts()
		f.Backup, f.BackupAges = c.facts, c.ages
		if got := newTestMonitor().after(0, f); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestMisplacedBackups(t *testing.T) {
	t.Parallel()
	for _, m := range []MisplacedBackup{{"nightly", "/data", "", ""}, {"nightly", "", "/scans", ""}, {"nightly", "", "", "weekly"}} {
		f := healthyFacts()
		f.MisplacedBackups = []MisplacedBackup{m}
		if got := newTestMonitor().after(0, f); got != "backups warning backup_misplaced" {
			t.Errorf("%+v: got %q", m, got)
		}
	}
}
