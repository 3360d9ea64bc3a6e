package pdffile

import (
	"bytes"
	"testing"
)

func FuzzContentRoundTrip(f *testing.F) {
	f.Add([]byte("q .5 0 0 -1. 0 0 cm/A#20b Do%comment\nQ /Span<</MCID 1/T[true null]>>BDC[(a\\)(b))-2<41>]TJ"))
	f.Add([]byte("BI /W 1 ID ) EI Q"))
	reformat := func(data []byte) ([]byte, error) {
		budget := 1 << 20
		operations, err := ParseContent(&Stream{Data: data}, &budget)
		return FormatContent(operations), err
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		first, err := reformat(data)
		if err != nil || bytes.Contains(first, []byte("EI")) { // the white space after an inline image grows
			return
		}
		if second, err := reformat(first); err != nil || !bytes.Equal(first, second) {
			t.Errorf("%q became %q: %v", first, second, err)
		}
	})
}
