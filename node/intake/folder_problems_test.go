package intake

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestTroublesOfAFolderAreTold(t *testing.T) {
	var told []string
	b := newBox(t, func(c *FolderConfig) {
		c.SubType = func(s string) bool { return s == "invoice" }
		c.Report = func(s string) { told = append(told, s) }
	})
	b.write("archive 2024/old.pdf", "x")
	b.write("invoice/new.txt", "x")
	if err := os.Mkdir(filepath.Join(b.dir, "empty"), 0o700); err != nil {
		t.Fatal(err)
	}
	b.after(0)
	if len(told) != 1 || !strings.HasPrefix(told[0], "archive 2024/ is not imported") || strings.Contains(told[0], "empty") {
		t.Fatalf("%q", told)
	}
	b.door.err = fmt.Errorf("open: %w", fs.ErrPermission)
	b.after(3 * time.Second)
	if len(told) != 2 || !strings.Contains(told[1], "invoice/new.txt: permission denied: give the user that runs Recto") {
		t.Fatalf("%q", told)
	}
	b.door.err = nil
	if err := os.RemoveAll(filepath.Join(b.dir, "archive 2024")); err != nil {
		t.Fatal(err)
	}
	b.after(time.Minute)
	if len(told) != 3 || told[2] != "" || len(b.door.got) != 1 {
		t.Errorf("%q, %q", told, b.door.got)
	}
}

func TestFileThatGrowsPageByPage(t *testing.T) {
	told := ""
	b := newBox(t, func(c *FolderConfig) { c.Report = func(s string) { told = s } })
	b.write("scan.txt", "one")
	b.after(0)
	b.after(3 * time.Second) // taken: nothing says that more will come
	for _, pages := range []string{"one two", "one two three"} {
		b.write("scan.txt", pages)
		b.after(0)
		b.after(5 * time.Second)
	}
	b.after(time.Minute)
	if len(b.door.got) != 2 || !strings.HasSuffix(b.door.got[1], "one two three") || !strings.Contains(told, "scan.txt was imported before its last page") {
		t.Errorf("%q, told %q", b.door.got, told)
	}
	b.write("next.txt", "one") // now the folder knows its scanner
	b.after(0)
	b.after(5 * time.Second)
	b.write("next.txt", "one two")
	b.after(0)
	b.after(time.Minute)
	if len(b.door.got) != 3 || !strings.HasSuffix(b.door.got[2], "one two") {
		t.Errorf("%q", b.door.got)
	}
}

func TestTruncatedFileIsReportedBeforeItFails(t *testing.T) {
	report := ""
	b := newBox(t, func(c *FolderConfig) { c.Report = func(s string) { report = s } })
	b.write("scan.pdf", "%PDF-1.7\n1 0 obj\n")
	b.after(0)
	if b.after(time.Minute); report != "" {
		t.Errorf("a file that may still be arriving is reported: %s", report)
	}
	if b.after(stalledAfter); !strings.HasPrefix(report, "scan.pdf: the file is unfinished") {
		t.Errorf("the report is %q, want the truncated file", report)
	}
	if b.after(time.Hour); report != "" {
		t.Errorf("a file in failed/ is still reported: %s", report)
	}
}
