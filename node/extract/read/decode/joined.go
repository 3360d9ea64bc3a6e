package decode

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// ListJoinedFiles returns the files in the archive of a joined upload, in the natural order of their names. If the only
// file is an archive too, it returns the files in that one. Unlike [Open], it leaves out nothing but file system metadata,
// with a warning: every other problem is an error. The files can be read as long as in.R can.
func ListJoinedFiles(ctx context.Context, in Input, limits Limits) ([]Input, []doc.Warning, error) {
	limits = limits.withDefaults()
	u := &unpacker{ctx: ctx, limits: limits, left: limits.MaxUnpacked}
	files, err := u.listFiles(in, true)
	if err == nil && len(files) == 1 && isArchive(files[0]) {
		u.left = limits.MaxUnpacked
		files, err = u.listFiles(files[0], false)
	}
	if err == nil && len(files) == 0 {
		err = noPages()
	}
	return files, u.warnings, err
}

// isArchive reports whether in is a ZIP file, but not an Office document.
func isArchive(in Input) bool {
	if kind, _ := sniff(in.R, in.Size); kind != KindArchive {
		return false
	}
	z, err := zip.NewReader(in.R, in.Size)
	return err != nil || office.Recognise(z) == ""
}

// listFiles returns the files of a ZIP archive. isUpload reports that Recto has made the archive from files that the
// sender chose, which are then read in place. The files of another archive are unpacked into memory.
func (u *unpacker) listFiles(in Input, isUpload bool) (files []Input, err error) {
	z, err := openZIP(in.R, in.Size)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(z.File, func(a, b *zip.File) int { return CompareNames(clean(a.Name), clean(b.Name)) })
	for _, f := range z.File {
		if f.FileInfo().IsDir() {
			continue
		}
		file := Input{Name: entryName(f), Size: int64(f.UncompressedSize64), RefuseText: !isUpload}
		if err := u.take(file.Size); err != nil {
			return nil, err
		}
		if isUpload && f.Method == zip.Store {
			offset, err := f.DataOffset()
			if err != nil {
				return nil, damaged(err)
			}
			file.Name, file.R = path.Base(file.Name), io.NewSectionReader(in.R, offset, file.Size)
			files = append(files, file)
			continue
		}
		data, err := u.readEntry(f)
		if err != nil {
			return nil, CannotJoin(file.Name, explain(u.ctx, err))
		}
		if strings.HasPrefix(file.Name, "__MACOSX/") || isMetadata(file.Name, data[:min(len(data), 4096)]) {
			u.skip(file.Name, reasonMetadata)
			continue
		}
		file.R = bytes.NewReader(data)
		files = append(files, file)
	}
	return files, nil
}

// readEntry returns the content of a file in a ZIP archive. Package zip fails if it exceeds the declared size.
func (u *unpacker) readEntry(f *zip.File) ([]byte, error) {
	if f.Flags&1 != 0 {
		return nil, doc.Unreadable(doc.DetailPassword, "Recto cannot open a ZIP file that has a password: send it without one", nil)
	}
	r, err := f.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		return nil, doc.Unreadable(doc.DetailUnsupported, reasonCompression, err)
	} else if err != nil {
		return nil, damagedEntry(err)
	}
	defer r.Close()
	return io.ReadAll(within{u.ctx, r})
}

var nameToken = regexp.MustCompile(`\d+|\D`)

// CompareNames compares two paths with slashes in natural order: folder by folder, regardless of case, and numbers by
// their value. So "scan.jpg" precedes "Scan (2).jpg", which precedes "scan (10).jpg".
func CompareNames(a, b string) int {
	return cmp.Or(slices.CompareFunc(strings.Split(a, "/"), strings.Split(b, "/"), func(a, b string) int {
		stem := func(name string) []string {
			return nameToken.FindAllString(strings.ToLower(strings.TrimSuffix(name, path.Ext(name))), -1)
		}
		extension := func(name string) []string { return nameToken.FindAllString(strings.ToLower(path.Ext(name)), -1) }
		return cmp.Or(slices.CompareFunc(stem(a), stem(b), compareTokens), slices.CompareFunc(extension(a), extension(b), compareTokens))
	}), strings.Compare(a, b))
}

// compareTokens compares two numbers by their value, and anything else as text.
func compareTokens(a, b string) int {
	if isDigit := func(c byte) bool { return c >= '0' && c <= '9' }; !isDigit(a[0]) || !isDigit(b[0]) {
		return strings.Compare(a, b)
	}
	a, b = strings.TrimLeft(a, "0"), strings.TrimLeft(b, "0")
	return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b))
}
