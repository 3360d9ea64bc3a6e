package rendition_test

import (
	"bytes"
	"fmt"
	"image/jpeg"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// read returns the input for a file, and the document that Recto reads from it.
func read(t *testing.T, name string, file []byte) (extract.Input, rendition.Document) {
	t.Helper()
	in := input(file)
	in.Name, in.Types = name, types.Shipped()
	out := must(must(openEngines()).Read(t.Context(), in))
	return in, rendition.Document{Reading: out.Reading, Result: &out.Result}
}

func readFixture(t *testing.T, name string) (extract.Input, rendition.Document) {
	t.Helper()
	testenv.Slow(t)
	return read(t, name, must(os.ReadFile(filepath.Join("testdata/conversion", name))))
}

// wantPhrase checks that pdftotext finds a phrase the given number of times.
func wantPhrase(t *testing.T, file []byte, phrase string, times int) {
	t.Helper()
	text := strings.Join(strings.Fields(runTool(t, "pdftotext", file, "-", "-")), " ")
	if n := strings.Count(text, phrase); n != times {
		t.Errorf("pdftotext finds %q %d times, want %d, in: %.500s", phrase, n, times, text)
	}
}

func TestPastedScanGainsText(t *testing.T) {
	in, d := readFixture(t, "pasted.pdf")
	file, info := write(t, rendition.PDF, in, d)
	wantPhrase(t, file, "Notice must be given in writing three months in advance.", 1)
	if _, found := findMissingWords(t, file, d.Reading); info.Unchanged || found != len(d.Reading.Pages[0].Words) {
		t.Errorf("%+v, with %d words instead of %d", info, found, len(d.Reading.Pages[0].Words))
	}
}

func TestImagesOnABornDigitalPage(t *testing.T) {
	original := buildPDF(nil, nil, paintScan+"BT /F 10 Tf 50 742 Td (Total) Tj ET")
	for text, want := range map[string]rendition.Info{
		"Harbour Tours":                                      {Unchanged: true},
		"Harbour Tours, since the flood":                     {Unchanged: true, Note: "not searchable"},
		"The tenant shall return both keys to the caretaker": {Note: "not PDF/A"},
	} {
		page := scannedPage(line(100, 600, text))
		for i := range page.Words {
			page.Words[i].Confidence = 0.99
		}
		for y := range 10 {
			page.Words = append(page.Words, line(100, 100+30*y, "Total")...)
		}
		page.Source = doc.FromText
		file, info := write(t, rendition.PDF, input(original), documentOf(page))
		if info.Unchanged != want.Unchanged || !strings.Contains(info.Note, want.Note) || (info.Note == "") != (want.Note == "") {
			t.Errorf("%q: %+v", text, info)
		}
		if !want.Unchanged {
			wantPhrase(t, file, text, 1)
		}
	}
}

func TestSkippedScriptIsReportedInEveryFormat(t *testing.T) {
	in, d := readFixture(t, "mixed.png")
	for _, format := range []rendition.Format{rendition.PDF, rendition.Text, rendition.Markdown} {
		if _, info := write(t, format, in, d); !info.Incomplete || !strings.Contains(info.Note, "on page 1, a few words in Cyrillic script were left out") {
			t.Errorf("%s: %+v", format, info)
		}
	}
}

func TestSkewedScanIsSearchable(t *testing.T) {
	in, d := readFixture(t, "skewed.png")
	file, info := write(t, rendition.PDF, in, d)
	wantPhrase(t, file, "The tenant shall return both keys to the caretaker before noon.", 1)
	if missing, _ := findMissingWords(t, file, rendition.Straighten(d)); !info.PDFA || len(missing) > 0 {
		t.Errorf("%+v; not at their place: %q", info, missing)
	}
	_, again := read(t, "straight.jpg", must(must(openEngines()).PageImage(t.Context(), input(file), 1, 0, 0)))
	again.Reading.Pages[0].Words = again.Reading.Pages[0].Words[:min(len(again.Reading.Pages[0].Words), 10)]
	if missing, _ := findMissingWords(t, file, again.Reading); len(missing) > 0 {
		t.Errorf("the text does not lie over the straightened image at %q", missing)
	}
	t.Run("veraPDF", func(t *testing.T) { validatePDFA(t, map[string][]byte{"skewed": file}) })
}

func TestPhrasesAreFoundAtAnySkew(t *testing.T) {
	const phrase = "The tenant shall return both keys to the caretaker before noon on the last day of the lease"
	for _, slope := range []float64{0, -0.006, 0.012, -0.015, -0.02, 0.035, -0.035, -0.09, 0.2} {
		var words []doc.Word
		for y := 300; y < 600; y += 30 {
			words = append(words, line(100, y, phrase)...)
		}
		for i, w := range words {
			left, right := int(slope*float64(w.Box[0]-500)), int(slope*float64(w.Box[2]-500))
			words[i].Box[1], words[i].Box[3] = w.Box[1]+min(left, right), w.Box[3]+max(left, right)
		}
		t.Run(fmt.Sprint(slope), func(t *testing.T) {
			d := documentOf(scannedPage(words))
			file, info := write(t, rendition.PDF, input(newJPEG("", 1)), d)
			wantPhrase(t, file, phrase, 10)
			if missing, _ := findMissingWords(t, file, rendition.Straighten(d)); len(missing) > 0 {
				t.Errorf("not at their place: %q", missing)
			}
			if isSlight := slope > -0.013 && slope < 0.013; isSlight && info.Note != "" || slope == 0.2 && !strings.Contains(info.Note, "straightened") {
				t.Errorf("the note is %q", info.Note)
			}
		})
	}
}

func TestTextFilesBecomeText(t *testing.T) {
	var long bytes.Buffer
	for i := range 300 {
		fmt.Fprintf(&long, "Clause %d (Größe, Щукино): the tenant shall return %d keys to the caretaker.\n", i, i*i)
	}
	in, d := read(t, "lease.txt", long.Bytes())
	file, info := write(t, rendition.PDF, in, d)
	if missing, _ := findMissingWords(t, file, d.Reading); info.Incomplete || len(missing) > 0 || len(file) > 100_000+2*long.Len() {
		t.Errorf("%+v, with %d bytes for %d; not at their place: %q", info, len(file), long.Len(), missing)
	}
	wantPhrase(t, file, "Clause 299 (Größe, Щукино): the tenant shall return 89401 keys", 1)
	checkSameImage(t, render(t, file, 1, 0), must(jpeg.Decode(bytes.NewReader(must(must(openEngines()).PageImage(t.Context(), in, 1, 0, 0))))))

	in, d = read(t, "note.md", []byte("# Meeting\n\n東京で会議を開きます\n\n```\ncode\n```\n"))
	japanese, info := write(t, rendition.PDF, in, d)
	if !info.Incomplete || !strings.Contains(info.Note, "10 of the characters on page 1") {
		t.Errorf("characters that the font lacks: %+v", info)
	}
	wantPhrase(t, japanese, "東京で会議を開きます", 1)
	t.Run("veraPDF", func(t *testing.T) {
		testenv.Slow(t)
		validatePDFA(t, map[string][]byte{"text": file, "japanese": japanese})
	})
}

func TestTextFilesKeepBulletsAndStrikes(t *testing.T) {
	in, d := read(t, "offer.html", []byte("<html><body><ul><li>Rope</li></ul><p><s>Old price of the rope</s></p></body></html>"))
	file, _ := write(t, rendition.PDF, in, d)
	wantPhrase(t, file, "•", 1)
	if _, drawing, _ := strings.Cut(runTool(t, "pdftocairo", file, "-svg", "-", "-"), "</defs>"); !strings.Contains(drawing, "<path") {
		t.Error("no line strikes out the old price")
	}
}

func TestRemovedOwnerPasswordIsNoted(t *testing.T) {
	for content, wantNote := range map[string]bool{paintScan: true, "BT /F 10 Tf 50 742 Td (Total) Tj ET": false} {
		path := filepath.Join(t.TempDir(), "restricted.pdf")
		if err := os.WriteFile(path, buildPDF(nil, nil, content), 0o600); err != nil {
			t.Fatal(err)
		}
		restricted := must(exec.CommandContext(t.Context(), testenv.Tool(t, "qpdf"), "--encrypt", "", "owner", "256", "--print=none", "--", path, "-").Output())
		page := scannedPage(total)
		if !wantNote {
			page.Source = doc.FromText
		}
		if _, info := write(t, rendition.PDF, input(restricted), documentOf(page)); strings.Contains(info.Note, "owner password") != wantNote || info.Unchanged == wantNote {
			t.Errorf("%q: %+v", content, info)
		}
	}
	if _, info := write(t, rendition.PDF, input(buildPDF(nil, nil, paintScan)), documentOf(scannedPage(total))); info.Note != "" {
		t.Errorf("a file without a password has the note %q", info.Note)
	}
}
