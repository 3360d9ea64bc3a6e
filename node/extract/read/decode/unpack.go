package decode

import (
	"archive/zip"
	"bytes"
	"compress/bzip2"
	"compress/flate"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Part is a file inside an archive or e-mail that Recto can read.
type Part struct {
	Name string // folders and all, with slashes; a label, never a path to write to
	Size int64  // bytes; 0 when it is not known before it is opened
	Kind Kind
	Type string // document type that the container asks for; empty: that of the container
	// Reading is what was read of its pages already; nil: nothing.
	Reading *doc.Reading
	// CoveringText is the subject and the text of the email to which the part was attached.
	CoveringText string
	open         func() (io.ReadCloser, error)
}

// Open reads the part, as long as the container's Input.R can be read. It never
// gives more than Size bytes.
func (p Part) Open() (io.ReadCloser, error) { return p.open() }

// unpacker collects the parts of a container and of containers in it.
type unpacker struct {
	encoding charset.Hints // for the bodies of e-mails
	ctx      context.Context
	limits   Limits
	left     int64 // bytes that may still be unpacked
	files    int   // seen so far, skipped ones too
	parts    []Part
	warnings []doc.Warning

	unlisted int // skipped parts beyond the limit on warnings

	engine    PDF
	previews  int          // attachments read in advance so far
	pair      *invoicePair // the invoice that was last merged from a PDF and an XML file
	mbox      bool         // the outermost container holds several messages
	isRecoded bool         // the message being unpacked was converted from UTF-16, so its declared encodings are wrong
	letter    *letter      // the message being unpacked; nil outside a message
	outermost letter       // the outermost message, if it has no attached document
	ornaments []Part       // the logos of outermost

	unread   *strings.Builder // set only by scanUnread
	messages string           // the covering texts that scanUnread has found
}

// maxWarnings limits the skipped parts that are listed by name.
const maxWarnings = 400

func (u *unpacker) warn(code doc.WarningCode, args ...any) {
	u.addWarning(doc.NewWarning(code, args...))
}

func (u *unpacker) addWarning(w doc.Warning) {
	if len(u.warnings) >= maxWarnings {
		u.unlisted++
		return
	}
	u.warnings = append(u.warnings, w)
}

// warnOnce is warn for a warning that several parts may cause.
func (u *unpacker) warnOnce(code doc.WarningCode, args ...any) {
	params := doc.NewWarning(code, args...).Params
	if !slices.ContainsFunc(u.warnings, func(w doc.Warning) bool { return w.Code == code && maps.Equal(w.Params, params) }) {
		u.warn(code, args...)
	}
}

// take counts a file of n bytes against the limits.
func (u *unpacker) take(n int64) error {
	if err := u.ctx.Err(); err != nil {
		return err
	}
	if u.files++; u.files > u.limits.MaxParts {
		return &doc.Error{Code: doc.TooLarge, Message: fmt.Sprintf("it contains more than %d files: send it in several parts", u.limits.MaxParts)}
	}
	if u.left -= n; u.left < 0 || n < 0 {
		return &doc.Error{Code: doc.TooLarge, Message: fmt.Sprintf("unpacked it would be larger than %d MB: send it in several parts", u.limits.MaxUnpacked>>20)}
	}
	return nil
}

// archive collects the files of a ZIP. All declared sizes are counted before any file is inflated, and a
// file that unpacks to more than it declares ends there.
func (u *unpacker) archive(r io.ReaderAt, size int64, folder string, depth int) error {
	z, err := openZIP(r, size)
	if err != nil {
		return err
	}
	files := slices.DeleteFunc(slices.Clone(z.File), func(f *zip.File) bool { return f.FileInfo().IsDir() })
	for _, f := range files {
		if isResourceFork(f) {
			continue
		}
		if err := u.take(int64(f.UncompressedSize64)); err != nil {
			return err
		}
	}
	for _, f := range files {
		if err := u.ctx.Err(); err != nil {
			return err
		}
		name := folder + entryName(f)
		if isResourceFork(f) {
			u.skip(name, reasonMetadata)
			continue
		}
		if f.Flags&1 != 0 {
			u.warn(doc.WarnPartLocked, name)
			continue
		}
		if !f.Mode().IsRegular() {
			u.skip(name, reasonMetadata)
			continue
		}
		if err := u.file(f, name, depth); err != nil {
			return err
		}
	}
	return nil
}

// isResourceFork reports whether f holds the metadata that macOS adds to an archive.
func isResourceFork(f *zip.File) bool { return strings.HasPrefix(entryName(f), "__MACOSX/") }

// file looks into one file of a ZIP.
func (u *unpacker) file(f *zip.File, name string, depth int) error {
	open := func() (io.ReadCloser, error) { return openEntry(f) }
	rc, err := open()
	if errors.Is(err, zip.ErrAlgorithm) {
		u.warn(doc.WarnPartOmitted, name, reasonCompression)
		return nil
	}
	if err != nil {
		u.warn(doc.WarnPartDamaged, name)
		return nil
	}
	defer rc.Close()
	r := within{u.ctx, rc}
	head := make([]byte, min(f.UncompressedSize64, 4096))
	n, err := io.ReadFull(r, head)
	if err != nil {
		u.warn(doc.WarnPartDamaged, name)
		return nil
	}
	kind := kindOf(head[:n])
	switch {
	case isMetadata(name, head):
		u.skip(name, reasonMetadata)
		return nil
	case kind == "" && !mayNeedContent(name, head):
		return u.addMailFile(mailFile{name: name, data: head}, depth)
	case kind == "" || kind == KindArchive || kind == KindMail || kind == KindXML && (receipts.Match(head) || textFileName.MatchString(name)):
		body, err := io.ReadAll(r)
		if err != nil {
			u.warn(doc.WarnPartDamaged, name)
			return nil
		}
		if isTNEF(head) { // not the content of a message that encloses the archive
			return u.nested(append(head, body...), KindMail, name, depth)
		}
		return u.addMailFile(mailFile{name: name, data: append(head, body...)}, depth)
	}
	u.parts = append(u.parts, Part{Name: name, Size: int64(f.UncompressedSize64), Kind: kind, open: open})
	return nil
}

// nested opens a container found in another one. A broken one is left out; one
// that breaks a limit ends it all.
func (u *unpacker) nested(b []byte, kind Kind, name string, depth int) error {
	if kind == KindArchive {
		if z, err := zip.NewReader(bytes.NewReader(b), int64(len(b))); err == nil && office.Recognise(z) != "" {
			u.office(b, office.Recognise(z), name)
			return nil
		}
	}
	if err := u.checkDepth(name, depth); err != nil {
		return err
	}
	if kind == KindMail {
		return u.skipUnreadable(name, u.unpackMail(bytes.NewReader(b), int64(len(b)), name+"/", depth+1))
	}
	return u.skipUnreadable(name, u.archive(bytes.NewReader(b), int64(len(b)), name+"/", depth+1))
}

// checkDepth returns an error if the named container, found at the given depth, is nested too deeply.
func (u *unpacker) checkDepth(name string, depth int) error {
	if depth >= u.limits.MaxDepth {
		return doc.Unreadable(doc.DetailDepth,
			fmt.Sprintf("archives or e-mails are nested more than %d deep (%s): unpack the inner files and send them", u.limits.MaxDepth, name), nil)
	}
	return nil
}

// office keeps an Office document that can be read.
func (u *unpacker) office(b []byte, kind office.Format, name string) {
	if !kind.Readable() {
		u.omitAttachment(mailFile{name: name}, doc.NewWarning(doc.WarnPartUnsupported, name, kind))
		return
	}
	u.parts = append(u.parts, memoryPart(name, KindOffice, b))
}

// limited reads no more than declared and closes what is below.
type limited struct {
	io.Reader
	io.Closer
}

// Read reports a wrong checksum or broken compression as a damaged file, which a retry cannot fix.
func (l limited) Read(p []byte) (int, error) {
	n, err := l.Reader.Read(p)
	_, badFlate := errors.AsType[flate.CorruptInputError](err)
	_, badBzip2 := errors.AsType[bzip2.StructuralError](err)
	if badFlate || badBzip2 || errors.Is(err, zip.ErrChecksum) || errors.Is(err, zip.ErrFormat) {
		err = damagedEntry(err)
	}
	return n, err
}

// clean makes a label of a name: slashes, no way up, no control characters.
func clean(name string) string {
	name = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return -1
		}
		return r
	}, strings.ToValidUTF8(strings.ReplaceAll(name, `\`, "/"), "_"))
	if name = strings.TrimPrefix(path.Clean("/"+name), "/"); name == "" {
		return "unnamed"
	}
	return name
}
