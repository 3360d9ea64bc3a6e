package reader_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"image"
	"image/jpeg"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/cache"
)

// countingCache is an extract.RegionCache that counts the regions that had to be read.
type countingCache struct {
	entries map[[sha256.Size]byte][]byte
	misses  int
}

func (c *countingCache) Get(key [sha256.Size]byte) ([]byte, bool) {
	value, found := c.entries[key]
	return value, found
}

func (c *countingCache) Put(key [sha256.Size]byte, value []byte) {
	if c.entries == nil {
		c.entries = map[[sha256.Size]byte][]byte{}
	}
	c.entries[key], c.misses = value, c.misses+1
}

// read returns the first page of file, and its words and overlays as one text. It resets the count of misses first.
func (c *countingCache) read(t *testing.T, r *reader.Reader, file []byte) (page doc.Page, text string) {
	t.Helper()
	in := input(file)
	in.Regions, c.misses = c, 0
	words, err := r.Words(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	page = words.Reading.Pages[0]
	for _, w := range page.Words {
		text += w.Text + " "
	}
	return page, text + strings.Join(page.Overlays, " ")
}

// imageOf returns the bottom left corner of a page with the given content as a JPEG. The size is in points.
func imageOf(t *testing.T, r *reader.Reader, content string, width, height int) []byte {
	t.Helper()
	file, err := r.PageImage(t.Context(), input(onePagePDF{content: content}.bytes(t)), 1, 0, 0)
	if err != nil {
		t.Fatal(err)
	}
	page, err := jpeg.Decode(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	b := page.Bounds()
	corner := page.(*image.YCbCr).SubImage(image.Rect(0, b.Dy()-height*b.Dy()/842, width*b.Dx()/595, b.Dy()))
	var out bytes.Buffer
	if err := jpeg.Encode(&out, corner, &jpeg.Options{Quality: 90}); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// paymentSlip returns an image of 300 x 90 points with an account number on an uneven background.
func paymentSlip(t *testing.T, r *reader.Reader, account string) []byte {
	t.Helper()
	var background string
	for x := 0; x < 300; x += 10 {
		background += fmt.Sprintf("1 %.3f 0.9 rg %d 0 10 90 re f\n", 0.92+float64(x)/4000, x)
	}
	return imageOf(t, r, background+stampText("Kontonummer "+account, "0 0 0", 9, 0, 20, 60), 300, 90)
}

// invoiceWithSlip returns an invoice that shows slip at the height y, and then paints more.
func invoiceWithSlip(t *testing.T, slip []byte, y float64, more string) []byte {
	t.Helper()
	return onePagePDF{content: fmt.Sprintf("q 300 0 0 90 60 %g cm /I Do Q\n", y) + invoiceText() + more, image: slip}.bytes(t)
}

func TestRepeatedImageIsReadOnce(t *testing.T) {
	t.Parallel()
	r, warm := openReader(t), &countingCache{}
	slip, black := paymentSlip(t, r, "4471902385"), "0 0 0"
	if _, text := warm.read(t, r, invoiceWithSlip(t, slip, 100, "")); !strings.Contains(text, "4471902385") || warm.misses == 0 {
		t.Fatalf("text %q after %d misses; want the account number from OCR", text, warm.misses)
	}
	annotated := func(appearance string) []byte {
		return onePagePDF{
			content: "q 300 0 0 90 60 100 cm /I Do Q\n" + invoiceText(), image: slip,
			annotation: "<</Subtype/Stamp/Rect[0 0 595 842]/AP<</N 6 0 R>>>>", appearance: appearance,
		}.bytes(t)
	}
	// The font H draws digits, but the text layer has zero-width spaces for them.
	unlisted := onePagePDF{
		content: "q 300 0 0 90 60 100 cm /I Do Q\n" + invoiceText() + "BT /H 11 Tf 80 125 Td (Konto 55667788) Tj ET", image: slip,
		appearance: "1 begincodespacerange <00> <ff> endcodespacerange 4 beginbfchar <35> <200b> <36> <200b> <37> <200b> <38> <200b> endbfchar",
	}.bytes(t)
	unlisted = bytes.Replace(unlisted, []byte("/Font<<"), []byte("/Font<</H<</Type/Font/Subtype/Type1/BaseFont/Helvetica/ToUnicode 6 0 R>>"), 1)
	for name, tc := range map[string]struct {
		file         []byte
		want, absent string
		cached       bool
	}{
		"moved":           {file: invoiceWithSlip(t, slip, 131.17, ""), want: "4471902385", cached: true},
		"under text":      {file: invoiceWithSlip(t, slip, 100.4, stampText("Betrag 416,50", black, 10, 0, 80, 125)), want: "4471902385", cached: true},
		"another digit":   {file: invoiceWithSlip(t, paymentSlip(t, r, "4471902386"), 100, ""), want: "4471902386", absent: "4471902385"},
		"stamp":           {file: annotated(stampText("BEZAHLT", "0.85 0.1 0.1", 20, 0, 200, 115)), want: "BEZAHLT"},
		"pasted over":     {file: annotated("1 g 70 150 250 25 re f\n" + stampText("Kontonummer 9930017", black, 9, 0, 80, 160)), want: "9930017", absent: "4471902385"},
		"unlisted digits": {file: unlisted, want: "55667788"},
	} {
		page, text := warm.read(t, r, tc.file)
		if !strings.Contains(text, tc.want) || tc.absent != "" && strings.Contains(text, tc.absent) || tc.cached != (warm.misses == 0) {
			t.Errorf("%s: %d misses, text %q; want %+v", name, warm.misses, text, []any{tc.want, tc.absent, tc.cached})
		}
		cold, _ := (&countingCache{}).read(t, r, tc.file)
		if diff := cmp.Diff(cold, page); diff != "" {
			t.Errorf("%s: the result depends on the cache:\n%s", name, diff)
		}
	}
}

func TestRepeatedPageOfTermsIsReadOnce(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r, warm := openReader(t), &countingCache{}
	terms := imageOf(t, r, invoiceText(), 595, 842)
	withFooter := func(footer string) []byte {
		return onePagePDF{content: "q 595 0 0 842 0 0 cm /I Do Q\n" + footer, image: terms}.bytes(t)
	}
	warm.read(t, r, withFooter(stampText("Kundennummer 880123", "0 0 0", 9, 0, 60, 60)))
	file := withFooter(stampText("Kundennummer 7754", "0 0 0", 9, 0, 60, 60))
	page, text := warm.read(t, r, file)
	if page.Source != doc.FromOCR || warm.misses > 0 || !strings.Contains(text, "416,50") || !strings.Contains(text, "Kundennummer 7754") {
		t.Errorf("source %s, %d misses, text %q; want the cached image and the new footer", page.Source, warm.misses, text)
	}
	cold, _ := (&countingCache{}).read(t, r, file)
	if diff := cmp.Diff(cold, page); diff != "" {
		t.Errorf("the result depends on the cache:\n%s", diff)
	}
	_, text = warm.read(t, r, withFooter("1 g 485 415 100 14 re f\n"+stampText("999,00 EUR", "0 0 0", 10, 0, 490, 420)))
	if !strings.Contains(text, "999,00") || strings.Contains(text, "416,50") {
		t.Errorf("text %q; want only the total that was pasted over the image", text)
	}
}

func TestImagesAreCachedWithTheirDocument(t *testing.T) {
	t.Parallel()
	db, err := cache.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	slip := paymentSlip(t, openReader(t), "4471902385")
	count := 0
	// stores reads another invoice with a new Reader, as after a restart, and reports whether that stored regions under its digest.
	stores := func(password string, languages ...string) (digest string, stored bool) {
		r, err := reader.Open(reader.Config{Parallel: 1, Cache: db.Values(), Languages: languages})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = r.Close() }()
		file := invoiceWithSlip(t, slip, 100, stampText(fmt.Sprint("Auftrag ", count), "0 0 0", 9, 0, 400, 700))
		count++
		in := input(file)
		in.SHA256, in.Password = fmt.Sprintf("%x", sha256.Sum256(file)), password
		if _, err := r.Words(t.Context(), in); err != nil {
			t.Fatal(err)
		}
		_, stored = db.Values().Any(cache.Regions, in.SHA256+"/")
		return in.SHA256, stored
	}
	if _, stored := stores("secret"); stored {
		t.Error("regions of a password-protected file are stored")
	}
	first, stored := stores("")
	if !stored {
		t.Fatal("no region is stored")
	}
	if _, stored := stores(""); stored {
		t.Error("the image is read again after a restart")
	}
	if _, stored := stores("", "de"); !stored {
		t.Error("the image is not read again with other languages")
	}
	if err := db.Values().Forget(cache.Regions, first+"/"); err != nil {
		t.Fatal(err)
	}
	if _, stored := stores(""); !stored {
		t.Error("the image is still cached after its document was erased")
	}
}

func TestObjectsOnTopOfTheTextAreCounted(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	const paint = "q 300 0 0 90 60 100 cm /I Do Q\n"
	blot := imageOf(t, r, "0.8 0 0 rg 10 10 200 40 re f\n", 300, 90)
	for name, tc := range map[string]struct {
		file onePagePDF
		want int
	}{
		"image below the text": {onePagePDF{content: paint + invoiceText(), image: blot}, 0},
		"image on top":         {onePagePDF{content: invoiceText() + paint, image: blot}, 1},
		"annotation":           {onePagePDF{content: invoiceText(), annotation: "<</Subtype/Ink/Rect[60 100 360 190]>>"}, 1},
	} {
		if page, _ := (&countingCache{}).read(t, r, tc.file.bytes(t)); page.OverlayObjects != tc.want {
			t.Errorf("%s: %d objects, want %d", name, page.OverlayObjects, tc.want)
		}
	}
}

func TestTextIsNoOverlayIfAllTextIsLarge(t *testing.T) {
	t.Parallel()
	content := stampText("REFUSED", "0 0 0", 40, 0, 60, 100)
	for line := range 12 {
		content += stampText("One bag of apples", "0 0 0", 24, 0, 60, float64(780-40*line))
	}
	page, _ := (&countingCache{}).read(t, openReader(t), onePagePDF{content: content}.bytes(t))
	if diff := cmp.Diff([]string{"REFUSED"}, page.Overlays); diff != "" {
		t.Errorf("overlays (-want +got):\n%s", diff)
	}
}
