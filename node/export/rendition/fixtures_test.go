package rendition_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"image"
	"image/jpeg"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
	"github.com/recto-edge/recto/node/reader"
)

var openEngines = sync.OnceValues(func() (*reader.Reader, error) { return reader.Open(reader.Config{Parallel: 2}) })

// must returns v, and panics if err is not nil.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func input(file []byte) extract.Input {
	return extract.Input{Name: "fixture", R: bytes.NewReader(file), Size: int64(len(file)), Whole: true}
}

func write(t *testing.T, f rendition.Format, in extract.Input, d rendition.Document) ([]byte, rendition.Info) {
	t.Helper()
	var out bytes.Buffer
	info, err := must(openEngines()).WriteRendition(t.Context(), &out, f, in, d)
	if err != nil {
		t.Fatal(err)
	}
	return out.Bytes(), info
}

func documentOf(pages ...doc.Page) rendition.Document {
	for i := range pages {
		pages[i].Number = i + 1
	}
	return rendition.Document{Reading: doc.Reading{Pages: pages}, Title: "<Invoice> & \x00 請求書"}
}

// line returns words that are 20 pixels high, and 10 wide for each character. Each "|" advances to the next multiple of 300.
func line(x, y int, text string) (words []doc.Word) {
	for s := range strings.FieldsSeq(text) {
		if s == "|" {
			x += 300 - x%300
			continue
		}
		end := x + 10*len([]rune(s))
		words, x = append(words, doc.Word{Text: s, Box: doc.Box{x, y, end, y + 20}, Confidence: 1, Line: y}), end+8
	}
	return words
}

func scannedPage(words []doc.Word) doc.Page {
	return doc.Page{Width: 1200, Height: 1600, DPI: 144, Source: doc.FromOCR, Words: words}
}

// render returns page n as Recto shows it.
func render(t *testing.T, file []byte, n, turned int) image.Image {
	t.Helper()
	return must(jpeg.Decode(bytes.NewReader(must(must(openEngines()).PageImage(t.Context(), input(file), n, turned, 0)))))
}

// checkSameImage compares the mean colours of two images on a coarse grid.
func checkSameImage(t *testing.T, got, want image.Image) {
	t.Helper()
	const cells, tolerance = 6, 10
	means := func(img image.Image) (sums [cells * cells * 3]float64) {
		w, h := img.Bounds().Dx(), img.Bounds().Dy()
		for y := range h {
			for x := range w {
				r, g, b, _ := img.At(x, y).RGBA()
				for i, v := range []uint32{r, g, b} {
					sums[(y*cells/h*cells+x*cells/w)*3+i] += float64(v>>8) * cells * cells / float64(w*h)
				}
			}
		}
		return sums
	}
	a, b, difference := means(got), means(want), 0.0
	for i := range a {
		difference += max(a[i]-b[i], b[i]-a[i]) / float64(len(a))
	}
	if isWide := func(img image.Image) bool { return img.Bounds().Dx() > img.Bounds().Dy() }; difference > tolerance || isWide(got) != isWide(want) {
		t.Errorf("the page of size %v differs by %.1f levels from the original of size %v", got.Bounds().Size(), difference, want.Bounds().Size())
	}
}

func runTool(t *testing.T, name string, file []byte, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), testenv.Tool(t, name), args...)
	var complaints bytes.Buffer
	cmd.Stdin, cmd.Stderr = bytes.NewReader(file), &complaints
	out, err := cmd.Output()
	if err != nil || complaints.Len() > 0 {
		t.Fatalf("%s: %v: %s", name, err, &complaints)
	}
	return string(out)
}

// extractedPage is a page in the output of pdftotext -bbox.
type extractedPage struct {
	Width  float64 `xml:"width,attr"`
	Height float64 `xml:"height,attr"`
	Words  []struct {
		Text string  `xml:",chardata"`
		X0   float64 `xml:"xMin,attr"`
		Y0   float64 `xml:"yMin,attr"`
		X1   float64 `xml:"xMax,attr"`
		Y1   float64 `xml:"yMax,attr"`
	} `xml:"word"`
}

// findMissingWords returns the words of r that pdftotext does not find at their place, and the number of words that it finds in all.
// A word is at its place if the centre of each of the two boxes lies within the other.
func findMissingWords(t *testing.T, file []byte, r doc.Reading) (missing []string, found int) {
	t.Helper()
	var out struct {
		Pages []extractedPage `xml:"body>doc>page"`
	}
	if err := xml.Unmarshal([]byte(runTool(t, "pdftotext", file, "-bbox", "-cropbox", "-", "-")), &out); err != nil || len(out.Pages) != len(r.Pages) {
		t.Fatalf("pdftotext found %d of %d pages: %v", len(out.Pages), len(r.Pages), err)
	}
	holdsCentre := func(a, b doc.Box) bool {
		return a[0] <= (b[0]+b[2])/2 && (b[0]+b[2])/2 <= a[2] && a[1] <= (b[1]+b[3])/2 && (b[1]+b[3])/2 <= a[3]
	}
	for i, page := range r.Pages {
		extracted := out.Pages[i]
		scale := float64(max(page.Width, page.Height)) / max(extracted.Width, extracted.Height)
		found += len(extracted.Words)
		for _, want := range page.Words {
			ok := false
			for _, w := range extracted.Words {
				box := doc.Box{int(w.X0 * scale), int(w.Y0 * scale), int(w.X1*scale) + 1, int(w.Y1*scale) + 1}
				ok = ok || w.Text == want.Text && holdsCentre(box, want.Box) && holdsCentre(want.Box, box)
			}
			if !ok {
				missing = append(missing, want.Text)
			}
		}
	}
	return missing, found
}

// validatePDFA fails the test unless veraPDF accepts all files as PDF/A-2b.
func validatePDFA(t *testing.T, files map[string][]byte) {
	t.Helper()
	const libraries = "../../../.cache/verapdf"
	_, err := os.Stat(libraries)
	testenv.Require(t, "veraPDF (make verapdf)", err)
	args, folder := []string{"-XX:TieredStopAtLevel=1", "--source", "25", "-cp", libraries + "/*", "testdata/verapdf/Validate.java"}, t.TempDir()
	for name, file := range files {
		path := filepath.Join(folder, name+".pdf")
		if err := os.WriteFile(path, file, 0o600); err != nil {
			t.Fatal(err)
		}
		args = append(args, path)
	}
	out, err := exec.CommandContext(t.Context(), testenv.Program(t, "java"), args...).CombinedOutput()
	if err != nil || strings.Count(string(out), "PASS ") != len(files) {
		t.Errorf("veraPDF: %v\n%s", err, out)
	}
}

// newJPEG returns a landscape image with one dark corner, with the given EXIF orientation. label is in its JFIF segment.
func newJPEG(label string, orientation int) []byte {
	img := image.NewGray(image.Rect(0, 0, 240, 120))
	for i := range img.Pix {
		if i%240 >= 80 || i/240 >= 60 {
			img.Pix[i] = 255
		}
	}
	var b bytes.Buffer
	if err := jpeg.Encode(&b, img, nil); err != nil {
		panic(err)
	}
	exif := fmt.Sprintf("Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00%c\x00\x00\x00\x00\x00\x00", orientation)
	jfif := "JFIF\x00\x01\x01\x00\x00\x01\x00\x01\x00\x00" + label
	return fmt.Appendf(nil, "\xff\xd8\xff\xe1\x00%c%s\xff\xe0\x00%c%s%s", len(exif)+2, exif, len(jfif)+2, jfif, b.Bytes()[2:])
}

// containsJPEG reports whether file has the image that newJPEG made, without its EXIF data and otherwise unchanged.
func containsJPEG(file, image []byte) bool {
	return bytes.Contains(file, image[bytes.Index(image, []byte("\xff\xe0")):]) && !bytes.Contains(file, []byte("Exif\x00"))
}

// paintScan covers a page of buildPDF with its image A.
const paintScan = "q 600 0 0 800 0 0 cm /A Do Q "

// buildPDF returns a file with a page of 600 x 800 points for each content. All pages share the images A and B, the font F
// and the form Layer, which holds hidden text. page and root are added to the dictionaries of the pages and the catalogue.
func buildPDF(page, root pdf.Dict, contents ...string) []byte {
	var out bytes.Buffer
	w := pdf.NewWriter(&out)
	newImage := func(comment string) *pdf.Stream {
		return &pdf.Stream{Data: newJPEG(comment, 1), Dict: pdf.Dict{
			"Subtype": pdf.Name("Image"), "Width": 240, "Height": 120, "BitsPerComponent": 8, "ColorSpace": pdf.Name("DeviceGray"),
			"Filter": pdf.Name("DCTDecode"), "Interpolate": true,
		}}
	}
	resources := w.Reserve()
	layer := &pdf.Stream{Data: []byte("BT 3 Tr /F 10 Tf 50 742 Td (Tota1) Tj ET"), Dict: pdf.Dict{
		"Subtype": pdf.Name("Form"), "BBox": pdf.Array{0, 0, 600, 800}, "Resources": resources,
	}}
	w.Set(resources, pdf.Dict{
		"XObject": pdf.Dict{"A": newImage("image A"), "B": newImage("image B"), "Layer": layer},
		"Font":    pdf.Literal("<</F <</Type /Font /Subtype /Type1 /BaseFont /Helvetica>>>>"),
	})
	tree := w.Reserve()
	var kids pdf.Array
	for _, content := range contents {
		dict := pdf.Dict{"Type": pdf.Name("Page"), "Parent": tree, "Contents": &pdf.Stream{Data: []byte(content)}}
		for key, value := range page {
			dict[key] = value
		}
		kids = append(kids, w.Add(dict))
	}
	w.Set(tree, pdf.Dict{"Type": pdf.Name("Pages"), "Kids": kids, "Count": len(kids), "Resources": resources, "MediaBox": pdf.Array{0, 0, 600, 800}})
	catalogue := pdf.Dict{"Type": pdf.Name("Catalog"), "Pages": tree}
	for key, value := range root {
		catalogue[key] = value
	}
	if err := w.Close(w.Add(catalogue), nil); err != nil {
		panic(err)
	}
	return out.Bytes()
}
