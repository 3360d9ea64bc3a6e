package decode

import (
	"strings"
	"testing"
)

func TestIsTruncatedPDF(t *testing.T) {
	t.Parallel()
	const (
		object = "7 0 obj\n<</Length 2>>\nstream\nxx\nendstream\nendobj\n"
		whole  = "%PDF-1.7\n" + object + "trailer<</Root 1 0 R>>\nstartxref\n0\n%%EOF\n"
	)
	for name, c := range map[string]struct {
		file string
		want bool
	}{
		"whole":                         {whole, false},
		"padded":                        {whole + strings.Repeat("\x00", 8000), false},
		"followed by a web page":        {whole + "<html><body>Thank you</body></html>", false},
		"without the last line":         {strings.TrimSuffix(whole, "%%EOF\n"), false},
		"updated":                       {whole + object + "startxref\n9\n%%EOF", false},
		"cut before its only trailer":   {"%PDF-1.7\n" + object, true},
		"cut after an earlier trailer":  {whole + object[:30], true},
		"cut far behind such a trailer": {whole + object[:30] + strings.Repeat("x", pdfTailSize), true},
	} {
		if got := isTruncatedPDF(Input{R: strings.NewReader(c.file), Size: int64(len(c.file))}); got != c.want {
			t.Errorf("%s: truncated is %t", name, got)
		}
	}
}
