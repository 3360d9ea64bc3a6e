package export

import (
	"strings"
	"testing"
	"unicode/utf16"
)

func TestShortenedCellIsMarked(t *testing.T) {
	t.Parallel()
	for _, unit := range []string{"a", "ü", "😀"} {
		fitting := strings.Repeat(unit, maxChars/len(utf16.Encode([]rune(unit))))
		if shortenCell(fitting) != fitting {
			t.Errorf("%s: a value that fits is changed", unit)
		}
		got := shortenCell(fitting + unit)
		if n := len(utf16.Encode([]rune(got))); n > maxChars || n < maxChars-1 || !strings.HasSuffix(got, unit+shortenedMark) {
			t.Errorf("%s: the cell has %d units, and ends with %q", unit, n, got[len(got)-12:])
		}
	}
}
