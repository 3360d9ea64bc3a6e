package ocr

import (
	"context"
	"fmt"
	"image"

	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// LineRecogniser reads lines of text in scripts that are not built in. It must be safe for concurrent use.
type LineRecogniser interface {
	// Installed reports whether the recogniser can read the language with the given code of package alphabet.
	Installed(language string) bool
	// Recognise returns one ExternalLine for each image. The languages are installed and share one script. An error
	// fails the reading of the page.
	Recognise(ctx context.Context, languages []string, lines []*image.Gray) ([]ExternalLine, error)
}

// ExternalLine is a line as a LineRecogniser read it. It has no words if nothing was legible.
type ExternalLine struct {
	Words []ExternalWord // in any order
}

// ExternalWord is a word of an ExternalLine.
type ExternalWord struct {
	Text       string  // in logical order, and NFC
	X0, X1     int     // the left and right edge, in pixels of the line's image
	Confidence float64 // 0..1
}

// readExternally reads lines with the LineRecogniser, and replaces their words with the result of mergeExternal.
func (p *page) readExternally(ctx context.Context, script alphabet.Script, languages []string, lines []*line) error {
	images := make([]*image.Gray, len(lines))
	strips := make([]strip, len(lines))
	for i, l := range lines {
		s := cut(p.r, l.quad, 1)
		images[i], strips[i] = s.grey(), strip{w: s.w, ink: s.ink} // without the colours, which take twelve times the memory
	}
	read, err := p.e.cfg.External.Recognise(ctx, languages, images)
	if err != nil {
		return fmt.Errorf("recognise %s script: %w", script, err)
	}
	if len(read) != len(lines) {
		return fmt.Errorf("recognise %s script: got %d lines for %d images", script, len(read), len(lines))
	}
	for i, l := range lines {
		if l.words, err = p.mergeExternal(ctx, script, *l, strips[i], read[i]); err != nil {
			return err
		}
	}
	return nil
}

// grey returns the strip as an image with dark text on a light background.
func (s strip) grey() *image.Gray {
	img := image.NewGray(image.Rect(0, 0, s.w, stripHeight))
	plane := len(img.Pix)
	var sum, inkSum, inkCount int
	for i := range img.Pix {
		img.Pix[i] = uint8((0.114*s.data[i] + 0.587*s.data[plane+i] + 0.299*s.data[2*plane+i] + 1) * 127.5)
		sum += int(img.Pix[i])
		if s.ink[i] {
			inkSum, inkCount = inkSum+int(img.Pix[i]), inkCount+1
		}
	}
	if inkSum*plane > sum*inkCount { // the ink is lighter than the average
		for i, v := range img.Pix {
			img.Pix[i] = 255 - v
		}
	}
	return img
}
