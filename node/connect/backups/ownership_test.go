package backups

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestSchedulesDeleteOnlyTheirOwnBackups(t *testing.T) {
	t.Parallel()
	const unnamed, manual = "recto-20260101-020000-full.tar", "recto-2025-full.tar"
	upgraded := scheduleState{Good: time.Date(2026, 1, 1, 2, 0, 0, 0, time.UTC), Checked: true}
	first, second, foreign := ownerName("a", "nightly"), ownerName("a", "archive"), ownerName("b", "nightly")
	for name, c := range map[string]struct {
		states       []scheduleState
		keepsUnnamed bool
	}{
		"upgraded alone":         {[]scheduleState{upgraded.withOwner(first, false)}, false},
		"upgraded in one folder": {[]scheduleState{upgraded.withOwner(first, true), upgraded.withOwner(second, true)}, true},
		"new":                    {[]scheduleState{scheduleState{}.withOwner(first, false)}, true},
		"two clusters":           {[]scheduleState{scheduleState{}.withOwner(foreign, false), upgraded.withOwner(first, false)}, true},
	} {
		dir := t.TempDir()
		for _, file := range []string{unnamed, manual} {
			if err := os.WriteFile(filepath.Join(dir, file), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		_, write := kept(t, 1)
		want := []string{manual}
		if c.keepsUnnamed {
			want = append(want, unnamed)
		}
		for _, state := range c.states {
			s := Schedule{Address: dir, Keep: "1", Full: "1", files: state.ownership}
			for day := range 3 {
				if err := s.createBackup(t.Context(), write, state.base(), upgraded.Good.AddDate(0, 0, day+1)); err != nil {
					t.Fatal(err)
				}
			}
			want = append(want, "recto-20260104-020000-"+state.Owner+"-full.tar")
			if listed := state.History.withListing(t.Context(), s).Sizes; len(listed) != 1 || listed[want[len(want)-1]] == 0 {
				t.Errorf("%s: the schedule lists %v", name, listed)
			}
		}
		files, _ := filepath.Glob(filepath.Join(dir, "*"))
		for i := range files {
			files[i] = filepath.Base(files[i])
		}
		if slices.Sort(want); !slices.Equal(files, want) {
			t.Errorf("%s: the folder has %q, want %q", name, files, want)
		}
	}
	if now := upgraded.Good.Add(time.Hour); !upgraded.withOwner(first, true).due("02:00", now) || upgraded.withOwner(first, false).due("02:00", now) {
		t.Error("after an upgrade, a backup must be due at once only in a shared folder")
	}
}

func TestWhichDestinationsMayBeUsed(t *testing.T) {
	t.Parallel()
	root, state := connect.ResolvePath(t.TempDir()), settingtest.New()
	if err := os.Symlink(root, filepath.Join(root, "link")); err != nil {
		t.Fatal(err)
	}
	seed := func(kind, name, address string) {
		state.Seed(kind, name, []byte(`{"paused":true,"setting":{"address":"`+address+`"}}`))
	}
	seed("backups", "nightly", root+"/backup")
	seed("backups", "earlier", root+"/backup")
	seed("backups", "offsite", "https://s3.example/backups/recto/")
	seed("folders", "scans", root+"/scans")
	site := connect.Site{State: state, How: func() []doc.Connection {
		return []doc.Connection{{Kind: doc.KindFolder, At: root + "/configured"}}
	}}
	site.Deliver.DataFolder = root + "/link/data"
	for address, want := range map[string]string{
		root + "/data":                         "data folder",
		root + "/link/data/blobs":              "data folder",
		root + "/data-backups":                 "",
		root + "/backup/weekly":                "",
		root + "/scans2":                       "",
		"https://s3.example/backups/other":     "",
		root + "/backup/":                      "already stores",
		root + "/link/backup":                  "already stores",
		"https://S3.example:443/backups/recto": "offsite already stores",
		root + "/scans":                        "watched folder",
		root + "/link/scans/invoice":           "watched folder",
		root + "/configured":                   "watched folder",
	} {
		err := checkOnNode(site, "new", map[string]Schedule{"new": {Address: address}})
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", address, err, want)
		}
	}
	if err := checkOnNode(site, "nightly", map[string]Schedule{"nightly": {Address: root + "/backup", Keep: "3"}}); err != nil {
		t.Errorf("a schedule that already shares its folder cannot be edited: %v", err)
	}

	seed("backups", "inside", root+"/data/blobs")
	seed("backups", "watched", root+"/configured/backups")
	want := []health.MisplacedBackup{
		{Schedule: "earlier", SharedWith: "nightly"}, {Schedule: "inside", DataFolder: root + "/link/data"},
		{Schedule: "nightly", SharedWith: "earlier"}, {Schedule: "watched", WatchedFolder: root + "/configured"},
	}
	if got := ListMisplaced(site); !slices.Equal(got, want) {
		t.Errorf("the misplaced schedules are %+v, want %+v", got, want)
	}
}
