package main

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

const (
	ticketPDF      = "../../packaging/samples/tutorial/ticket-3.pdf"
	twoInvoicesPDF = "../../node/e2e/testdata/two-invoices-linearised.pdf"
)

// expectRun runs recto, checks its exit code and that its output contains phrase.
func expectRun(t *testing.T, wantCode int, phrase string, args ...string) {
	t.Helper()
	if code, output := runCommandLine(args...); code != wantCode || !strings.Contains(output, phrase) {
		t.Errorf("%q: exit code %d, want %d and %q in:\n%s", args, code, wantCode, phrase, output)
	}
}

// expectFiles checks the paths of all files in a folder or archive.
func expectFiles(t *testing.T, in fs.FS, want ...string) {
	t.Helper()
	var got []string
	err := fs.WalkDir(in, ".", func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			got = append(got, path)
		}
		return err
	})
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("the files are %q, want %q (%v)", got, want, err)
	}
}

func TestExtract_RejectsUnusableOutputs(t *testing.T) {
	t.Parallel()
	expectRun(t, 2, "need an output folder", "extract", "--format", "text", ticketPDF, ticketPDF)
	expectRun(t, 2, "need a format", "extract", "-o", t.TempDir(), ticketPDF)
	expectRun(t, 2, "cannot be combined", "extract", "--format", "text", "--explain", "total", ticketPDF)
	expectRun(t, 2, "unknown placeholder {suplier}", "extract", "--format", "pdf", "--name", "{suplier}", "-o", t.TempDir(), ticketPDF)
	link := filepath.Join(t.TempDir(), "link.pdf")
	input := filepath.Join(filepath.Dir(link), "input.pdf")
	if os.WriteFile(input, []byte("%PDF"), 0o600) != nil || os.Symlink(input, link) != nil {
		t.Fatal("cannot create the input")
	}
	expectRun(t, 1, "never overwritten", "extract", link, "-o", input)
}

func TestExtract_WritesFiles(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	expectRun(t, 0, "WT-7764", "extract", "--format", "markdown", ticketPDF)
	expectRun(t, 0, "", "extract", twoInvoicesPDF, "-o", filepath.Join(dir, "whole.pdf"))
	if err := os.WriteFile(filepath.Join(dir, "ticket-3.pdf"), []byte("another file"), 0o600); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the second run adds nothing
		expectRun(t, 1, "missing.pdf: cannot be converted", "extract", "--format", "pdf", "-o", dir, ticketPDF, "missing.pdf", twoInvoicesPDF)
		expectFiles(t, os.DirFS(dir), "ticket-3 (2).pdf", "ticket-3.pdf", "two-invoices-linearised, page 1.pdf", "two-invoices-linearised, page 2.pdf", "whole.pdf")
	}
}

func TestExport_WritesFiles(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	data, dir := "--data="+nodetest.Start(t, 1).Members[0].Data, t.TempDir()
	broken := filepath.Join(t.TempDir(), "broken.pdf")
	if err := os.WriteFile(broken, []byte("%PDF-1.7 broken"), 0o600); err != nil {
		t.Fatal(err)
	}
	runCommandLine("submit", data, "--wait", ticketPDF, broken)
	expectRun(t, 1, "Left out broken.pdf", "export", data, "--format", "pdf", "--name", "tickets/{file}", dir)
	expectRun(t, 0, "Exported 1 file.", "export", data, "--format", "pdf", "--name", "tickets/{file}", "--skip", dir)
	expectFiles(t, os.DirFS(dir), "tickets/ticket-3.pdf")

	path := filepath.Join(dir, "all.zip")
	expectRun(t, 0, "Left out broken.pdf", "export", data, "--format", "text", "--name", "{file}", "--skip", path)
	archive, err := zip.OpenReader(path)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	expectFiles(t, archive, "_NOT-EXPORTED.txt", "ticket-3.txt")
	expectRun(t, 1, "unknown placeholder {suplier}", "export", data, "--format", "pdf", "--name", "{suplier}", dir)
	expectRun(t, 1, "for one file, or pdf, text or markdown", "export", data, "--format", "mardown")
	expectRun(t, 2, "name a folder or a ZIP file", "export", data, "--format", "pdf", "one.pdf")
}

func TestExtract_KeepsFoldersAndWarnsOfLosses(t *testing.T) {
	t.Parallel()
	in := t.TempDir()
	for name, text := range map[string]string{"2025/note.txt": "First note", "2026/q1/Note.md": "Second note", "2026/letter.txt": "東京で会議を開きます"} {
		if path := filepath.Join(in, name); os.MkdirAll(filepath.Dir(path), 0o700) != nil || os.WriteFile(path, []byte(text), 0o600) != nil {
			t.Fatalf("cannot create %s", name)
		}
	}
	flat, tree := t.TempDir(), t.TempDir()
	expectRun(t, 0, "letter.txt: warning: the font lacks 10 of the characters", "extract", "--format", "pdf", "-o", flat, in)
	expectFiles(t, os.DirFS(flat), "2025/note.pdf", "2026/q1/Note.pdf", "letter.pdf")
	expectRun(t, 0, "", "extract", "--format", "text", "--keep-folders", "-o", tree, filepath.Join(in, "2025"), filepath.Join(in, "2026/letter.txt"))
	expectFiles(t, os.DirFS(tree), "2025/note.txt", "2026/letter.txt")
}
