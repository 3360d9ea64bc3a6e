package decode

import (
	"context"
	"io"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// Encoding is the compression of a StoredImage.
type Encoding int

// The encodings.
const (
	EncodingOther Encoding = iota // only Page.Image returns the pixels
	EncodingJPEG
	EncodingPNG
	EncodingJPEG2000
	EncodingFax1D   // CCITT Group 3, one-dimensional
	EncodingFax2D   // CCITT Group 3, two-dimensional
	EncodingFax4    // CCITT Group 4
	EncodingDeflate // 8-bit samples
)

// StoredImage is the image of a page as its file stores it.
type StoredImage struct {
	Encoding Encoding
	// Strips holds the compressed bands of the image from top to bottom. Each can be decoded by itself.
	Strips      [][]byte
	Orientation int  // as in EXIF; Page.Image has applied it, and Strips have not
	Lossy       bool // the compression has discarded detail

	// The remaining members are set only for a TIFF page.
	Width, Height, Samples int
	BlackIsZero            bool
	Differenced            bool // each sample is the difference to its left neighbour
}

// StoredImage returns the undecoded image of page n, which is 1 for the first.
func (f *File) StoredImage(n int) (StoredImage, error) {
	switch p := f.pages.(type) {
	case *picture:
		s := StoredImage{Orientation: p.about().orientation, Lossy: p.kind != KindPNG}
		if s.Encoding = map[Kind]Encoding{KindJPEG: EncodingJPEG, KindPNG: EncodingPNG, KindJP2: EncodingJPEG2000}[p.kind]; s.Encoding == EncodingOther {
			return s, nil
		}
		s.Strips = [][]byte{make([]byte, p.in.Size)}
		_, err := io.ReadFull(io.NewSectionReader(p.in.R, 0, p.in.Size), s.Strips[0])
		return s, err
	case *tiffPages:
		d, _, err := p.t.dir(p.dirs[n-1])
		if err != nil {
			return StoredImage{}, damaged(err)
		}
		return p.readStored(d), nil
	}
	return StoredImage{}, nil
}

func (p *tiffPages) readStored(d directory) StoredImage {
	compression, photometric := d.uint(tagCompression), d.uint(tagPhotometric)
	s := StoredImage{
		Orientation: int(d.uint(tagOrientation)), Lossy: compression == compressionJPEG || compression == compressionOldJPG,
		Width: int(d.uint(tagWidth)), Height: int(d.uint(tagLength)), Samples: int(max(1, d.uint(tagSamples))),
		BlackIsZero: photometric != 0, Differenced: d.uint(tagPredictor) == 2,
	}
	if off := d.uint(tagOldJPEG); off != 0 && compression == compressionOldJPG {
		if b, err := p.block(off, d.uint(tagOldJPEGLength)); err == nil {
			s.Encoding, s.Strips = EncodingJPEG, [][]byte{b}
		}
		return s
	}
	strips, err := p.readStrips(d)
	if err != nil || d.uint(tagPlanar) == 2 && s.Samples > 1 || photometric == photometricCMYK {
		return s
	}
	const compressionDeflate, compressionOldDeflate = 8, 32946
	switch s.Strips = strips; compression {
	case compressionFax3:
		s.Encoding = EncodingFax1D + Encoding(d.uint(tagT4Options)&1)
	case compressionFax4:
		s.Encoding = EncodingFax4
	case compressionDeflate, compressionOldDeflate:
		if d.uint(tagBits) == 8 && (photometric < 2 && s.Samples == 1 || photometric == 2 && s.Samples == 3) {
			s.Encoding = EncodingDeflate
		}
	case compressionJPEG:
		s.Encoding = EncodingJPEG
		tables, _ := d.bytes(tagJPEGTables)
		for i, b := range strips {
			strips[i] = whole(b, tables, photometric == 2)
		}
	}
	return s
}

// TextPage returns the layout of page n of a text or Office file or of an e-mail's body. ok is false for other formats.
func (f *File) TextPage(n int) (_ office.Page, ok bool) {
	if p, ok := f.pages.(*textPages); ok {
		return p.all[n-1], true
	}
	return office.Page{}, false
}

// CopyablePDF is a PDFDocument that its engine can write again, unencrypted and with a cross-reference table.
type CopyablePDF interface {
	PDFDocument
	PageCopier
	// Copy returns the whole document. A copy of more than limit bytes is an error.
	Copy(ctx context.Context, limit int) ([]byte, error)
	// IsSigned reports whether the document has a digital signature.
	IsSigned(ctx context.Context) (bool, error)
}

// PDF returns the PDF that holds the file's pages, and its bytes: the file itself, or the attachment of an e-mail.
// It returns nil for pages of other formats.
func (f *File) PDF() (CopyablePDF, *io.SectionReader) {
	p, ok := f.pages.(*pdfPages)
	if !ok {
		return nil, nil
	}
	d, _ := p.d.(CopyablePDF)
	return d, io.NewSectionReader(p.source.R, 0, p.source.Size)
}
