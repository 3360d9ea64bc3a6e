package decode

import (
	"archive/zip"
	"compress/bzip2"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// zipMethodBzip2 is the number of the compression method bzip2.
const zipMethodBzip2 = 12

const reasonCompression = "it uses a compression method that Recto cannot read, such as Deflate64 or LZMA: create the ZIP file again with standard Deflate compression"

// openZIP reads the directory of a ZIP archive.
func openZIP(r io.ReaderAt, size int64) (*zip.Reader, error) {
	z, err := zip.NewReader(r, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, doc.Unreadable(doc.DetailDamaged, "the ZIP file is damaged and cannot be opened; make it again", err)
	}
	z.RegisterDecompressor(zipMethodBzip2, func(r io.Reader) io.ReadCloser { return io.NopCloser(bzip2.NewReader(r)) })
	return z, nil
}

// openEntry opens a file in a ZIP archive, and limits it to its declared size.
func openEntry(f *zip.File) (io.ReadCloser, error) {
	rc, err := f.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		return nil, doc.Unreadable(doc.DetailUnsupported, reasonCompression, err)
	} else if err != nil {
		return nil, damagedEntry(err)
	}
	return limited{io.LimitReader(rc, int64(f.UncompressedSize64)), rc}, nil
}

func damagedEntry(cause error) error {
	return doc.Unreadable(doc.DetailDamaged, "the file is damaged inside its ZIP file: create the ZIP file again", cause)
}

// entryName returns the cleaned name of a file in a ZIP archive. A name that is not UTF-8 is in the DOS code page, as the
// format prescribes, unless its accented letters are only letters of Windows-1252, which start at 0xC0.
func entryName(f *zip.File) string {
	const dosSharpS = "\xe1" // the only common letter of DOS in that range
	codePage := charset.Western
	name := []byte(strings.ReplaceAll(f.Name, dosSharpS, ""))
	if high := slices.DeleteFunc(name, func(c byte) bool { return c < 0x80 }); len(high) == 0 || slices.Min(high) < 0xc0 {
		codePage = "ibm850"
	}
	return clean(charset.Decode([]byte(f.Name), charset.Hints{Default: codePage}).Text)
}
