package rendition_test

import (
	"bytes"
	"image"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/image/tiff"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// loadRealScans returns ten receipts in JPEG, ten forms converted to TIFF, and ten PDFs from scanners and phones.
func loadRealScans(t *testing.T) map[string][]byte {
	const each = 10
	scans := map[string][]byte{}
	for set, pattern := range map[string]string{"sroie": "*.jpg", "funsd": "*.png", "my_receipts": "2018*.pdf"} {
		paths := must(filepath.Glob(filepath.Join(testenv.Data(t, set, "docs"), pattern)))
		if len(paths) < each {
			t.Fatalf("%s has %d files", set, len(paths))
		}
		for i, path := range paths[:each] {
			file := must(os.ReadFile(path))
			if filepath.Ext(path) == ".png" {
				img, _, err := image.Decode(bytes.NewReader(file))
				var b bytes.Buffer
				if err := tiff.Encode(&b, must(img, err), &tiff.Options{Compression: []tiff.CompressionType{tiff.Deflate, tiff.Uncompressed}[i%2]}); err != nil {
					t.Fatal(err)
				}
				file = b.Bytes()
			}
			scans[filepath.Base(path)] = file
		}
	}
	return scans
}

func TestRealScansAreSearchable(t *testing.T) {
	testenv.Slow(t)
	files, words, lost := map[string][]byte{}, 0, 0
	for name, original := range loadRealScans(t) {
		in := input(original)
		in.Types = types.Shipped()
		out := must(must(openEngines()).Read(t.Context(), in))
		d := rendition.Document{Reading: out.Reading, Result: &out.Result}
		file, info := write(t, rendition.PDF, in, d)
		if files[name] = file; !info.PDFA || len(file) > len(original)*12/10+50_000 {
			t.Errorf("%s: %+v, with %d bytes for an original of %d", name, info, len(file), len(original))
		}
		missing, found := findMissingWords(t, file, rendition.Straighten(d))
		count := 0
		for _, p := range out.Reading.Pages {
			count += len(p.Words)
		}
		if words, lost = words+count, lost+len(missing); len(missing) > 0 {
			t.Logf("%s: missing %q", name, missing)
		}
		if found > count+count/20 {
			t.Errorf("%s: pdftotext found %d words, but Recto only %d", name, found, count)
		}
	}
	if t.Logf("pdftotext recovered %d of %d words", words-lost, words); 100*lost > words {
		t.Error("that is less than 99 %")
	}
	t.Run("veraPDF", func(t *testing.T) { validatePDFA(t, files) })
}
