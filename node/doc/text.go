package doc

import (
	"io"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// UTF8 gives the text of a file that a person wrote: UTF-8 without the mark that Windows' editors
// put before it, also where they saved UTF-16. A text without a mark stays as it is.
func UTF8(file []byte) []byte {
	text, _, err := transform.Bytes(unicode.BOMOverride(encoding.Nop.NewDecoder()), file)
	if err != nil {
		return file // its reader says what is wrong with it
	}
	return text
}

// FromCharset reads a text of the character set with that name as UTF-8. One that is not known is taken for that of western Windows.
func FromCharset(name string, r io.Reader) io.Reader {
	set, err := htmlindex.Get(name)
	if err != nil {
		set = charmap.Windows1252
	}
	return set.NewDecoder().Reader(r)
}
