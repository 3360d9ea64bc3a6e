package pdfium

import (
	"bytes"
	"context"
	"unicode/utf16"
)

// In Arabic, Thai and other shaped scripts, one glyph may stand for several characters, and several glyphs for one.
// Generators mark such a cluster as a span with its ActualText. PDFium gives a span the box of its first text object,
// inserts a space where the other objects are, and repeats the text if the objects of two spans alternate.

const maxSpanBytes = 1 << 12

// span is marked content that has an ActualText.
type span struct {
	text   []rune
	box    Rect    // around the ink of all objects
	x, y   float64 // origin of the widest object, which is not a diacritic
	widest float64
	used   bool
}

// findSpans sets r.spans.
func (r *textReader) findSpans(ctx context.Context) error {
	in := r.in
	key, err := in.put(ctx, []byte("ActualText\x00"))
	if err != nil {
		return err
	}
	defer in.free(key)
	r.spans = map[uint32]*span{}
	byMark := map[uint32]*span{} // nil for a mark without ActualText
	return (&survey{d: r.s.d, in: in, visit: func(obj, kind uint64, m matrix) error {
		if kind != objText {
			return nil
		}
		n, err := in.quick("FPDFPageObj_CountMarks", obj)
		if err != nil || int32(n) <= 0 {
			return err
		}
		mark, err := in.quick("FPDFPageObj_GetMark", obj, uint64(uint32(n)-1))
		if _, known := byMark[uint32(mark)]; err == nil && !known {
			var text []byte
			text, err = in.blob(ctx, maxSpanBytes, "FPDFPageObjMark_GetParamBlobValue", mark, uint64(key))
			byMark[uint32(mark)] = newSpan(text)
		}
		if s := byMark[uint32(mark)]; err == nil && s != nil {
			return r.addToSpan(s, obj, m)
		}
		return err
	}}).page()
}

// newSpan returns a span for a PDF text string, or nil unless the string is in UTF-16. Other strings have no shaped text.
func newSpan(text table) *span {
	if len(text) < 4 || !bytes.HasPrefix(text, []byte{0xfe, 0xff}) {
		return nil
	}
	var units []uint16
	for at := 2; at+1 < len(text); at += 2 {
		units = append(units, uint16(text.uint16(at)))
	}
	return &span{text: utf16.Decode(units), widest: -1}
}

func (r *textReader) addToSpan(s *span, obj uint64, m matrix) error {
	in := r.in
	if _, err := in.quick("FPDFPageObj_GetBounds", obj, in.out(0, 4), in.out(1, 4), in.out(2, 4), in.out(3, 4)); err != nil {
		return err
	}
	left, bottom := m.apply(in.float32At(0), in.float32At(1))
	right, top := m.apply(in.float32At(2), in.float32At(3))
	box := r.g.rect(left, bottom, right, top)
	r.spans[uint32(obj)], s.box = s, s.box.Union(box)
	own, err := r.s.matrix(obj)
	if size := box.W() + box.H(); size > s.widest {
		s.widest = size
		s.x, s.y = r.g.point(m.apply(own.e, own.f))
	}
	return err
}
