package decode

import (
	"context"
	"image"
	"io"

	"github.com/recto-edge/recto/node/doc"
)

// PDF opens PDFs: the port to the PDF engine. Its errors may have a method
// Reason() string that gives password, damaged, memory, timeout or closed.
type PDF interface {
	Open(ctx context.Context, r io.ReaderAt, size int64, password string) (PDFDocument, error)
}

// Photographs is a PDF engine that can decode the photographs of telephones too. Before
// it takes memory for the pixels it asks allow whether so many may be had.
type Photographs interface {
	DecodeHEIC(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error)
}

// PDFDocument is an open PDF. Pages are counted from 0 here, and lengths are in
// points (1/72 inch) on the upright page, origin top left.
type PDFDocument interface {
	NumPages() int
	Page(ctx context.Context, i int) (*PDFPage, error)
	// Render paints the upright page at width x height pixels.
	Render(ctx context.Context, i, width, height int, gray bool) (image.Image, error)
	Fields(ctx context.Context, i int) ([]PDFField, error)
	// Attachments gives at most count files of at most limit bytes in all, and
	// how many were left out.
	Attachments(ctx context.Context, count int, limit int64) (files []Attachment, omitted int, err error)
	Close() error
}

// PDFRect is a rectangle in points.
type PDFRect struct{ X0, Y0, X1, Y1 float64 }

// PDFPage is what a PDF says of a page without painting it.
type PDFPage struct {
	Width, Height float64 // points, upright
	Pictures      []PDFPicture
	Words         []PDFWord
	Objects       int       // painted objects; 0 means an empty page
	InkedBlanks   []PDFRect // where the text says a blank, and its font draws something
	Strokes       []PDFRect // horizontal lines, which may strike out words
	Annotations   []PDFAnnotation
	Truncated     bool // the text layer is too long, and Words lacks its end
	MissingFont   bool // the engine has no font to display some of the text
}

// PDFAnnotation is a comment, stamp or other markup that was added to a page.
type PDFAnnotation struct {
	Box   PDFRect
	Texts []string
}

// PDFPicture is an image painted on a page.
type PDFPicture struct {
	Box           PDFRect
	Width, Height int  // native pixels, turned as the page shows them
	Bits          int  // per pixel: 1 for fax; may be 0 unless the image is the only object of its page
	OnTop         bool // painted after all text of the page
}

// PDFWord is a run of characters without blanks in a text layer.
type PDFWord struct {
	Text      string
	Box       PDFRect
	Baseline  float64 // y, points from the top; for upright text
	Size      float64 // font size as painted, points
	Angle     int     // direction of the text: 0, 90, 180, 270 degrees clockwise
	Slanted   bool    // neither horizontal nor vertical
	Luma      uint8   // brightness of the paint, 0 black to 255 white
	Invisible bool    // painted without ink, or hidden below a picture
	Misplaced bool    // too small to read, or outside the page
	Broken    int     // characters whose meaning the font does not tell
	Garbled   bool    // at least one character is wrong, which Broken may not count
	Visual    bool    // the characters of Text are ordered from left to right, even in a right-to-left script
	Digits    []PDFDigit
	Font      int // numbers the fonts of the page, from 1
	Style     doc.TextStyle
	Order     int // position in the drawing order, from 1
	// Chars has an element for each character of Text. If it is empty, the word is visible or hidden as a whole.
	Chars []PDFChar

	number    string // see doc.Word
	isTrimmed bool   // hidden characters were removed
	isCrossed bool   // see doc.Word.Struck
}

// PDFChar describes how one character of a word is painted.
type PDFChar struct {
	Box            PDFRect
	Baseline, Size float64
	Luma           uint8
	Invisible      bool // painted without ink
	Tiny           bool // too small to be seen
}

// PDFDigit is a digit of a word that is upright, and where it is painted.
type PDFDigit struct {
	Says rune
	Box  PDFRect
}

// PDFField is a filled-in form field.
type PDFField struct {
	Name, Value string
	Box         PDFRect
	Ticks, On   bool // it is a box or button to tick, and whether it is ticked
}
