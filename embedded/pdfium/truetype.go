package pdfium

import (
	"encoding/binary"
	"io"
	"slices"
)

// Sizes of the parts of a TrueType or OpenType font's table directory.
const fontHeaderSize, tableEntrySize = 12, 16

// table is a part of a font file. Reading beyond its end returns zeros, because embedded fonts may be damaged.
type table []byte

func (t table) from(offset int) table {
	if offset < 0 || offset > len(t) {
		return nil
	}
	return t[offset:]
}

func (t table) uint16(offset int) int {
	if t = t.from(offset); len(t) < 2 {
		return 0
	}
	return int(binary.BigEndian.Uint16(t))
}

func (t table) uint32(offset int) int { return t.uint16(offset)<<16 | t.uint16(offset+2) }

// trueType holds the tables of a TrueType font by their tags.
type trueType map[string]table

func parseTrueType(file table) trueType {
	font := trueType{}
	for i := range file.uint16(4) {
		entry := file.from(fontHeaderSize + i*tableEntrySize)
		if len(entry) < tableEntrySize {
			break
		}
		data := file.from(entry.uint32(8))
		font[string(entry[:4])] = data[:min(len(data), max(entry.uint32(12), 0))]
	}
	return font
}

// characterMap returns the font's map from the Basic Multilingual Plane to glyphs, in format 4, or nil.
func (f trueType) characterMap() table {
	cmap := f["cmap"]
	for i := range cmap.uint16(2) {
		platform, encoding, sub := cmap.uint16(4+8*i), cmap.uint16(6+8*i), cmap.from(cmap.uint32(8+8*i))
		if (platform == 0 || platform == 3 && encoding == 1) && sub.uint16(0) == 4 {
			return sub
		}
	}
	return nil
}

// glyphIndex returns the glyph of c according to the result of characterMap, or 0.
func glyphIndex(cmap table, c rune) int {
	size := cmap.uint16(6) // of each of the four arrays
	for at := 14; at < 14+size; at += 2 {
		end, start := cmap.uint16(at), cmap.uint16(at+size+2)
		if int(c) < start || int(c) > end {
			continue
		}
		glyph, delta, offset := int(c), cmap.uint16(at+2*size+2), cmap.uint16(at+3*size+2)
		if offset != 0 {
			if glyph = cmap.uint16(at + 3*size + 2 + offset + 2*(int(c)-start)); glyph == 0 {
				return 0
			}
		}
		return (glyph + delta) & 0xffff
	}
	return 0
}

// outline returns the data of a glyph, which is empty for a blank.
func (f trueType) outline(glyph int) table {
	loca := f["loca"]
	start, end := 2*loca.uint16(2*glyph), 2*loca.uint16(2*glyph+2)
	if f["head"].uint16(50) == 1 { // long offsets
		start, end = loca.uint32(4*glyph), loca.uint32(4*glyph+4)
	}
	data := f["glyf"].from(start)
	return data[:max(0, min(len(data), end-start))]
}

// glyphSize returns the width and height of a glyph's ink, in font sizes.
func (f trueType) glyphSize(glyph int) (w, h float64) {
	outline, em := f.outline(glyph), float64(max(f["head"].uint16(18), 1))
	at := func(offset int) float64 { return float64(int16(outline.uint16(offset))) / em }
	return at(6) - at(2), at(8) - at(4)
}

func appendUint16s(b []byte, values ...int) []byte {
	for _, v := range values {
		b = binary.BigEndian.AppendUint16(b, uint16(v))
	}
	return b
}

// namingTable returns a naming table that has only the given family and style.
func namingTable(family, style string) table {
	const recordSize = 12
	return append(appendUint16s(nil,
		0, 2, 6+2*recordSize, // format, number of records, offset of the strings
		1, 0, 0, 1, len(family), 0, // Macintosh Roman, English, family name: PDFium reads no other platform
		1, 0, 0, 2, len(style), len(family),
	), family+style...)
}

// withTables returns a font file in which some tables are replaced. If file is a collection, face selects its font.
func withTables(file *io.SectionReader, face int, replaced trueType) (*io.SectionReader, error) {
	head := make(table, 1<<14) // holds the directories of all fonts of a collection
	n, err := file.ReadAt(head, 0)
	if n < fontHeaderSize {
		return nil, err
	}
	if string(head[:4]) == "ttcf" {
		head = head.from(head.uint32(12 + 4*face))
	}
	size := fontHeaderSize + head.uint16(4)*tableEntrySize
	if size > len(head) {
		return nil, io.ErrUnexpectedEOF
	}
	var added []byte
	directory, original := head[:size], map[int]int{}
	for at := fontHeaderSize; at < size; at += tableEntrySize {
		t, ok := replaced[string(directory[at:at+4])]
		if !ok {
			original[at] = directory.uint32(at + 8)
			continue
		}
		binary.BigEndian.PutUint32(directory[at+8:], uint32(size+len(added)))
		binary.BigEndian.PutUint32(directory[at+12:], uint32(len(t)))
		added = slices.Concat(added, t, make([]byte, -len(t)&3))
	}
	for at, offset := range original {
		binary.BigEndian.PutUint32(directory[at+8:], uint32(size+len(added)+offset))
	}
	prefix := slices.Concat(directory, added)
	return io.NewSectionReader(prefixedFile{prefix, file}, 0, int64(len(prefix))+file.Size()), nil
}

// prefixedFile is a file with bytes inserted before it.
type prefixedFile struct {
	prefix []byte
	file   io.ReaderAt
}

// ReadAt implements io.ReaderAt.
func (f prefixedFile) ReadAt(p []byte, offset int64) (int, error) {
	n := copy(p, f.prefix[min(offset, int64(len(f.prefix))):])
	if n == len(p) {
		return n, nil
	}
	more, err := f.file.ReadAt(p[n:], offset+int64(n-len(f.prefix)))
	return n + more, err
}
