package reader

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

const scriptScans = "../../node/extract/read/ocr/testdata/scripts/" // relative to the folder of the samples

// requireLanguages returns the path of Tesseract, and a caching Reader for the given languages.
func requireLanguages(t *testing.T, codes ...string) (program string, r *Reader) {
	t.Helper()
	program = testenv.Program(t, "tesseract")
	r, err := Open(Config{Cache: openReader(t).cache, Parallel: 1, Languages: codes})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	if len(r.LanguageStatus().Missing) > 0 {
		testenv.Require(t, "Tesseract's language data", errors.New("not installed"))
	}
	return program, r
}

func TestTesseractReadsOtherScripts(t *testing.T) {
	_, r := requireLanguages(t, "el", "he", "ko")
	if err := r.CheckTesseract(t.Context()); err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string][]string{
		"el-receipt.jpg": {"ΣΥΝΟΛΟ", "6,40", "€"},
		"he-receipt.jpg": {"לחם", "כפרי", "15.20"},
		"ko-receipt.jpg": {"밀노을", "제과점"},
	} {
		in, _ := sample(t, scriptScans+file)
		words, err := r.Words(t.Context(), in)
		if err != nil {
			t.Fatal(err)
		}
		page := words.Reading.Pages[0]
		var texts []string
		for _, w := range page.Words {
			texts = append(texts, w.Text)
		}
		at := slices.Index(texts, want[0])
		if at < 0 || !slices.Equal(texts[at:min(len(texts), at+len(want))], want) || len(page.Warnings) > 0 {
			t.Fatalf("%s: got %q with warnings %q, want %q", file, texts, page.Warnings, want)
		}
		if first, second := page.Words[at].Box, page.Words[at+1].Box; first.Overlaps(second) || first[0] > second[0] != (file == "he-receipt.jpg") {
			t.Errorf("%s: the boxes %v and %v are not in reading order", file, first, second)
		}
	}
}

func TestScanIsReadAgainOnceTesseractWorks(t *testing.T) {
	program, r := requireLanguages(t, "el")
	bin := t.TempDir()
	t.Setenv("PATH", bin)
	expect := func(step string, want doc.WarningCode, cached bool) {
		t.Helper()
		in, _ := sample(t, scriptScans+"el-receipt.jpg")
		out, err := r.Read(t.Context(), in)
		if err != nil || out.Result.Cached != cached {
			t.Fatalf("%s: cached %t, error %v", step, out.Result.Cached, err)
		}
		for _, code := range []doc.WarningCode{doc.WarnUnsupportedScript, doc.WarnRecogniserFailed} {
			if out.Result.HasWarning(code) != (code == want) || code == want && out.Result.Route != doc.RouteReview {
				t.Fatalf("%s: route %s with warnings %q", step, out.Result.Route, out.Result.Warnings)
			}
		}
	}
	expect("not installed", doc.WarnUnsupportedScript, false)
	if got := r.LanguageStatus().Packages; !slices.Equal(got, []string{"tesseract-ocr", "tesseract-ocr-ell"}) {
		t.Errorf("missing packages: %q", got)
	}
	repaired := filepath.Join(bin, "repaired")
	script := "#!/bin/sh\n[ $1 != stdin ] || [ -e " + repaired + " ] || kill -SEGV $$\nexec " + program + ` "$@"`
	if err := os.WriteFile(filepath.Join(bin, "tesseract"), []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	expect("crash", doc.WarnRecogniserFailed, false)
	if err := os.WriteFile(repaired, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	expect("repaired", "", false)
	expect("repeated", "", true)
}
