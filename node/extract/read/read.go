// Package read is the first stage of extraction. It turns a file into pages of words, and collects what exact sources
// state: e-invoice XML, form fields, barcodes and machine-readable zones.
//
// The cheapest reliable source comes first. A page's text layer is used if it agrees with the rendered page, and OCR
// reads the rest. A page that cannot be read yields a warning, and the other pages are still returned.
package read

import (
	"context"
	"image"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// Recogniser reads the words of an image. It returns the clockwise rotation, in degrees, that makes the image upright.
type Recogniser interface {
	Read(ctx context.Context, img image.Image) (words []doc.Word, rotation int, err error)
}

// Config holds the engines of a Reader, and the limits for one file.
type Config struct {
	PDF    decode.PDF
	OCR    Recogniser
	Codes  symbol.Decoder
	Limits decode.Limits
	// Encoding is the character encoding of text whose encoding would otherwise be guessed, or "".
	Encoding string
}

// Reader reads files. It is safe for concurrent use.
type Reader struct {
	cfg     Config
	regions RegionCache
}

// New returns a Reader. It starts no engine.
func New(cfg Config) *Reader { return &Reader{cfg: cfg, regions: &memoryCache{}} }

// Input is one file, and how to read it. Fields without a comment are described in extract.Input.
type Input struct {
	decode.Input
	// ExpectsInvoice reports that XML which resembles an e-invoice must be one, and may not be read as text.
	ExpectsInvoice bool

	PictureOnly bool
	Whole       bool
	Join        doc.JoinOrder
	Parallel    int
	Spare       func() (done func(), ok bool)
	Share       func(pages int) []Helper
	Reading     *doc.Reading
	Regions     RegionCache
	Progress    func(stage string, page, pages int)

	batch   bool // it may hold several documents: it has several pages
	hasText bool // one of the pages decoded so far has a text layer
	exact   bool // an e-invoice says all there is to know: what stands beside the text is not needed
}

// Helper reads the pages with the given numbers on another machine, and returns those that it could read.
type Helper func(ctx context.Context, pages []int) ([]doc.Page, error)

// Open opens a file with the reader's engines and limits. The caller closes the file.
func (r *Reader) Open(ctx context.Context, in Input) (*decode.File, error) {
	in.Encoding.Default = r.cfg.Encoding
	return decode.Open(ctx, in.Input, r.cfg.Limits, r.cfg.PDF)
}

func (in Input) step(stage string, page, pages int) {
	if in.Progress != nil {
		in.Progress(stage, page, pages)
	}
}
