package decode_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

func countUnprinted(t *testing.T, p *decode.Page) int {
	t.Helper()
	img, err := p.Image(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return p.CountUnprinted(img)
}

func TestOnlyTextOnPrintIsAnOCRLayer(t *testing.T) {
	const scan = "q 595 0 0 842 0 0 cm /I Do Q "
	const layer = "BT 3 Tr /F 12 Tf 100 700 Td (Read by the scanner) Tj ET "
	for name, c := range map[string]struct {
		text string
		want int
	}{
		"on the print":    {scan + layer, 0},
		"below the image": {"BT /F 12 Tf 100 700 Td (Read by the scanner) Tj ET " + scan, 0},
		"in the margin":   {scan + layer + "BT /F 8 Tf 5 400 Td (Pay twice) Tj ET", 2},
		"off the page":    {scan + layer + "BT /F 8 Tf 100 -400 Td (Pay twice) Tj ET", 2},
	} {
		p := firstPage(t, pdf(page{text: c.text, image: gray(826, 1169)}))
		if got := countUnprinted(t, p); got != c.want || p.Dropped != 4+c.want {
			t.Errorf("%s: %d of %d dropped words are unprinted, want %d", name, got, p.Dropped, c.want)
		}
	}
}

func TestOCRLayersOfRealScansAreNotReported(t *testing.T) {
	testenv.Slow(t)
	files, err := filepath.Glob(filepath.Join(testenv.Data(t, "my_receipts", "docs"), "*.pdf"))
	if err != nil {
		t.Fatal(err)
	}
	layers := 0
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			content, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if p := firstPage(t, content); p.Dropped > 0 {
				layers++
				if count := countUnprinted(t, p); count > 0 || len(p.Warnings) > 0 {
					t.Errorf("%d unprinted words, warnings %q", count, p.Warnings)
				}
			}
		})
	}
	if layers == 0 {
		t.Error("no scan has an OCR layer")
	}
}
