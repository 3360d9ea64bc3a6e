package charset_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/sys/charset"
)

func TestDecode(t *testing.T) {
	t.Parallel()
	const xml, meta = `<?xml version="1.0" encoding="ISO-8859-2"?>`, `<meta charset="utf-8">`
	for name, c := range map[string]struct {
		file  string
		hints charset.Hints
		want  charset.Decoded
	}{
		"mark before choice":        {"\xef\xbb\xbfć", charset.Hints{Chosen: "cp1250"}, charset.Decoded{Text: "ć", Encoding: "utf-8"}},
		"UTF-16":                    {"\xff\xfe{\x00\xe4\x00", charset.Hints{}, charset.Decoded{Text: "{ä", Encoding: "utf-16le"}},
		"UTF-16, big-endian":        {"\xfe\xff\x00{\x00\xe4", charset.Hints{}, charset.Decoded{Text: "{ä", Encoding: "utf-16be"}},
		"UTF-32":                    {"\xff\xfe\x00\x00\xe4\x00\x00\x00", charset.Hints{}, charset.Decoded{Text: "ä", Encoding: "utf-32le"}},
		"choice before declaration": {"\xe6", charset.Hints{Chosen: "CP1250", Declared: "latin1"}, charset.Decoded{Text: "ć", Encoding: "windows-1250"}},
		"container":                 {"\x81", charset.Hints{Declared: "cp850", Default: "cp1250"}, charset.Decoded{Text: "ü", Encoding: "ibm850"}},
		"false ASCII":               {"ć", charset.Hints{Declared: "us-ascii"}, charset.Decoded{Text: "ć", Encoding: "utf-8"}},
		"UTF-8 before default":      {"ć", charset.Hints{Default: "cp1250"}, charset.Decoded{Text: "ć", Encoding: "utf-8"}},
		"XML before default":        {xml + "\xb1", charset.Hints{Default: "cp1250"}, charset.Decoded{Text: xml + "ą", Encoding: "iso-8859-2"}},
		"converted XML":             {xml + "ą", charset.Hints{}, charset.Decoded{Text: xml + "ą", Encoding: "utf-8"}},
		"false UTF-8":               {meta + "\xe6", charset.Hints{Default: "cp1250"}, charset.Decoded{Text: meta + "ć", Encoding: "windows-1250"}},
		"guess":                     {"Total \xa385", charset.Hints{}, charset.Decoded{Text: "Total £85", Encoding: "windows-1252", Guessed: true}},
		"invalid bytes":             {"\xef\xbb\xbfB\xfcro", charset.Hints{}, charset.Decoded{Text: "B\ufffdro", Encoding: "utf-8", Guessed: true}},
	} {
		if got := charset.Decode([]byte(c.file), c.hints); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

// The detector rates three encodings equally for this text.
func TestGuessIsRepeatable(t *testing.T) {
	t.Parallel()
	for range 200 {
		if got := charset.Decode([]byte("Sp\xf3\xb3ka Z\xb3oty D\xb9b"), charset.Hints{}); got.Encoding != charset.Western {
			t.Fatalf("got %+v", got)
		}
	}
}

func TestCanonical(t *testing.T) {
	t.Parallel()
	for _, name := range append([]string{""}, charset.Common...) {
		if got, err := charset.Canonical(strings.ToUpper(name)); got != name || err != nil {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
	for _, name := range []string{"klingon", "replacement", "iso-2022-kr", "utf-7"} {
		if _, err := charset.Canonical(name); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
