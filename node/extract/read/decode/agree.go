package decode

import (
	"bytes"
	"context"
	"encoding/binary"
	"image"
	"math"
	"slices"
	"unicode"
)

// The text layer against the picture. The page is painted small, in grey, and
// each word must be seen there; and there must not be much to be seen that no
// word explains, or else the text is not all there is to read.
const (
	lookDPI      = 72
	lookPixels   = 2_000_000 // of the small picture
	contrast     = 24        // levels of brightness by which print differs from paper
	maxBroken    = 0.05      // share of characters without meaning
	maxUncovered = 0.35      // share of the ink that no word explains
	minChars     = 3
)

// layer is what came out of comparing.
type layer struct {
	words   []PDFWord // seen
	garbled []PDFWord // those of words that OCR must read
	dropped int
	angle   int // of most words
	blank   bool
	ok      bool
	partial bool      // the words are right, but images show much more; see Page.Overprint
	hidden  int       // number of hidden words
	small   *view     // the page as it was looked at; nil when nothing asked for it
	rest    []PDFRect // where something is written that no word explains
	doubts  []PDFRect // where the picture shows something else than the text says
	ticks   []checkbox

	tooManyTicks bool // see findCheckboxes
}

// agree compares a page's text layer with its picture.
func (p *pdfPages) agree(ctx context.Context, n int, src *PDFPage, fields []PDFField) (layer, error) {
	var l layer
	hidden := 0 // beyond what the text layer of a scan explains
	_, isScan := scan(src)
	for _, w := range src.Words {
		switch {
		case w.Misplaced && !w.Invisible, w.Invisible && !isScan:
			hidden++
			fallthrough
		case w.Invisible:
			l.dropped++
		default:
			l.words = append(l.words, w)
		}
	}
	if len(l.words) > 0 || len(fields) > 0 {
		small, err := p.look(ctx, n, src)
		if err != nil {
			return l, err
		}
		l.small = small
		visible, invisible := small.keepVisible(l.words)
		l.dropped, hidden = l.dropped+invisible, hidden+invisible
		l.words = slices.Concat(visible, small.formFieldWords(fields))
		share, rest := small.uncovered(l.words, src.Pictures)
		if share > maxUncovered && !isScan {
			share = min(share, small.uncoveredBesideWatermarks(src, l.words))
		}
		intact, garbled := splitGarbled(withoutWatermarks(l.words))
		if l.ok = readable(intact) && share <= maxUncovered; l.ok {
			l.garbled = garbled
			l.rest, l.doubts = rest, small.suspectRegions(intact, src.InkedBlanks)
			l.ticks, l.tooManyTicks = small.findCheckboxes(l.words, fields)
		} else {
			l.partial = len(src.Pictures) > 0 && len(fields) == 0 && isPlainText(l.words) && len(small.suspectRegions(l.words, src.InkedBlanks)) == 0
		}
	}
	if len(l.words) == 0 && len(src.Pictures) == 0 {
		blank, err := p.nothing(ctx, n, src)
		if err != nil {
			return l, err
		}
		l.blank = blank
	}
	l.hidden = hidden
	l.angle = mainAngle(l.words)
	return l, nil
}

// nothing says whether a page without words and pictures shows nothing.
func (p *pdfPages) nothing(ctx context.Context, n int, src *PDFPage) (bool, error) {
	small, err := p.look(ctx, n, src)
	if err != nil {
		return false, err
	}
	for _, g := range small.img.Pix[:small.img.Rect.Dy()*small.img.Stride] {
		if g < 255-contrast {
			return false, nil
		}
	}
	return true, nil
}

// readable says whether words have enough characters, and those a meaning.
func readable(words []PDFWord) bool {
	chars, broken := 0, 0
	for _, w := range words {
		broken += w.Broken
		for _, c := range w.Text {
			if unicode.IsLetter(c) || unicode.IsDigit(c) {
				chars++
			}
		}
	}
	return chars >= minChars && float64(broken) <= maxBroken*float64(chars+broken)
}

// mainAngle returns the angle that most characters have.
func mainAngle(words []PDFWord) int {
	var count [4]int
	for _, w := range words {
		count[w.Angle/90%4] += len(w.Text)
	}
	best := 0
	for i, n := range count {
		if n > count[best] {
			best = i
		}
	}
	return best * 90
}

// view is a small grey picture of a page.
type view struct {
	img   *image.Gray
	scale float64     // pixels a point
	fine  *image.Gray // the same twice as large, where the text has digits
}

func (p *pdfPages) look(ctx context.Context, n int, src *PDFPage) (*view, error) {
	dpi := float64(lookDPI)
	if most := math.Sqrt(lookPixels / (src.Width * src.Height / 72 / 72)); dpi > most {
		dpi = most
	}
	digits := slices.ContainsFunc(src.Words, func(w PDFWord) bool { return len(w.Digits) > 0 })
	w, h := pixels(src.Width, dpi), pixels(src.Height, dpi)
	if digits {
		w, h = 2*w, 2*h
	}
	img, err := p.d.Render(ctx, n-1, w, h, true)
	if err != nil {
		return nil, err
	}
	gray, ok := img.(*image.Gray)
	if !ok {
		gray = plainGray(img)
	}
	if digits {
		return &view{halved(gray), dpi / 72, gray}, nil
	}
	return &view{gray, dpi / 72, nil}, nil
}

// halved gives a picture of half the width and height.
func halved(img *image.Gray) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, img.Rect.Dx()/2, img.Rect.Dy()/2))
	for y := range out.Rect.Dy() {
		to := out.Pix[y*out.Stride : (y+1)*out.Stride]
		a, b := img.Pix[2*y*img.Stride:][:2*len(to)], img.Pix[(2*y+1)*img.Stride:][:2*len(to)]
		if y > 0 && bytes.Equal(a, img.Pix[(2*y-2)*img.Stride:][:len(a)]) && bytes.Equal(b, img.Pix[(2*y-1)*img.Stride:][:len(b)]) {
			copy(to, out.Pix[(y-1)*out.Stride:])
			continue
		}
		x := 0
		for ; len(a) >= 8 && len(b) >= 8; x, a, b = x+4, a[8:], b[8:] { // four pixels at a time, each in 16 bits
			const low = 0x00ff00ff00ff00ff
			upper, lower := binary.LittleEndian.Uint64(a), binary.LittleEndian.Uint64(b)
			if upper&lower == math.MaxUint64 {
				binary.LittleEndian.PutUint32(to[x:x+4], math.MaxUint32)
				continue
			}
			means := (upper&low + upper>>8&low + lower&low + lower>>8&low + 0x0002000200020002) >> 2 & low
			means |= means >> 8
			binary.LittleEndian.PutUint32(to[x:], uint32(means&0xffff|means>>16&0xffff0000))
		}
		for ; x < len(to); x, a, b = x+1, a[2:], b[2:] {
			to[x] = uint8((int(a[0]) + int(a[1]) + int(b[0]) + int(b[1]) + 2) / 4)
		}
	}
	return out
}

// box gives the pixels of r with a margin, cut at the edges.
func (v *view) box(r PDFRect, margin int) image.Rectangle {
	return image.Rect(
		int(r.X0*v.scale)-margin, int(r.Y0*v.scale)-margin,
		int(math.Ceil(r.X1*v.scale))+margin, int(math.Ceil(r.Y1*v.scale))+margin,
	).Intersect(v.img.Rect)
}

// points converts a rectangle from pixels of the view to points.
func (v *view) points(b image.Rectangle) PDFRect {
	s := v.scale
	return PDFRect{float64(b.Min.X) / s, float64(b.Min.Y) / s, float64(b.Max.X) / s, float64(b.Max.Y) / s}
}
