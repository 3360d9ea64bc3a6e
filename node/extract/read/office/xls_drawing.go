package office

import (
	"bytes"
	"iter"
	"strings"
	"unicode/utf16"

	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// Records of BIFF8 for what a sheet displays besides its cells.
const (
	recordHeader       = 0x0014
	recordFooter       = 0x0015
	recordRowBreaks    = 0x001b
	recordObject       = 0x005d
	recordImages       = 0x00eb
	recordShape        = 0x00ec
	recordShapeText    = 0x01b6
	recordOtherMargins = 0x089c
)

// Records of OfficeArt, the format inside recordImages and recordShape.
const (
	artImage      = 0xf007
	artProperties = 0xf00b
	artAnchor     = 0xf010
)

// Types of objects.
const (
	objectChart    = 5
	objectButton   = 7
	objectPicture  = 8
	objectCheckBox = 11
	objectOption   = 12
	objectList     = 18
	objectDropDown = 20
)

// xlsShape is an object on a sheet of an .xls workbook.
type xlsShape struct {
	kind               int
	from, to           cellPosition
	image              int        // 1-based index into the workbook's images, or 0
	crop               [4]float64 // see Picture
	text               Value
	isHidden, isTicked bool
}

// rest returns the unread content of r.
func (r *biffRecord) rest() []byte { return bytes.Join(append([][]byte{r.data}, r.fragments...), nil) }

// artRecords yields the OfficeArt records in data, including those in containers, each after its instance number.
func artRecords(data []byte) iter.Seq2[int, *biffRecord] {
	const headerBytes, container = 8, 0xf
	return func(yield func(int, *biffRecord) bool) {
		for r := (biffRecord{data: data}); len(r.data) >= headerBytes; {
			flags, kind, size := r.uint(2), r.uint(2), r.uint(4)
			if flags&container == container {
				continue
			}
			if !yield(flags>>4, &biffRecord{kind: uint16(kind), data: r.data[:min(size, len(r.data))]}) {
				return
			}
			r.skip(size)
		}
	}
}

// splitImages returns the image files in the content of recordImages.
func splitImages(data []byte) (images [][]byte) {
	const nameLengthAt, digestBytes = 33, 16
	for _, r := range artRecords(data) {
		if r.kind == artImage {
			r.skip(nameLengthAt)
			r.skip(r.uint(1) + 2)
			digests := 1 + r.uint(2)>>4&1
			r.skip(6 + digests*digestBytes + 1) // the rest of the header, and a tag
			images = append(images, r.data)
		}
	}
	return images
}

// readPageRecord reads a record about the pages or the objects of a sheet. r is a copy, so that a damaged record does
// not cost the cells.
func (s *xlsSheet) readPageRecord(r biffRecord) {
	switch usual := s.margins[otherPages]; {
	case !r.remaining():
	case r.kind == recordHeader:
		s.margins[otherPages] = marginCodes{r.text(2), usual.footer}
	case r.kind == recordFooter:
		s.margins[otherPages] = marginCodes{usual.header, r.text(2)}
	case r.kind == recordOtherMargins:
		s.readOtherMargins(&r)
	case r.kind == recordRowBreaks:
		for n := r.uint(2); n > 0 && r.remaining(); n-- {
			s.breaksAfter = append(s.breaksAfter, r.uint(2))
			r.skip(4)
		}
	case r.kind == recordShape:
		s.next.readArt(r.rest())
	case r.kind == recordObject:
		s.next.readObject(biffRecord{data: r.data})
		// The members of a group have no anchor of their own.
		s.shapes, s.next = append(s.shapes, s.next), xlsShape{from: s.next.from, to: s.next.to}
		s.next.readArt(bytes.Join(r.fragments, nil)) // a large drawing continues here
		s.valuesLeft--
	case r.kind == recordShapeText && len(s.shapes) > 0:
		s.readShapeText(&r, &s.shapes[len(s.shapes)-1])
		s.next.readArt(r.rest())
	}
	s.hasDamagedPart = s.hasDamagedPart || r.invalid
}

// readOtherMargins reads the headers and footers of the first page and of even pages.
func (s *xlsSheet) readOtherMargins(r *biffRecord) {
	const flagsAt, evenDiffers, firstDiffers = 28, 1, 2
	r.skip(flagsAt)
	flags, codes := r.uint(2), [4]string{}
	for i, length := range []int{r.uint(2), r.uint(2), r.uint(2), r.uint(2)} {
		if length > 0 {
			codes[i] = r.text(2)
		}
	}
	if flags&evenDiffers != 0 {
		s.margins[evenPages] = marginCodes{codes[0], codes[1]}
	}
	if flags&firstDiffers != 0 {
		s.margins[firstPage] = marginCodes{codes[2], codes[3]}
	}
}

// readArt reads the position and the properties of a shape.
func (s *xlsShape) readArt(data []byte) {
	for count, r := range artRecords(data) {
		switch r.kind {
		case artAnchor:
			r.skip(2)
			for _, corner := range []*cellPosition{&s.from, &s.to} { // the high halves are offsets within the cell
				corner.column, corner.row = r.uint(4)&0xffff, r.uint(4)&0xffff+1
			}
		case artProperties:
			s.readProperties(r, count)
		}
	}
}

// readProperties reads count properties of a shape.
func (s *xlsShape) readProperties(r *biffRecord, count int) {
	const (
		wordArt, cropTop, cropRight, image, fillImage, flags = 0xc0, 0x100, 0x103, 0x104, 0x186, 0x3bf
		hasData, hidden, propertyBytes, whole                = 0x8000, 0x20002, 6, 1 << 16
	)
	data := *r
	data.skip(count * propertyBytes)
	for ; count > 0 && r.remaining(); count-- {
		key, value := r.uint(2), r.uint(4)
		switch id := key & 0x3fff; {
		case id == wordArt:
			var units []uint16
			for ; value > 0 && data.remaining(); value -= 2 {
				units = append(units, uint16(data.uint(2)))
			}
			s.text.Text = strings.TrimRight(string(utf16.Decode(units)), "\x00")
		case key&hasData != 0:
			data.skip(value)
		case id == image || id == fillImage:
			s.image = value
		case id >= cropTop && id <= cropRight && value < whole: // top, bottom, left, right
			s.crop[[]int{1, 3, 0, 2}[id-cropTop]] = float64(value) / whole
		case id == flags:
			s.isHidden = value&hidden == hidden
		}
	}
}

// readObject reads the type and the state of a shape.
func (s *xlsShape) readObject(r biffRecord) {
	const common, boxState, list, ofApplication = 0x15, 0x12, 0x13, 0x100
	for r.remaining() {
		kind, size := r.uint(2), r.uint(2)
		switch content := r; kind {
		case common:
			s.kind = content.uint(2)
			content.skip(2)
			s.isHidden = s.isHidden || content.uint(2)&ofApplication != 0 // such as a filter's arrow
		case boxState:
			s.isTicked = content.uint(2) == 1
		case list: // its size is not stored
			return
		}
		r.skip(size)
	}
}

// readShapeText reads the text of a shape, with its fonts.
func (x *xlsReader) readShapeText(r *biffRecord, shape *xlsShape) {
	const lengthAt, runBytes = 10, 8
	r.skip(lengthAt)
	length, runs := r.uint(2), r.uint(2)/runBytes
	if r.data = nil; length == 0 {
		return
	}
	units := r.characters(length, 0)
	var changes []fontChange
	for ; runs > 0 && r.remaining(); runs-- {
		changes = append(changes, fontChange{at: r.uint(2), font: r.uint(2)})
		r.skip(4)
	}
	shape.text = x.richValue(units, changes)
}

// convertShapes returns the objects of the sheet, and records in c what it does not read.
func (s *xlsSheet) convertShapes(c *sheetConverter) (d sheetDrawing, _ error) {
	if s.hasDamagedPart {
		c.omit(omittedContent)
	}
	if s.hasBackground {
		c.omit(omittedImage)
	}
	if s.imageRecords != nil {
		s.images, s.imageRecords = splitImages(s.imageRecords), nil
	}
	for _, shape := range s.shapes {
		switch {
		case shape.isHidden, shape.kind == objectButton:
		case shape.kind == objectChart:
			c.omit(omittedSheetChart)
		case shape.kind == objectList || shape.kind == objectDropDown:
			c.omit(omittedControl)
		case shape.kind == objectCheckBox || shape.kind == objectOption:
			d.addTickBox(cellPosition{(shape.from.row + shape.to.row) / 2, shape.from.column}, shape.isTicked, shape.text.Text)
		default:
			d.add(shape.from, s.convertPicture(c, shape))
			d.add(shape.from, []Block{c.convertShapeText(shape.text)})
		}
	}
	return d, nil
}

// convertPicture returns the image of a shape, if it has one.
func (x *xlsReader) convertPicture(c *sheetConverter, shape xlsShape) []Block {
	var data []byte
	if shape.image > 0 && shape.image <= len(x.images) {
		data = x.images[shape.image-1]
	} else if shape.kind != objectPicture {
		return nil
	}
	width, height := sizeOfCells(shape.from, shape.to)
	blocks := c.appendImage(nil, data, width, height)
	for _, b := range blocks { // the cells give the size only roughly, so the image keeps its proportions
		p := b.picture
		p.Crop, p.Width = shape.crop, p.Height*float64(p.Pixels.X)/float64(p.Pixels.Y)
	}
	return blocks
}

// convertShapeText returns the text of a shape, whose background is unknown, in its largest font size.
func (c *sheetConverter) convertShapeText(v Value) Block {
	v.font.ground = colour.Unknown
	b := c.convertValue(v)
	for _, r := range v.runs {
		b.Size = max(b.Size, r.font.size)
	}
	return b
}
