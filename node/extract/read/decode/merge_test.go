package decode_test

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// assemble returns the PDF of some pages of files. pages has pairs of a file's index and a page number.
func assemble(t *testing.T, limits decode.Limits, files [][]byte, pages ...int) ([]byte, error) {
	t.Helper()
	var sources []decode.Source
	for i, b := range files {
		s := decode.Source{Input: decode.Input{Name: fmt.Sprint("file ", i), R: bytes.NewReader(b), Size: int64(len(b))}, Kind: decode.KindPDF}
		if !bytes.HasPrefix(b, []byte("%PDF")) {
			s.Kind = open(t, b).Kind
		}
		sources = append(sources, s)
	}
	var list []decode.SourcePage
	for pair := range slices.Chunk(pages, 2) {
		list = append(list, decode.SourcePage{Source: pair[0], Page: pair[1]})
	}
	r, err := decode.Assemble(sources, list, limits, port{engine}, "joined.pdf").Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}

func mustAssemble(t *testing.T, files [][]byte, pages ...int) []byte {
	t.Helper()
	b, err := assemble(t, decode.Limits{}, files, pages...)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func pageOf(t *testing.T, b []byte, n int) (*decode.Page, image.Image) {
	t.Helper()
	p, err := open(t, b).Page(t.Context(), n)
	if err != nil {
		t.Fatal(err)
	}
	img, err := p.Image(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return p, img
}

func saying(text string) page { return page{text: "BT /F 12 Tf 50 700 Td (" + text + ") Tj ET"} }

// inflated returns a PDF together with the data of its compressed streams.
func inflated(b []byte) string {
	all := string(b)
	for _, rest := range bytes.Split(b, []byte("stream\n")) {
		if z, err := zlib.NewReader(bytes.NewReader(rest)); err == nil {
			data, _ := io.ReadAll(z)
			all += string(data)
		}
	}
	return all
}

// difference returns the mean difference between the colours of two images of one size, from 0 to 255.
func difference(t *testing.T, a, b image.Image) float64 {
	t.Helper()
	if a.Bounds().Size() != b.Bounds().Size() {
		t.Fatalf("the image has %v pixels, want %v", a.Bounds().Size(), b.Bounds().Size())
	}
	sum := 0
	for y := range a.Bounds().Dy() {
		for x := range a.Bounds().Dx() {
			p, q := color.RGBAModel.Convert(a.At(x, y)).(color.RGBA), color.RGBAModel.Convert(b.At(x, y)).(color.RGBA)
			for _, d := range []int{int(p.R) - int(q.R), int(p.G) - int(q.G), int(p.B) - int(q.B)} {
				sum += max(d, -d)
			}
		}
	}
	return float64(sum) / float64(3*a.Bounds().Dx()*a.Bounds().Dy())
}

func TestAssemble_MixesFormats(t *testing.T) {
	files := [][]byte{pdf(saying("First page"), saying("Second page"))}
	for _, name := range []string{"fax.tif", "small.png", "turned.jpg", "cmyk.jpg", "small.webp", "office/contract.docx"} {
		files = append(files, fixture(t, name))
	}
	pages := []int{0, 2, 1, 1, 2, 1, 3, 1, 4, 1, 5, 1, 6, 1, 0, 1}
	joined := mustAssemble(t, files, pages...)
	if f := open(t, joined); f.NumPages != 8 || len(f.Warnings) > 0 {
		t.Fatalf("%d pages with the warnings %q, want 8 and none", f.NumPages, f.Warnings)
	}
	for n := 1; n <= 8; n++ {
		got, shown := pageOf(t, joined, n)
		want, original := pageOf(t, files[pages[2*n-2]], pages[2*n-1])
		if d := difference(t, shown, original); d > 3 {
			t.Errorf("page %d differs from its source by %.1f", n, d)
		}
		if pages[2*n-2] == 0 && (!got.TextOK || texts(got) != texts(want)) {
			t.Errorf("page %d has the text %q, want %q", n, texts(got), texts(want))
		}
	}
	slices.Reverse(files)
	for i := 0; i < len(pages); i += 2 {
		pages[i] = len(files) - 1 - pages[i]
	}
	if !bytes.Equal(joined, mustAssemble(t, files, pages...)) {
		t.Error("the same pages gave other bytes from another list of files")
	}
}

// The ID is fixed, because the same pages of another upload become a second document if their bytes change. These are the
// bytes of Go 1.27, with which the released packages are built.
func TestAssemble_HasAFixedID(t *testing.T) {
	joined := mustAssemble(t, [][]byte{fixture(t, "shared-images.pdf"), fixture(t, "fax.tif"), fixture(t, "turned.jpg"), fixture(t, "small.png")}, 0, 2, 1, 1, 2, 1, 3, 1)
	if id := doc.IDFromDigest(sha256.Sum256(joined)); id != "zn4ynbr5ch6eptw0vrjk16tvw0" {
		t.Errorf("the ID is %s", id)
	}
	fax := mustAssemble(t, [][]byte{fixture(t, "small.png"), fixture(t, "fax.tif")}, 1, 1)
	if id := doc.IDFromDigest(sha256.Sum256(fax)); id != "0f7prsz57kx0jzgc1n6tms1cvf" {
		t.Errorf("the ID of a TIFF's page is %s", id)
	}
}

func TestAssemble_KeepsThePixelsOfImages(t *testing.T) {
	img := image.NewRGBA(image.Rect(0, 0, 240, 160))
	for y := range 160 {
		for x := range 240 {
			img.Set(x, y, color.RGBA{uint8(x), uint8(y), uint8((x + y) / 2), 255})
		}
	}
	var lossless, photo bytes.Buffer
	png.Encode(&lossless, img)
	jpeg.Encode(&photo, img, nil)
	for orientation := byte(1); orientation <= 8; orientation++ {
		// JFIF states 1,200 dpi, and EXIF the orientation.
		head := "\xff\xd8\xff\xe0\x00\x10JFIF\x00\x01\x01\x01\x04\xb0\x04\xb0\x00\x00" +
			"\xff\xe1\x00\x22Exif\x00\x00MM\x00\x2a\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00" + string(orientation) + "\x00\x00\x00\x00\x00\x00"
		turned := append([]byte(head), photo.Bytes()[2:]...)
		joined := mustAssemble(t, [][]byte{turned, lossless.Bytes()}, 0, 1, 1, 1)
		_, got := pageOf(t, joined, 1)
		_, want := pageOf(t, turned, 1)
		if d := difference(t, got, want); d > 2 || !bytes.Contains(joined, turned) {
			t.Errorf("orientation %d: the JPEG was encoded again, or differs by %.1f", orientation, d)
		}
		if _, got := pageOf(t, joined, 2); difference(t, got, img) != 0 {
			t.Error("the PNG lost quality")
		}
	}
}

// filledForm returns a PDF of two pages that each have a field and a note, and that refer to each other in several ways.
func filledForm(first, second string) []byte {
	const widget = "<</Type /Annot /Subtype /Widget /F 4 /Rect [50 500 300 520] /P %d 0 R /Parent %d 0 R>>"
	one, two := saying("Page "+first), saying("Page "+second)
	one.dict, two.dict = "/Annots [19 0 R 23 0 R 25 0 R] /B [26 0 R]", "/Annots [20 0 R 24 0 R]"
	return pdfWith("/AcroForm <</Fields [18 0 R] /NeedAppearances true /DA (/F 12 Tf 0 g) /DR <</Font <</F 3 0 R>>>>>>", []string{
		"<</T (customer) /Kids [21 0 R 22 0 R]>>",
		fmt.Sprintf(widget, 10, 21), fmt.Sprintf(widget, 14, 22),
		"<</T (name) /FT /Tx /V (Value " + first + ") /Parent 18 0 R /Kids [19 0 R]>>",
		"<</T (town) /FT /Tx /V (Value " + second + ") /Parent 18 0 R /Kids [20 0 R]>>",
		"<</Type /Annot /Subtype /Text /Rect [400 500 420 520] /Contents (Note " + first + ") /IRT 24 0 R>>",
		"<</Type /Annot /Subtype /Text /Rect [400 500 420 520] /Contents (Note " + second + ")>>",
		"<</Type /Annot /Subtype /Link /Rect [0 0 9 9] /Dest [14 0 R /Fit]>>",
		"<</Type /Bead /P 14 0 R>>",
	}, one, two)
}

func TestAssemble_KeepsFormsAndNotesOfItsPagesOnly(t *testing.T) {
	joined := mustAssemble(t, [][]byte{filledForm("Anna", "Secret"), filledForm("Berta", "Carla"), fixture(t, "shared-images.pdf")}, 0, 1, 1, 2, 1, 1, 2, 1)
	for i, want := range []string{"customer.name=Value Anna", "form2.customer.town=Value Carla", "form2.customer.name=Value Berta"} {
		if p, _ := pageOf(t, joined, i+1); len(p.Fields) != 1 || p.Fields[0].Name+"="+p.Fields[0].Value != want {
			t.Errorf("page %d has the fields %+v, want %s", i+1, p.Fields, want)
		}
	}
	content := inflated(joined)
	for text, want := range map[string]bool{"Page Anna": true, "Note Anna": true, "Note Carla": true, "Secret": false, "11 11 11 11": true, "22 22 22 22": false} {
		if strings.Contains(content, text) != want {
			t.Errorf("the file contains %q: %v", text, !want)
		}
	}
}

func TestAssemble_KeepsLayersHidden(t *testing.T) {
	for _, config := range []string{"/OFF [14 0 R]", "/BaseState /OFF"} {
		layered := pdfWith("/OCProperties <</OCGs [14 0 R] /D <<"+config+">>>>", []string{"<</Type /OCG /Name (Draft)>>"},
			page{text: "500 0 0 500 0 0 cm /I Do", image: strings.Replace(gray(64, 64), "/Subtype", "/OC 14 0 R /Subtype", 1)})
		_, want := pageOf(t, layered, 1)
		if _, got := pageOf(t, mustAssemble(t, [][]byte{pdf(saying("Cover")), layered}, 0, 1, 1, 1), 2); ink(want) != 0 || ink(got) != 0 {
			t.Errorf("%s: %.3f of the page is ink, and %.3f in the source", config, ink(got), ink(want))
		}
	}
}

func TestAssemble_CarriesDamageOver(t *testing.T) {
	whole, fax, photo := cutPDF(1), fixture(t, "fax.tif"), fixture(t, "turned.jpg")
	order := map[byte]binary.ByteOrder{'I': binary.LittleEndian, 'M': binary.BigEndian}[fax[0]]
	directory := order.Uint32(fax[4:])
	order.PutUint32(fax[directory+2+12*uint32(order.Uint16(fax[directory:])):], 1<<24)
	for name, b := range map[string][]byte{"PDF": whole[:bytes.Index(whole, []byte("18 0 obj"))], "TIFF": fax, "JPEG": photo[:len(photo)-20]} {
		joined := mustAssemble(t, [][]byte{whole, b}, 0, 1, 1, 1)
		for step, result := range map[string][]byte{
			"joined": joined, "joined again": mustAssemble(t, [][]byte{whole, joined}, 0, 1, 1, 2), "split": mustAssemble(t, [][]byte{joined}, 0, 2),
		} {
			if got := open(t, result).WarningDetails; len(got) != 1 || got[0].Code != doc.WarnPDFDamaged {
				t.Errorf("a damaged %s, %s, has the warnings %v", name, step, got)
			}
		}
	}
}

func TestAssemble_Refuses(t *testing.T) {
	text, fax := pdf(saying("One")), fixture(t, "fax.tif")
	for name, c := range map[string]struct {
		second []byte
		page   int
		limits decode.Limits
		want   string
	}{
		"a password":     {fixture(t, "encrypted.pdf"), 1, decode.Limits{}, "file 1 cannot be joined: it has a password"},
		"a missing page": {text, 2, decode.Limits{}, "file 1 cannot be joined: there is no page 2"},
		"too many pages": {text, 1, decode.Limits{MaxPages: 1}, "the limit is 1"},
		"too many bytes": {fax, 1, decode.Limits{MaxUnpacked: 1100}, "would be larger"},
	} {
		if _, err := assemble(t, c.limits, [][]byte{text, c.second}, 0, 1, 1, c.page); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}
