package pdfium

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"io"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"time"

	"codeberg.org/go-fonts/liberation/liberationmonobold"
	"codeberg.org/go-fonts/liberation/liberationmonobolditalic"
	"codeberg.org/go-fonts/liberation/liberationmonoitalic"
	"codeberg.org/go-fonts/liberation/liberationmonoregular"
	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"codeberg.org/go-fonts/liberation/liberationsansbolditalic"
	"codeberg.org/go-fonts/liberation/liberationsansitalic"
	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"codeberg.org/go-fonts/liberation/liberationserifbold"
	"codeberg.org/go-fonts/liberation/liberationserifbolditalic"
	"codeberg.org/go-fonts/liberation/liberationserifitalic"
	"codeberg.org/go-fonts/liberation/liberationserifregular"
)

// The fallback fonts are the Liberation fonts, which have the metrics of Arial, Times New Roman and Courier New.
var (
	fontStyles = []string{"Regular", "Bold", "Italic", "Bold Italic"}
	sansFonts  = [][]byte{liberationsansregular.TTF, liberationsansbold.TTF, liberationsansitalic.TTF, liberationsansbolditalic.TTF}
	serifFonts = [][]byte{liberationserifregular.TTF, liberationserifbold.TTF, liberationserifitalic.TTF, liberationserifbolditalic.TTF}
	monoFonts  = [][]byte{liberationmonoregular.TTF, liberationmonobold.TTF, liberationmonoitalic.TTF, liberationmonobolditalic.TTF}

	serifName = regexp.MustCompile(`(?i)times|serif|georgia|cambria|garamond|antiqua|palatino|bookman`)
	monoName  = regexp.MustCompile(`(?i)courier|mono\b|consol`)
)

// fontsLike returns the fallback fonts that resemble the named font, in the order of fontStyles.
func fontsLike(name string) [][]byte {
	switch {
	case monoName.MatchString(name):
		return monoFonts
	case serifName.MatchString(name) && !strings.Contains(strings.ToLower(name), "sans"):
		return serifFonts
	}
	return sansFonts
}

// fontFolder returns the folder of fontFS that holds the fallback fonts under the given family name.
func fontFolder(name string) string { return "/" + hex.EncodeToString([]byte(name)) }

// fontFS is the only file system that PDFium sees. It exists in memory only, and has a folder for every font name,
// with one file for each of fontStyles. PDFium's default font folders do not exist in it.
type fontFS struct{}

// Open implements fs.FS.
func (fontFS) Open(path string) (fs.File, error) {
	if path == "." {
		return &fontFile{name: path, dir: true}, nil
	}
	folder, file, isFile := strings.Cut(path, "/")
	name, err := hex.DecodeString(folder)
	style := slices.Index(fontStyles, strings.TrimSuffix(file, ".ttf"))
	switch {
	case err != nil || isFile && style < 0:
		return nil, &fs.PathError{Op: "open", Path: path, Err: fs.ErrNotExist}
	case isFile:
		return &fontFile{name: file, Reader: *bytes.NewReader(withName(fontsLike(string(name))[style], string(name), fontStyles[style]))}, nil
	}
	dir := &fontFile{name: folder, dir: true}
	for _, style := range fontStyles {
		dir.entries = append(dir.entries, fs.FileInfoToDirEntry(&fontFile{name: style + ".ttf"}))
	}
	return dir, nil
}

// withName returns a copy of a TrueType font with a naming table that has only the given family and style.
func withName(font []byte, family, style string) []byte {
	const headerSize, entrySize, recordSize = 12, 16, 12
	var table []byte
	for _, n := range []int{
		0, 2, 6 + 2*recordSize, // format, number of records, offset of the strings
		1, 0, 0, 1, len(family), 0, // Macintosh Roman, English, family name: PDFium reads no other platform
		1, 0, 0, 2, len(style), len(family),
	} {
		table = binary.BigEndian.AppendUint16(table, uint16(n))
	}
	table = append(table, family+style...)
	out := slices.Concat(font, table)
	for i := range int(binary.BigEndian.Uint16(font[4:])) {
		if entry := out[headerSize+i*entrySize:]; string(entry[:4]) == "name" {
			binary.BigEndian.PutUint32(entry[8:], uint32(len(font)))
			binary.BigEndian.PutUint32(entry[12:], uint32(len(table)))
		}
	}
	return out
}

// fontFile is a file or folder of fontFS, and its own fs.FileInfo.
type fontFile struct {
	bytes.Reader
	name    string
	dir     bool
	entries []fs.DirEntry // not read yet
}

func (f *fontFile) Stat() (fs.FileInfo, error) { return f, nil }
func (f *fontFile) Close() error               { return nil }
func (f *fontFile) Name() string               { return f.name }
func (f *fontFile) ModTime() time.Time         { return time.Time{} }
func (f *fontFile) IsDir() bool                { return f.dir }
func (f *fontFile) Sys() any                   { return nil }

func (f *fontFile) Mode() fs.FileMode {
	if f.dir {
		return fs.ModeDir | 0o555
	}
	return 0o444
}

// ReadDir implements fs.ReadDirFile.
func (f *fontFile) ReadDir(n int) ([]fs.DirEntry, error) {
	if n > 0 && len(f.entries) == 0 {
		return nil, io.EOF
	}
	if n <= 0 || n > len(f.entries) {
		n = len(f.entries)
	}
	out := f.entries[:n]
	f.entries = f.entries[n:]
	return out, nil
}
