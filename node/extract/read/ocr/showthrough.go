package ocr

import (
	"context"
	"image"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// Show-through is the print on the other side of a sheet. OCR would read it as amounts or as another script, and may turn
// the page for it. A line counts as show-through only if it is pale and its mirror image is legible, so faded print,
// handwriting and stamps remain.

// minMirrorGain is the confidence by which the mirror image must be more legible. "80.00" is legible either way.
const minMirrorGain = 0.1

// mirroredCents matches an amount such as 80.00 that was read from behind.
var mirroredCents = regexp.MustCompile(`^00[.,]`)

// dropShowThrough moves the lines of show-through from p.quads to p.showThrough, provided that most lines of sample are
// show-through. up holds those lines as they were read.
func (p *page) dropShowThrough(ctx context.Context, sample []int, up []line) error {
	pale := slices.DeleteFunc(slices.Clone(sample), func(i int) bool { return !p.isPale(p.quads[i]) })
	if 2*len(pale) <= len(sample) {
		return nil
	}
	mirror := p.mirrored()
	for _, flipped := range []bool{false, true} {
		lines, err := mirror.try(ctx, pale, flipped)
		if err != nil {
			return err
		}
		if mean(lines) >= max(sure, mean(up)+minMirrorGain) {
			return p.dropLegibleIn(ctx, mirror, flipped)
		}
	}
	return nil
}

// dropLegibleIn drops the pale lines that are clearly more legible in mirror than on p. flipped means that they are upside
// down; the page is then turned.
func (p *page) dropLegibleIn(ctx context.Context, mirror *page, flipped bool) error {
	var kept []quad
	for i, q := range p.quads {
		reflected, err := mirror.try(ctx, []int{i}, flipped)
		if err != nil {
			return err
		}
		isShowThrough := mean(reflected) >= sure && p.isPale(q)
		if isShowThrough {
			direct, err := p.try(ctx, []int{i}, flipped)
			if err != nil {
				return err
			}
			isShowThrough = isReversed(direct[0], reflected[0])
		}
		if isShowThrough {
			p.showThrough = append(p.showThrough, q)
		} else {
			kept = append(kept, q)
		}
	}
	if len(p.showThrough) == 0 {
		return nil
	}
	p.quads, p.done = kept, map[int]line{}
	if flipped {
		p.turnAround()
	}
	return nil
}

// isReversed reports whether direct is only the reverse of reflected, the legible reading of its mirror image.
func isReversed(direct, reflected line) bool {
	const minLetters = 5 // shorter words, such as VAT, may consist of symmetrical letters
	if direct.n >= minLetters && !slices.ContainsFunc(direct.words, func(w word) bool { return hasDigit(w.text) }) {
		return reflected.conf > direct.conf
	}
	return reflected.conf >= direct.conf+minMirrorGain || len(direct.words) == 1 && mirroredCents.MatchString(direct.words[0].text)
}

// mirrored returns a copy of p with left and right exchanged.
func (p *page) mirrored() *page {
	img := *grey.Of(Upright(p.r.img, p.r.turn))
	img.Pix = slices.Clone(img.Pix)
	for y := range img.Rect.Dy() {
		slices.Reverse(img.Pix[y*img.Stride:][:img.Rect.Dx()])
	}
	mirror := &page{e: p.e, r: raster{img: &img}}
	for _, q := range p.quads {
		q.cx, q.angle = float64(img.Rect.Dx())-q.cx, -q.angle
		mirror.quads = append(mirror.quads, q)
	}
	return mirror
}

// isPale reports whether the darkest ink in q is more than half as bright as the paper, in every colour channel.
func (p *page) isPale(q quad) bool {
	b := q.box()
	pix := p.r.window(image.Rect(b[0], b[1], b[2], b[3]), 1).pix
	return len(pix) > 0 && slices.Min(pix) > slices.Max(pix)/2
}

// box returns the level rectangle around q.
func (q quad) box() doc.Box {
	x0, y0, x1, y1 := q.bounds(0, 0, q.w, q.h)
	return doc.Box{max(0, int(x0)), max(0, int(y0)), int(x1), int(y1)}
}
