package pdfium

import (
	"encoding/hex"
	"io"
	"io/fs"
	"path"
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

// Folders of fontFS.
const (
	placeholderFolder = "usr/share/fonts" // one of PDFium's default folders
	systemFontFolder  = "system-"         // followed by a result of cjkVariant
)

// fontFolder returns the folder of fontFS that holds the fallback fonts under the given family name.
func fontFolder(name string) string { return hex.EncodeToString([]byte(name)) }

// fontFS is the only file system that PDFium sees. It has a folder for every font name, with one file for each of
// fontStyles, and a folder for each CJK font. The system's CJK font is the only file of the host that it reads.
type fontFS struct{}

// Open implements fs.FS.
func (fontFS) Open(name string) (fs.File, error) {
	folder, file := name, ""
	if path.Ext(name) == ".ttf" {
		folder, file = path.Dir(name), path.Base(name)
	}
	variant, isSystem := strings.CutPrefix(folder, systemFontFolder)
	family, err := hex.DecodeString(folder)
	styles := fontStyles
	if name == "." || name == path.Dir(placeholderFolder) || folder == placeholderFolder || isSystem && len(variant) == 1 {
		styles, err = fontStyles[:1], nil
	}
	style := slices.Index(styles, strings.TrimSuffix(file, ".ttf"))
	f := &fontFile{name: path.Base(name), dir: file == "", SectionReader: inMemoryFont(nil)}
	switch {
	case err != nil || !f.dir && style < 0:
		err = fs.ErrNotExist
	case f.dir:
		for _, style := range styles {
			f.entries = append(f.entries, fs.FileInfoToDirEntry(&fontFile{name: style + ".ttf", SectionReader: f.SectionReader}))
		}
	case isSystem:
		f.SectionReader, f.host, err = openSystemFont(rune(variant[0]))
	case folder == placeholderFolder:
		if f.SectionReader, err = placeholderFont(); err == nil {
			f.SectionReader = io.NewSectionReader(f.Outer()) // with a position of its own
		}
	default:
		f.SectionReader, err = withTables(inMemoryFont(fontsLike(string(family))[style]), 0, trueType{"name": namingTable(string(family), styles[style])})
	}
	if err != nil {
		return nil, &fs.PathError{Op: "open", Path: name, Err: err}
	}
	return f, nil
}

// fontFile is a file or folder of fontFS, and its own fs.FileInfo.
type fontFile struct {
	*io.SectionReader
	host    io.Closer // may be nil
	name    string
	dir     bool
	entries []fs.DirEntry // not read yet
}

func (f *fontFile) Close() error {
	if f.host == nil {
		return nil
	}
	return f.host.Close()
}

func (f *fontFile) Stat() (fs.FileInfo, error) { return f, nil }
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
