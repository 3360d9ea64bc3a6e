package office

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/richardlehane/mscfb"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// Record types of BIFF8, the format of Excel 97 to 2003.
const (
	recordFormula  = 0x0006
	recordEOF      = 0x000a
	recordDateMode = 0x0022
	recordFilePass = 0x002f
	recordFont     = 0x0031
	recordContinue = 0x003c
	recordColumns  = 0x007d
	recordSheet    = 0x0085
	recordMulRK    = 0x00bd
	recordRichText = 0x00d6
	recordXF       = 0x00e0
	recordMerged   = 0x00e5
	recordSST      = 0x00fc
	recordLabelSST = 0x00fd
	recordNumber   = 0x0203
	recordLabel    = 0x0204
	recordBoolErr  = 0x0205
	recordString   = 0x0207
	recordRow      = 0x0208
	recordRK       = 0x027e
	recordFormat   = 0x041e
	recordBOF      = 0x0809

	recordPalette     = 0x0092
	recordBackground  = 0x00e9
	recordCondition   = 0x01b0
	recordTable       = 0x0872
	recordCondition12 = 0x0879

	versionBIFF8 = 0x0600
	chartSheet   = 2
	xlsColumns   = 256
)

// ErrOldXLS is the error for a compound file that has no workbook of Excel 97 or later.
var ErrOldXLS = errors.New("the file has no workbook in the format BIFF8")

var errBadRecord = fmt.Errorf("%w: a record is incomplete or invalid", ErrDamaged)

// findWorkbookStream returns the stream of the compound file r that holds BIFF8 records.
func findWorkbookStream(r io.ReaderAt, size int64) (*mscfb.File, error) {
	file, err := mscfb.New(io.NewSectionReader(r, 0, size))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	for _, f := range file.File {
		if strings.EqualFold(f.Name, "Workbook") && len(f.Path) == 0 {
			return f, nil
		}
	}
	return nil, ErrOldXLS
}

// IsXLS reports whether r is a workbook of Excel 97 to 2003.
func IsXLS(r io.ReaderAt, size int64) bool {
	_, err := findWorkbookStream(r, size)
	return err == nil
}

// XLS reads a workbook of Excel 97 to 2003 as a document.
func XLS(r io.ReaderAt, size int64) (Document, error) {
	book, err := openXLS(r, size, maxElements)
	if err != nil {
		return Document{}, err
	}
	return book.document()
}

// OpenXLS opens a workbook of Excel 97 to 2003 with a much higher limit on its cells than that for documents. The
// error matches ErrOldXLS, ErrLocked, ErrDamaged or ErrLarge.
func OpenXLS(r io.ReaderAt, size int64) (*Workbook, error) { return openXLS(r, size, maxPartBytes) }

func openXLS(r io.ReaderAt, size int64, maxValues int) (*Workbook, error) {
	f, err := findWorkbookStream(r, size)
	switch {
	case err != nil:
		return nil, err
	case f.Size <= 0 || f.Size > size:
		return nil, errBadRecord
	case f.Size > maxPartBytes:
		return nil, NewSizeError(maxPartBytes)
	}
	x := &xlsReader{stream: make([]byte, f.Size), unread: int(f.Size), valuesLeft: maxValues, formats: maps.Clone(builtinFormats), runs: map[int][]textRun{}}
	if _, err := io.ReadFull(f, x.stream); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if first, size := nextRecord(x.stream); size > 0 && (first.kind != recordBOF || first.uint(2) != versionBIFF8) {
		return nil, ErrOldXLS
	}
	x.book.readSheet = x.readSheet
	return &x.book, x.readRecords(0, x.readGlobal)
}

// xlsReader reads BIFF8 records.
type xlsReader struct {
	book       Workbook
	stream     []byte
	unread     int // bytes; it stops sheets that share their records
	valuesLeft int

	shared  []string          // shared strings table
	runs    map[int][]textRun // of the shared strings that have several fonts
	formats map[int]string    // number formats by ID
	fonts   []textFormat
	styles  []cellStyle

	imageRecords []byte // until they are split into images
	images       [][]byte

	redefinesWhite bool // the palette has another colour in the place of white
}

// readRecords calls read for the records of the sheet, or of the global section, that begins at offset. It skips
// nested charts.
func (x *xlsReader) readRecords(offset int, read func(*biffRecord)) error {
	for depth := 0; ; {
		r, size := nextRecord(x.stream[min(offset, len(x.stream)):])
		offset, x.unread = offset+size, x.unread-size
		switch {
		case size == 0 || x.unread < 0 || depth == 0 && r.kind != recordBOF:
			return errBadRecord
		case r.kind == recordFilePass:
			return ErrLocked
		case r.kind == recordBOF:
			depth++
		case r.kind == recordEOF:
			if depth--; depth == 0 {
				return nil
			}
		case depth == 1:
			if read(&r); r.invalid {
				return errBadRecord
			} else if x.valuesLeft < 0 {
				return errElements
			}
		}
	}
}

// readGlobal reads a record that applies to all sheets.
func (x *xlsReader) readGlobal(r *biffRecord) {
	switch r.kind {
	case recordSheet:
		offset, hidden, kind := r.uint(4), r.uint(1)&3, r.uint(1)
		if name := r.text(1); kind == 0 && hidden == 0 {
			x.book.Sheets = append(x.book.Sheets, Sheet{Name: name, offset: offset})
		} else if kind == 0 {
			x.book.hiddenSheets = append(x.book.hiddenSheets, name)
		} else if kind == chartSheet && hidden == 0 {
			x.book.hasChartSheet = true
		}
	case recordImages:
		x.imageRecords = append(x.imageRecords, r.rest()...)
	case recordDateMode:
		x.book.uses1904 = r.uint(2) == 1
	case recordFormat:
		if id, code := r.uint(2), r.text(2); utf8.RuneCountInString(code) <= maxFormatLength {
			x.formats[id] = code
		}
	case recordFont:
		const italic, struck, boldWeight, superscript, unusedIndex = 2, 8, 600, 1, 4
		height, flags, ink, weight, script := r.uint(2), r.uint(2), r.uint(2), r.uint(2), r.uint(2)
		style := setStyle(setStyle(0, doc.StyleItalic, flags&italic != 0), doc.StyleStruck, flags&struck != 0)
		style = setStyle(setStyle(style, doc.StyleBold, weight >= boldWeight), doc.StyleRaised, script == superscript)
		font := textFormat{style: style, size: float64(height) * twip, ink: standardColour(ink)}
		name := *r // a copy, because a font is usable without its name
		name.skip(4)
		font.font = name.text(1)
		if x.fonts = append(x.fonts, font); len(x.fonts) == unusedIndex {
			x.fonts = append(x.fonts, textFormat{})
		}
	case recordXF:
		style := cellStyle{font: x.font(r.uint(2)), format: x.formats[r.uint(2)]}
		style.font.ground = readFill(r)
		x.styles = append(x.styles, style)
	case recordPalette:
		r.skip(6) // the count, and black
		x.redefinesWhite = r.uint(3) != 0xffffff
	case recordSST:
		r.skip(8) // the counts, which some programs get wrong
		for ; r.remaining() && !r.invalid && x.valuesLeft >= 0; x.valuesLeft-- {
			x.readSharedString(r)
		}
	}
}

// readFill returns the background in an XF record whose font and number format have been read, or 0.
func readFill(r *biffRecord) colour.Colour {
	const patternAt, colourAt, none, solid = 13, 14, 0, 1
	switch {
	case len(r.data) <= colourAt:
	case r.data[patternAt]>>2 == none:
		return 0
	case r.data[patternAt]>>2 == solid:
		return standardColour(int(r.data[colourAt] & 0x7f))
	}
	return colour.Unknown
}

// font returns the font with the given index.
func (x *xlsReader) font(i int) textFormat {
	if i < len(x.fonts) {
		return x.fonts[i]
	}
	return textFormat{}
}

// readSharedString appends the next string of r to the shared strings.
func (x *xlsReader) readSharedString(r *biffRecord) {
	v := x.richValue(r.richText(2))
	if v.runs != nil {
		x.runs[len(x.shared)] = v.runs
	}
	x.shared = append(x.shared, v.Text)
}

// richValue returns a text with its fonts.
func (x *xlsReader) richValue(units []uint16, changes []fontChange) (v Value) {
	var text strings.Builder
	at := 0
	for i, change := range append(changes, fontChange{at: len(units)}) {
		from, end := text.Len(), min(max(change.at, at), len(units))
		text.WriteString(string(utf16.Decode(units[at:end])))
		if at = end; i > 0 && text.Len() > from {
			v.runs = append(v.runs, textRun{from, text.Len(), x.font(changes[i-1].font)})
		}
	}
	v.Text = text.String()
	return v
}

// xlsSheet collects the records of a worksheet, which may be in any order.
type xlsSheet struct {
	*xlsReader
	sheetLayout
	lines   map[int]Line                     // by 0-based number
	formula struct{ row, column, style int } // the cell to which a following string record belongs

	shapes                        []xlsShape
	next                          xlsShape // until its object record is read
	hasBackground, hasDamagedPart bool
}

// readSheet calls visit for each row of the sheet s, stopping at the first error.
func (x *xlsReader) readSheet(s Sheet, visit func(Line) error) (sheetLayout, error) {
	sheet := &xlsSheet{xlsReader: x, lines: map[int]Line{}, sheetLayout: sheetLayout{merged: map[cellPosition]cellPosition{}}}
	sheet.recoloured, sheet.margins, sheet.readDrawing = x.redefinesWhite, map[pageKind]marginCodes{}, sheet.convertShapes
	if err := x.readRecords(s.offset, sheet.readRecord); err != nil {
		return sheetLayout{}, err
	}
	for _, number := range slices.Sorted(maps.Keys(sheet.lines)) {
		line := sheet.lines[number]
		line.Number = number + 1
		slices.SortStableFunc(line.Values, func(a, b Value) int { return a.Column - b.Column })
		if err := visit(line); err != nil {
			return sheetLayout{}, err
		}
	}
	return sheet.sheetLayout, nil
}

// readRecord reads a record of a worksheet.
func (s *xlsSheet) readRecord(r *biffRecord) {
	switch r.kind {
	case recordRow:
		const hiddenFlag = 0x20
		number := r.uint(2)
		r.skip(10)
		line := s.lines[number]
		line.Hidden = r.uint(1)&hiddenFlag != 0
		s.lines[number] = line
	case recordColumns:
		const unitsPerCharacter = 256
		first, last, width, _, flags := r.uint(2), r.uint(2), r.uint(2), r.uint(2), r.uint(1)
		s.columns = append(s.columns, columnRange{first, last, float64(width) / unitsPerCharacter, flags&1 != 0})
	case recordMerged:
		for n := r.uint(2); n > 0 && !r.invalid; n-- {
			top, bottom, left, right := r.uint(2), r.uint(2), r.uint(2), r.uint(2)
			s.merged[cellPosition{top + 1, left}] = cellPosition{bottom + 1, right}
		}
	case recordBackground, recordCondition, recordCondition12, recordTable:
		s.recoloured, s.hasBackground = true, s.hasBackground || r.kind == recordBackground
	case recordString:
		s.addValue(s.formula.row, s.formula.column, s.formula.style, Value{Text: r.text(2), result: resultStored})
	case recordMulRK:
		const cellBytes = 6
		number := r.uint(2)
		for column := r.uint(2); len(r.data) >= cellBytes; column++ {
			style := r.uint(2)
			s.addValue(number, column, style, numberValue(decodeRK(r.uint(4))))
		}
	case recordLabelSST, recordLabel, recordRichText, recordNumber, recordRK, recordBoolErr, recordFormula:
		s.formula.row, s.formula.column, s.formula.style = r.uint(2), r.uint(2), r.uint(2)
		s.addValue(s.formula.row, s.formula.column, s.formula.style, s.readValue(r))
	default:
		s.readPageRecord(*r)
	}
}

// addValue stores v in the 0-based row and column, unless v is empty.
func (s *xlsSheet) addValue(row, column, style int, v Value) {
	if v.Column = column; (v.Text != "" || v.result == resultDefault) && column < xlsColumns {
		line := s.lines[row]
		line.Values = append(line.Values, v.applyStyle(s.styles, style))
		s.lines[row] = line
		s.valuesLeft--
	}
}

// readValue returns the value of a single-cell record whose position and style have been read.
func (x *xlsReader) readValue(r *biffRecord) Value {
	switch r.kind {
	case recordLabelSST:
		if i := r.uint(4); i >= 0 && i < len(x.shared) {
			return Value{Text: x.shared[i], runs: x.runs[i]}
		}
		r.invalid = true
	case recordLabel, recordRichText:
		return Value{Text: r.text(2)}
	case recordRK:
		return numberValue(decodeRK(r.uint(4)))
	case recordBoolErr:
		code, isError := r.uint(1), r.uint(1)
		return booleanOrError(code, isError != 0)
	case recordNumber:
		return numberValue(math.Float64frombits(r.uint64()))
	case recordFormula:
		return formulaValue(r.uint64())
	}
	return Value{}
}

// formulaValue decodes the stored result of a formula. A text is in the next record.
func formulaValue(bits uint64) (v Value) {
	const notNumber, boolean, failed, empty = 0xffff, 1, 2, 3
	kind := byte(bits)
	if bits>>48 != notNumber {
		v = numberValue(math.Float64frombits(bits))
	} else if kind == boolean || kind == failed {
		v = booleanOrError(int(byte(bits>>16)), kind == failed)
	}
	if v.result = resultStored; bits == 0 || !v.IsNumber && kind == empty {
		v.result = resultDefault
	}
	return v
}

func numberValue(n float64) Value {
	return Value{Text: strconv.FormatFloat(n, 'g', -1, 64), IsNumber: true, Number: n}
}

// xlsErrors maps the codes of formula errors to their text.
var xlsErrors = map[int]string{0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!", 42: "#N/A"}

// booleanOrError returns the truth value or the formula error with the given code.
func booleanOrError(code int, isError bool) Value {
	if isError {
		return Value{Text: xlsErrors[code], Failed: true}
	}
	return Value{Text: strings.ToUpper(strconv.FormatBool(code != 0))}
}

// decodeRK decodes Excel's 32-bit number: an integer or the high bits of a float, optionally times 100.
func decodeRK(rk int) float64 {
	n := math.Float64frombits(uint64(uint32(rk)&^3) << 32)
	if rk&2 != 0 {
		n = float64(int32(rk) >> 2)
	}
	if rk&1 != 0 {
		n /= 100
	}
	return n
}
