//go:build bench

package pagenumbers

import (
	"cmp"
	"crypto/sha256"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/check/pagination"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/reader/ocrcache"
)

func TestMain(m *testing.M) {
	ocrcache.Enable()
	m.Run()
}

// sets lists the data sets of whole documents. The other sets have excerpts, damaged files or no PDFs.
var sets = []string{
	"business_series", "einvoice", "gold_answers", "invoice2data", "kleister_nda", "model_outputs", "my_receipts", "parsee_invoices",
	"real_invoices", "real_invoices_abroad", "real_invoices_english", "real_series", "sample_invoices", "vrdu_adbuy",
}

// listHalves returns the distinct PDFs of each half. The files of a series share a layout, and so stay together.
func listHalves(t *testing.T) map[string][]string {
	t.Helper()
	halves, isSeen := map[string][]string{}, map[[sha256.Size]byte]bool{}
	for _, set := range sets {
		root := testenv.Data(t, set)
		err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.EqualFold(filepath.Ext(path), ".pdf") {
				return err
			}
			content, err := os.ReadFile(path)
			key := sha256.Sum256(content)
			if err != nil || isSeen[key] {
				return err
			}
			if isSeen[key] = true; strings.HasSuffix(set, "_series") {
				series, _, _ := strings.Cut(path[len(root)+1:], "/")
				key = sha256.Sum256([]byte(series))
			}
			half := []string{"development", "test"}[key[0]%2]
			halves[half] = append(halves[half], path)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return halves
}

func check(pages []doc.Page) pagination.Report {
	pages = slices.Clone(pages)
	for i := range pages {
		pages[i].Number = i + 1
	}
	return pagination.Check(pagination.Document{Account: pageroles.Of(pages)})
}

func isHeld(r pagination.Report) bool { return len(r.Gaps)+len(r.Repeated)+len(r.Misplaced) > 0 }

// TestRealDocuments counts the unaltered files that the check holds, and how many it holds after a feeder's mishap on
// their second page. It takes each file as one document, and ignores the XML of e-invoices. RECTO_HALF selects
// "development" or "test", RECTO_WORDS names a folder that caches the words, and RECTO_FAULTS=1 lists the misses.
func TestRealDocuments(t *testing.T) {
	halves := listHalves(t)
	files, err := reader.Open(reader.Config{SavedWords: os.Getenv("RECTO_WORDS")})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	for half := range strings.FieldsSeq(cmp.Or(os.Getenv("RECTO_HALF"), "development test")) {
		counts, several := map[string]int{}, 0
		for _, path := range halves[half] {
			words, err := files.FileWords(t.Context(), extract.Input{Whole: true}, path)
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			if len(words.Reading.Pages) > 1 {
				several++
			}
			count(t, counts, path, words.Reading.Pages)
		}
		t.Logf("%s: %d files, %d of them with several pages: %v", half, len(halves[half]), several, counts)
		for _, figure := range []string{"held", "numbered", "missing-found", "repeated-found", "swapped-found"} {
			floors.Print(counts[figure], "page-numbers/%s/%s", half, figure)
		}
	}
}

// count adds the figures of one file to counts.
func count(t *testing.T, counts map[string]int, path string, pages []doc.Page) {
	t.Helper()
	report := check(pages)
	if isHeld(report) {
		counts["held"]++
		t.Logf("%s (%d pages) is held: %+v", path, len(pages), report)
		return
	}
	listsFaults := os.Getenv("RECTO_FAULTS") != ""
	if len(pages) < 2 || len(report.Numbered) == 0 {
		if len(pages) > 1 && listsFaults {
			t.Logf("%s has no page numbers", path)
		}
		return
	}
	counts["numbered"]++
	for figure, altered := range map[string][]doc.Page{
		"missing-found":  slices.Concat(pages[:1], pages[2:]),
		"repeated-found": slices.Concat(pages[:2], pages[1:]),
		"swapped-found":  slices.Concat(pages[1:2], pages[:1], pages[2:]),
	} {
		if isHeld(check(altered)) {
			counts[figure]++
		} else if listsFaults {
			t.Logf("%s (%d pages): not %s: %v", path, len(pages), figure, report.Numbered[:min(3, len(report.Numbered))])
		}
	}
}
