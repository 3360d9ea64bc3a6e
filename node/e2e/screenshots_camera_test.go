package e2e_test

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

const (
	screenshotWidth    = 1366      // a narrower window hides the labels in the header
	maxScreenshotBytes = 150 << 10 // the binary embeds the manual
)

// machineDetail matches a text that differs between machines, or is secret.
var machineDetail = regexp.MustCompile(`127\.0\.0\.1|localhost|/tmp/|token=|TestScreenshots`)

// camera operates a new node in the browser, and saves images for the manual.
type camera struct {
	*editorSession
	folder string
}

// newCamera starts a node, and signs in as its admin, in British English and with the light theme.
func newCamera(t *testing.T, folder string) camera {
	t.Helper()
	b, p := openTab(t, deadline.Journey), newProcess(t)
	p.configure("[cluster]\nname = \"recto-1\"\nlisten = \"" + p.peer + "\"\n")
	p.start()
	p.ready()
	c := camera{&editorSession{tab: b, p: p, origin: "http://" + p.addr}, folder}
	light := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "light"}}}
	if _, err := chromedp.Call(c.ctx, emulation.SetEmulatedMedia, light); err != nil {
		t.Fatal(err)
	}
	british := emulation.SetUserAgentOverrideParams{UserAgent: eval[string](b, `navigator.userAgent`), AcceptLanguage: "en-GB,en"}
	if _, err := chromedp.Call(c.ctx, emulation.SetUserAgentOverride, british); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			c.shot("failed-" + filepath.Base(t.Name()))
		}
	})
	c.signUp(p, c.origin)
	p.ask(http.MethodPut, "/api/v1/users/anna", `{"display_name":"Anna Berg"}`, http.StatusNoContent, nil)
	c.resize(800)
	return c
}

func (c camera) clerk() *clerk { return &clerk{c.tab, c.p, c.origin} }

func (c camera) resize(height int64) {
	c.t.Helper()
	c.do("resize the window", chromedp.EmulateViewport(screenshotWidth, height))
}

// readVisibleText is a JavaScript function that returns the texts and the values of controls that begin in an area of the
// window, and are not scrolled out of view.
const readVisibleText = `(left, top, right, bottom) => {
	const texts = [], range = document.createRange(), walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	const add = (element, box, text) => {
		const [x, y] = [box.left + 2, box.top + Math.min(box.height / 2, 8)];
		const isInside = box.width > 1 && x >= left && x < right && y >= top && y < bottom;
		if (isInside && document.elementsFromPoint(x, y).includes(element)) texts.push(text);
	};
	while (walker.nextNode()) {
		range.selectNodeContents(walker.currentNode);
		add(walker.currentNode.parentElement, range.getBoundingClientRect(), walker.currentNode.data);
	}
	for (const control of document.querySelectorAll('input:not([type=checkbox], [type=radio]), textarea, select')) {
		add(control, control.getBoundingClientRect(), control.selectedOptions?.[0]?.text ?? control.value);
	}
	return texts.join(' ').replace(/\s+/g, ' ');
}`

// areImagesDrawn is a JavaScript expression that is true once the fonts, and the images in the window, have been loaded.
const areImagesDrawn = `document.fonts.status === 'loaded' && [...document.querySelectorAll('img, page-crop')].every((image) =>
	!image.checkVisibility() || image.getBoundingClientRect().top > innerHeight || image.naturalWidth > 0 || image.isDrawn)`

// save writes an image of the whole window. It fails unless the image shows each of the wanted texts.
func (c camera) save(name string, wanted ...string) {
	c.t.Helper()
	c.saveArea(name, image.Rect(0, 0, screenshotWidth, eval[int](c.tab, `innerHeight`)), wanted...)
}

// around returns the area of the window that contains an element, with a margin.
func (c camera) around(selector string) image.Rectangle {
	c.t.Helper()
	box := eval[[4]int](c.tab, fmt.Sprintf(`((box) => [box.left, box.top, box.right, box.bottom].map(Math.round))(
		document.querySelector(%q).getBoundingClientRect())`, selector))
	return image.Rect(box[0], box[1], box[2], box[3]).Inset(-12)
}

// saveArea is like save, for an area of the window.
func (c camera) saveArea(name string, area image.Rectangle, wanted ...string) {
	c.t.Helper()
	c.do("move the pointer away", chromedp.MouseEvent("mouseMoved", 0, 0))
	c.waitFor(areImagesDrawn)
	var text string
	var missing []string
	defer func() {
		if len(missing) > 0 {
			c.t.Logf("%s lacks %q, and shows: %s", name, missing, text)
		}
	}()
	c.p.within(deadline.Request, name+" shows the expected texts", func() bool {
		text = eval[string](c.tab, fmt.Sprintf(`(%s)(%d, %d, %d, %d)`, readVisibleText, area.Min.X, area.Min.Y, area.Max.X, area.Max.Y))
		missing = slices.DeleteFunc(slices.Clone(wanted), func(want string) bool { return strings.Contains(text, want) })
		return len(missing) == 0
	})
	if detail := machineDetail.FindString(text); detail != "" {
		c.t.Fatalf("%s shows %q, which does not belong in the manual: %s", name, detail, text)
	}
	content, err := c.capture(area)
	if err != nil {
		c.t.Fatalf("capture %s: %v", name, err)
	}
	if len(content) > maxScreenshotBytes {
		c.t.Fatalf("%s has %d bytes, want at most %d", name, len(content), maxScreenshotBytes)
	}
	if err := os.WriteFile(filepath.Join(c.folder, name), content, 0o644); err != nil {
		c.t.Fatal(err)
	}
}

// capture returns an area of the window as a PNG file with a palette, which is much smaller than the browser's file.
func (c camera) capture(area image.Rectangle) ([]byte, error) {
	content, err := chromedp.Run(c.ctx, chromedp.CaptureScreenshot())
	if err != nil {
		return nil, err
	}
	window, err := png.Decode(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	if !area.In(window.Bounds()) {
		return nil, fmt.Errorf("the area %v is outside the window %v", area, window.Bounds())
	}
	smooth := roundGreys(window, area)
	reduced := image.NewPaletted(area, choosePalette(smooth))
	draw.Draw(reduced, area, smooth, area.Min, draw.Src)
	var file bytes.Buffer
	err = (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&file, reduced)
	return file.Bytes(), err
}

// roundGreys returns a copy of an area with fewer shades of grey, because the noise of a scan compresses badly.
func roundGreys(from image.Image, area image.Rectangle) *image.RGBA {
	const step = 5 // divides 255, so white stays white
	rounded := image.NewRGBA(area)
	draw.Draw(rounded, area, from, area.Min, draw.Src)
	for pixel := range slices.Chunk(rounded.Pix, 4) {
		if pixel[0] == pixel[1] && pixel[1] == pixel[2] {
			grey := uint8((int(pixel[0]) + step/2) / step * step)
			pixel[0], pixel[1], pixel[2] = grey, grey, grey
		}
	}
	return rounded
}

// choosePalette returns up to 256 colours for an image. It repeatedly adds the colour whose pixels have the largest
// total error so far, so that large flat areas keep their exact colour.
func choosePalette(from *image.RGBA) color.Palette {
	type candidate struct {
		color.RGBA
		pixels, distance int
	}
	counts := map[color.RGBA]int{}
	for pixel := range slices.Chunk(from.Pix, 4) {
		counts[color.RGBA{R: pixel[0], G: pixel[1], B: pixel[2], A: pixel[3]}]++
	}
	var candidates []candidate
	for _, colour := range slices.SortedFunc(maps.Keys(counts), func(a, b color.RGBA) int {
		return cmp.Or(cmp.Compare(a.R, b.R), cmp.Compare(a.G, b.G), cmp.Compare(a.B, b.B))
	}) {
		candidates = append(candidates, candidate{colour, counts[colour], 3 * 255 * 255})
	}
	var palette color.Palette
	for len(palette) < min(256, len(candidates)) {
		next := slices.MaxFunc(candidates, func(a, b candidate) int { return cmp.Compare(a.pixels*a.distance, b.pixels*b.distance) })
		palette = append(palette, next.RGBA)
		for i, other := range candidates {
			r, g, b := int(other.R)-int(next.R), int(other.G)-int(next.G), int(other.B)-int(next.B)
			candidates[i].distance = min(other.distance, r*r+g*g+b*b)
		}
	}
	return palette
}
