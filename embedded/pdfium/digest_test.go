package pdfium

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"image"
	"strings"
	"testing"
)

// imagePage is a page of 200 x 100 points. Its content may paint the image /I and the form /X, which paints /I.
type imagePage struct {
	content, annotation, resources string
	entries                        string // of the image's dictionary, in which "MASK" refers to a second image
	first, mask                    byte   // the first byte of each image
	padding                        int    // objects before the images
}

const (
	paintImage = "q 150 0 0 70 20.3 10.6 cm /I Do Q\n"
	greyImage  = "/ColorSpace/DeviceGray/BitsPerComponent 8"
)

func (p imagePage) source() Source {
	stream := func(entries, data string) string {
		return fmt.Sprintf("<<%s/Length %d>>\nstream\n%s\nendstream", entries, len(data), data)
	}
	picture := func(entries string, first, step byte) string {
		pixels := make([]byte, 300*200)
		for i := range pixels {
			pixels[i] = first + byte(i%251)*step
		}
		return stream("/Subtype/Image/Width 300/Height 200/Filter/ASCIIHexDecode"+entries, fmt.Sprintf("%x>", pixels))
	}
	n := 5 + p.padding
	objects := []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Count 1/Kids[3 0 R]>>",
		fmt.Sprintf("<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 100]/Contents 4 0 R/Annots[%s]/Resources<</XObject<</I %d 0 R/X %d 0 R>>"+
			"/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>%s>>>>", p.annotation, n, n+2, p.resources),
		stream("", cmp.Or(p.content, paintImage)),
	}
	for range p.padding {
		objects = append(objects, "null")
	}
	objects = append(objects, picture(strings.ReplaceAll(cmp.Or(p.entries, greyImage), "MASK", fmt.Sprint(n+1, " 0 R")), p.first, 1),
		picture(greyImage, p.mask, 3), stream("/Subtype/Form/BBox[0 0 120 100]", paintImage))
	var b bytes.Buffer
	b.WriteString("%PDF-1.7\n")
	xref := fmt.Sprintf("xref\n0 %d\n0000000000 65535 f \n", len(objects)+1)
	for i, object := range objects {
		xref += fmt.Sprintf("%010d 00000 n \n", b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	fmt.Fprintf(&b, "%strailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", xref, len(objects)+1, b.Len())
	return Source{R: bytes.NewReader(b.Bytes()), Size: int64(b.Len())}
}

func (p imagePage) open(t *testing.T, e *Engine) *Document {
	t.Helper()
	d, err := e.Open(t.Context(), p.source())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close() })
	return d
}

func textAt(x, y int, text string) string {
	return fmt.Sprintf("BT /F 9 Tf %d %d Td (%s) Tj ET\n", x, y, text)
}

// differentPages returns pages that all look different around the image, and have a digest.
func differentPages() map[string]imagePage {
	const stencil, palette = "/ImageMask true/BitsPerComponent 1", "/BitsPerComponent 1/ColorSpace[/Indexed/DeviceGray 1<%s>]"
	return map[string]imagePage{
		"plain":             {},
		"other pixels":      {first: 1},
		"moved":             {content: "1 0 0 1 0.4 0 cm " + paintImage},
		"decode array":      {entries: greyImage + "/Decode[1 0]"},
		"palette":           {entries: fmt.Sprintf(palette, "00ff")},
		"other palette":     {entries: fmt.Sprintf(palette, "00c0")},
		"soft mask":         {entries: greyImage + "/SMask MASK"},
		"other soft mask":   {entries: greyImage + "/SMask MASK", mask: 1},
		"colour key":        {entries: greyImage + "/Mask[0 99]"},
		"image mask":        {entries: stencil},
		"other image mask":  {entries: stencil, first: 1},
		"grey image mask":   {entries: stencil, content: "0.5 g " + paintImage},
		"clipped":           {content: "30 20 50 50 re W n " + paintImage},
		"in a form":         {content: "/X Do"},
		"in a moved form":   {content: "1 0 0 1 3 0 cm /X Do"},
		"drawing above":     {content: paintImage + "40 30 5 5 re f"},
		"other drawing":     {content: paintImage + "41 30 5 5 re f"},
		"stroked drawing":   {content: paintImage + "40 30 5 5 re S"},
		"drawing below":     {content: "40 30 5 5 re f " + paintImage},
		"below a mask":      {content: "0.3 g 0 30 200 9 re f " + paintImage, entries: greyImage + "/SMask MASK"},
		"text":              {content: paintImage + textAt(40, 40, "1234")},
		"other text":        {content: paintImage + textAt(40, 40, "1324")},
		"text below":        {content: textAt(40, 40, "1234") + paintImage},
		"between two tiles": {content: paintImage + "0 50 200 9 re f 1 0 0 1 20 15 cm " + paintImage + textAt(40, 40, "1234")},
	}
}

// pagesWithoutDigest returns pages with something that a digest would not cover.
func pagesWithoutDigest() map[string]imagePage {
	const invert = "<</FunctionType 2/Domain[0 1]/C0[1]/C1[0]/N 1>>"
	withState := func(entries string) imagePage {
		return imagePage{content: "/G gs " + paintImage, resources: "/ExtGState<</G<<" + entries + ">>>>"}
	}
	return map[string]imagePage{
		"no image":          {content: "40 30 5 5 re f"},
		"annotation":        {annotation: "<</Subtype/Square/Rect[30 30 60 60]/IC[0]>>"},
		"transparent":       withState("/ca 0.5"),
		"blend mode":        withState("/BM/Difference"),
		"transfer function": withState("/TR" + invert),
		"optional content":  {entries: greyImage + "/OC<</Type/OCG/Usage<</View<</ViewState/OFF>>>>>>"},
		"clipped by text":   {content: "7 Tr " + textAt(40, 40, "1234") + paintImage},
		"detailed drawing":  {content: paintImage + strings.Repeat("40 30 5 5 re ", 400) + "f"},
		"inline image":      {content: "150 0 0 70 20 10 cm BI /W 1 /H 1 /CS /G /BPC 8 /F /AHx ID 00> EI"},
	}
}

func TestDigestView(t *testing.T) {
	e := start(t, Config{})
	digest := func(p imagePage, layer Layer) string {
		t.Helper()
		sum, err := p.open(t, e).DigestView(t.Context(), 0, View{Width: 400, Height: 200, Region: image.Rect(30, 30, 350, 190), Layer: layer})
		if err != nil {
			t.Fatal(err)
		}
		return string(sum)
	}
	seen := map[string]string{"": "a view without a digest"}
	for name, p := range differentPages() {
		sum := digest(p, AllObjects)
		if other, ok := seen[sum]; ok {
			t.Errorf("%s has the same digest as %s", name, other)
		}
		seen[sum] = name
	}
	for name, p := range pagesWithoutDigest() {
		if digest(p, AllObjects) != "" {
			t.Errorf("%s has a digest", name)
		}
	}
	for want, p := range map[string]imagePage{
		"soft mask": {entries: greyImage + "/SMask MASK", padding: 3},
		"plain":     {content: textAt(20, 92, "1234") + "0 0 3 3 re f " + paintImage, annotation: "<</Subtype/Link/Rect[30 30 60 60]>>"},
	} {
		if got := seen[digest(p, AllObjects)]; got != want {
			t.Errorf("another file that shows %s has the digest of %q", want, got)
		}
	}
	if pages := differentPages(); digest(pages["text"], Graphics) != digest(pages["other text"], Graphics) {
		t.Error("the digest of the graphics depends on the text")
	}
}

type tileMap map[[sha256.Size]byte][]byte

func (m tileMap) Get(key [sha256.Size]byte) ([]byte, bool) { return m[key], m[key] != nil }
func (m tileMap) Put(key [sha256.Size]byte, tile []byte)   { m[key] = tile }

func TestTilesDoNotChangeThePage(t *testing.T) {
	e, tiles := start(t, Config{}), tileMap{}
	render := func(d *Document, cache TileCache) *image.Gray {
		t.Helper()
		img, err := d.RenderView(t.Context(), 0, View{Width: 400, Height: 200, Region: image.Rect(0, 0, 400, 200), Gray: true, Tiles: cache})
		if err != nil {
			t.Fatal(err)
		}
		return img.(*image.Gray)
	}
	for _, pages := range []map[string]imagePage{differentPages(), pagesWithoutDigest()} {
		for name, p := range pages {
			d := p.open(t, e)
			cold, warm := render(d, tiles), render(d, tiles)
			if want := render(d, nil); !bytes.Equal(cold.Pix, want.Pix) || !bytes.Equal(warm.Pix, want.Pix) {
				t.Errorf("%s: tiles change the page", name)
			}
		}
	}
	for _, tile := range tiles {
		for i := range tile {
			tile[i] = 77
		}
	}
	later := imagePage{content: textAt(20, 92, "4711") + paintImage + textAt(40, 40, "4712"), padding: 1}
	if got := render(later.open(t, e), tiles).GrayAt(300, 60).Y; got != 77 {
		t.Errorf("a repeated image has the brightness %d, want that of its tile", got)
	}
}
