package doc

// Box is a rectangle on a page: x0, y0, x1, y1 in pixels of the upright page
// image at Page.DPI, origin top left, x1 and y1 exclusive.
type Box [4]int

// Empty says whether b covers nothing.
func (b Box) Empty() bool { return b[2] <= b[0] || b[3] <= b[1] }

// Union gives the smallest box around b and o; an empty box adds nothing.
func (b Box) Union(o Box) Box {
	if b.Empty() {
		return o
	}
	if o.Empty() {
		return b
	}
	return Box{min(b[0], o[0]), min(b[1], o[1]), max(b[2], o[2]), max(b[3], o[3])}
}

// W is the width in pixels.
func (b Box) W() int { return b[2] - b[0] }

// H is the height in pixels.
func (b Box) H() int { return b[3] - b[1] }

// Overlaps says whether b and o have a part in common.
func (b Box) Overlaps(o Box) bool {
	return min(b[2], o[2]) > max(b[0], o[0]) && min(b[3], o[3]) > max(b[1], o[1])
}

// IsMostlyIn reports whether o covers more than half of b.
func (b Box) IsMostlyIn(o Box) bool {
	width, height := min(b[2], o[2])-max(b[0], o[0]), min(b[3], o[3])-max(b[1], o[1])
	return width > 0 && 2*width*height > b.W()*b.H()
}

// Source is the rung of the ladder a word or a value was read from.
type Source string

// The sources.
const (
	FromXML      Source = "xml"
	FromForm     Source = "form"
	FromBarcode  Source = "barcode"
	FromMRZ      Source = "mrz"
	FromText     Source = "text"
	FromOCR      Source = "ocr"
	FromLLMLocal Source = "llm-local"
	FromLLMCloud Source = "llm-cloud"
	FromPerson   Source = "person"
)

// Word is one printed word and where it stands.
type Word struct {
	Text       string  `json:"text"`
	Box        Box     `json:"box"`
	Confidence float64 `json:"confidence"` // 0..1, the reader's own, not calibrated
	Line       int     `json:"line"`       // index of its text line on the page, top to bottom

	// Source is set if it differs from the page's: FromOCR for a word in an image on a page of text, and FromText for
	// a word that is printed over a scan.
	Source Source `json:"source,omitempty"`

	// Handwritten reports that OCR takes the word for handwriting.
	Handwritten bool `json:"handwritten,omitempty"`
	// Struck reports that a straight line runs through the word. OCR tests only words with a digit. In the text of a PDF, the
	// line may belong to a form; a word that is certainly struck out has StyleStruck instead.
	Struck bool `json:"struck,omitempty"`
	// Weakest is the lowest probability that OCR gave to a character of the word. In print, only letters and digits
	// count. It is 0 if it was not measured.
	Weakest float32 `json:"weakest,omitempty"`

	// The remaining members come from the file. They are zero for words that OCR read.

	// Size is the font size in pixels of the upright image.
	Size float32 `json:"size,omitempty"`
	// Font numbers the fonts of the page, from 1.
	Font uint16 `json:"font,omitempty"`
	// Style holds the word's text styles.
	Style TextStyle `json:"style,omitempty"`
	// Order is the word's position in the page's drawing order, from 1.
	Order int `json:"order,omitempty"`
	// Number is the number of the spreadsheet cell that the word displays, as a decimal with a point and with the
	// displayed precision. A percentage is in per cent. No other number may be parsed from Text.
	Number string `json:"number,omitempty"`
}

// Mark is a region of a page that looks like a stamp. It may also be a chart, a logo or a signature.
type Mark struct {
	Box     Box      `json:"box"`
	Clear   []string `json:"clear,omitempty"`   // the words that OCR read with a high confidence
	Unclear []string `json:"unclear,omitempty"` // the other words, which OCR may have made up
}

// Graphic is an image, a drawing or an annotation on a page. Straight rules and shaded areas are none.
type Graphic struct {
	Box Box `json:"box"`
	// Pattern divides Box into 16 by 16 cells, and has a bit for each, row by row. A set bit means that the cell has a
	// curve, a corner or a slanted line. It is nil on a scan.
	Pattern []byte `json:"pattern,omitempty"`
}

// Symbol is a barcode or QR code found on a page.
type Symbol struct {
	Format string `json:"format"` // as in ZXing, lower case: qr_code, code_128, ean_13 …
	Text   string `json:"text"`
	Box    Box    `json:"box"`
}

// Tick is a box to tick on a page: drawn, or of a form in the file.
type Tick struct {
	Box Box  `json:"box"`
	On  bool `json:"on"` // there is a cross or a tick in it
}

// Page is one page as read: its size, how it was turned, and its words.
type Page struct {
	Number   int      `json:"number"` // 1 for the first
	Width    int      `json:"width"`  // pixels of the upright image
	Height   int      `json:"height"`
	DPI      float64  `json:"dpi"`              // pixels per inch of the upright image; 0 when the file does not say
	Rotation int      `json:"rotation"`         // degrees clockwise that were applied to make it upright: 0, 90, 180, 270
	Turned   int      `json:"turned,omitempty"` // of Rotation, what reading the words added to what the file says
	Blank    bool     `json:"blank,omitempty"`
	Source   Source   `json:"source"` // text or ocr: what the words were read from
	Words    []Word   `json:"words"`
	Zone     []Word   `json:"zone,omitempty"` // the machine-readable zone, read again from closer
	Symbols  []Symbol `json:"symbols,omitempty"`
	Ticks    []Tick   `json:"ticks,omitempty"`
	Form     []Field  `json:"form,omitempty"` // filled-in form fields
	Warnings []string `json:"warnings,omitempty"`
	// Overlays are the texts of stamps, watermarks and PDF annotations. Field values are not taken from them.
	Overlays []string `json:"overlays,omitempty"`
	// Marks are the regions that OCR read as possible stamps. Their words are in Overlays too.
	Marks []Mark `json:"marks,omitempty"`
	// Graphics are the images, drawings and annotations on the page, without the decoded barcodes.
	Graphics []Graphic `json:"graphics,omitempty"`
	// OverlayObjects is the number of annotations, and of images painted after the text, on a PDF page. They may be illegible stamps.
	OverlayObjects int `json:"overlay_objects,omitempty"`
	// WarningDetails has the code and parameters of each of Warnings.
	WarningDetails []Warning `json:"warning_details,omitempty"`
	// Skew is the slope of the text lines in the upright image of a scan, in pixels down per pixel right. It is nil if it
	// was not measured.
	Skew *float64 `json:"skew,omitempty"`
	// Rulings are the horizontal and vertical lines on the page, and the edges of shaded areas.
	Rulings []Box `json:"rulings,omitempty"`
	// Ink holds the areas of a scan that look like writing, but in which OCR has read no word.
	Ink []Box `json:"ink,omitempty"`
	// Blocks is the structure that the file states, in reading order. It is nil for PDFs and images.
	Blocks []Block `json:"blocks,omitempty"`
	// GuessedEncoding is the character encoding of the text file that the words are from, if that encoding was guessed.
	GuessedEncoding string `json:"guessed_encoding,omitempty"`
	// Mirrored is set while the extraction rules work on a right-to-left page whose boxes are flipped horizontally.
	Mirrored bool `json:"-"`
	// Analysis is set while the extraction rules work on the page. It caches what they derive from the words.
	Analysis any `json:"-"`
}

// Reading is everything read from a document before fields are picked: derived
// data, kept in the cache under the hash of the bytes and the models' digests.
type Reading struct {
	Pages []Page `json:"pages"`
}
