package backup

import (
	"archive/tar"
	"bytes"
	"strings"
	"testing"
	"time"
)

func TestCheckBase(t *testing.T) {
	t.Parallel()
	base := time.Date(2026, 12, 20, 2, 0, 0, 123456789, time.UTC)
	scripted := base.Truncate(time.Second).Add(10 * time.Minute)
	for _, c := range []struct {
		name         string
		after, until time.Time
		missing      string
	}{
		{"full backup", time.Time{}, time.Time{}, ""},
		{"base restored", base, base, ""},
		{"scheduled, whose base began a moment later", base, base.Add(time.Millisecond), ""},
		{"nothing restored", base, time.Time{}, "recto-20261220-020000-*). Restore the full backup"},
		{"gap", base, base.Add(-time.Second), "every backup made after 2026-12-20 01:59:59.123 UTC"},
		{"time of a script, within the overlap", scripted, base, ""},
		{"time of a script, gap", scripted.Add(time.Hour), base, "every backup made after"},
	} {
		err := Manifest{After: c.after}.CheckBase(c.until)
		if (err == nil) != (c.missing == "") || err != nil && !strings.Contains(err.Error(), c.missing) {
			t.Errorf("%s: got %v, want %q", c.name, err, c.missing)
		}
	}
}

func TestRead_SkipsDataLakeFolders(t *testing.T) {
	t.Parallel()
	var stream bytes.Buffer
	tw := tar.NewWriter(&stream)
	for _, e := range [][2]string{
		{"objects/audit", ""}, {"objects/audit/2026-12-21", ""}, {"objects/audit/2026-12-21/1.jsonl", "{}"},
		{"objects/originals", ""}, {"objects/originals/ab", ""}, {"objects/records/a", ""},
		{controlName, "control"}, {endName, `{"format":1,"objects":6}`},
	} {
		if err := tw.WriteHeader(&tar.Header{Name: e[0], Size: int64(len(e[1]))}); err != nil {
			t.Fatal(err)
		}
		if _, err := tw.Write([]byte(e[1])); err != nil {
			t.Fatal(err)
		}
	}
	if err := tw.Close(); err != nil {
		t.Fatal(err)
	}
	store, _ := open(t)
	if _, _, err := restoreAll(t.Context(), &stream, store); err != nil {
		t.Fatal(err)
	}
	if _, err := store.Stat(t.Context(), "audit/2026-12-21/1.jsonl"); err != nil {
		t.Error(err)
	}
	put(t, store, "records/a/1-x.json") // no file is in the way of the folder
}
