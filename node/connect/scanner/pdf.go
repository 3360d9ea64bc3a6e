package scanner

import (
	"fmt"
	"image/color"
	"image/jpeg"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/jpegdnl"
)

// scannedPage is one side of a sheet of paper, spooled as the JPEG that the scanner sent.
type scannedPage struct {
	ID            string
	file          connect.Spool
	size          int64
	width, height int
	colours       string // PDF colour space
	dpi           int
	back          bool // a back side, from a second pass
}

var errIncompleteImage = doc.NewCause("no_picture", "the page did not arrive in full", "check the scanner for jammed paper or an open cover, and scan this page again")

// readImageHeader sets the page's size and colour space from the JPEG header, without decoding the pixels. If
// the scanner wrote the height in a DNL marker, it first corrects the header of the spooled file.
func (s *scannedPage) readImageHeader() error {
	for _, p := range jpegdnl.Patches(s.file, s.size) {
		if _, err := s.file.WriteAt(p.Data, p.Offset); err != nil {
			return mapDiskFull(err)
		}
	}
	c, err := jpeg.DecodeConfig(io.NewSectionReader(s.file, 0, s.size))
	if err != nil || c.Width < 1 || c.Height < 1 {
		return errIncompleteImage
	}
	s.width, s.height, s.colours = c.Width, c.Height, "/DeviceRGB"
	switch c.ColorModel {
	case color.GrayModel:
		s.colours = "/DeviceGray"
	case color.CMYKModel:
		s.colours = "/DeviceCMYK /Decode [1 0 1 0 1 0 1 0]"
	}
	return nil
}

// buildPDF returns a PDF that embeds the pages' JPEG images unchanged. The PDF is streamed, so at most one page is
// in memory.
func buildPDF(pages []*scannedPage) io.Reader {
	var parts []io.Reader
	var offsets []int64
	pos := int64(0)
	text := func(format string, values ...any) {
		s := fmt.Sprintf(format, values...)
		parts, pos = append(parts, strings.NewReader(s)), pos+int64(len(s))
	}
	object := func(format string, values ...any) {
		offsets = append(offsets, pos)
		text("%d 0 obj\n"+format, append([]any{len(offsets)}, values...)...)
	}
	text("%%PDF-1.7\n")
	var kids strings.Builder
	for n := range pages {
		fmt.Fprintf(&kids, " %d 0 R", 3+3*n)
	}
	object("<</Type /Catalog /Pages 2 0 R>>\nendobj\n")
	object("<</Type /Pages /Kids [%s] /Count %d>>\nendobj\n", kids.String(), len(pages))
	for n, s := range pages {
		w, h := float64(s.width)*72/float64(s.dpi), float64(s.height)*72/float64(s.dpi)
		draw := fmt.Sprintf("%.2f 0 0 %.2f 0 0 cm /I Do", w, h)
		object("<</Type /Page /Parent 2 0 R /MediaBox [0 0 %.2f %.2f] /Contents %d 0 R /Resources <</XObject <</I %d 0 R>>>>>>\nendobj\n", w, h, 4+3*n, 5+3*n)
		object("<</Length %d>>\nstream\n%s\nendstream\nendobj\n", len(draw), draw)
		object("<</Type /XObject /Subtype /Image /Width %d /Height %d /ColorSpace %s /BitsPerComponent 8 /Filter /DCTDecode /Length %d>>\nstream\n", s.width, s.height, s.colours, s.size)
		parts, pos = append(parts, io.NewSectionReader(s.file, 0, s.size)), pos+s.size
		text("\nendstream\nendobj\n")
	}
	table := pos
	text("xref\n0 %d\n0000000000 65535 f \n", len(offsets)+1)
	for _, offset := range offsets {
		text("%010d 00000 n \n", offset)
	}
	text("trailer\n<</Size %d /Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(offsets)+1, table)
	return io.MultiReader(parts...)
}
