// Package rendition derives a searchable PDF, plain text or Markdown from a document and its recognised words.
//
// The same input always gives the same bytes. The package stores nothing and checks no permissions.
// docs/reference/renditions.md describes the formats.
package rendition

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
)

// Format is the file format of a rendition.
type Format string

// The formats.
const (
	PDF      Format = "pdf"
	Text     Format = "text"
	Markdown Format = "markdown"
)

// ParseFormat returns the format with the given name or file extension.
func ParseFormat(name string) (Format, error) {
	for _, f := range []Format{PDF, Text, Markdown} {
		if strings.EqualFold(name, string(f)) || strings.EqualFold("."+name, f.Extension()) {
			return f, nil
		}
	}
	return "", unknownFormat(name)
}

// Extension returns the extension of file names, with its dot.
func (f Format) Extension() string {
	return map[Format]string{PDF: ".pdf", Text: ".txt", Markdown: ".md"}[f]
}

// ContentType returns the media type.
func (f Format) ContentType() string {
	return map[Format]string{PDF: "application/pdf", Text: "text/plain; charset=utf-8", Markdown: "text/markdown; charset=utf-8"}[f]
}

// Document is what was read from an original.
type Document struct {
	Reading doc.Reading
	Result  *doc.Result // locates tables; may be nil
	Title   string      // for the metadata of a PDF/A file; may be empty
	// Part reports that the original was split from a batch, and may therefore hold unused resources of other pages.
	Part bool
	// Encrypted reports that the original can be opened only with a password.
	Encrypted bool
}

// Info describes a rendition that was written.
type Info struct {
	PDFA      bool   // the file conforms to PDF/A-2b, and declares it
	Unchanged bool   // the file is a copy of the original PDF
	Decrypted bool   // the original needs a password, and the PDF does not
	Note      string // why the file differs from what a user may expect; usually empty
}

// Write writes a rendition of d. original is the opened file that d was read from; it may be nil unless f is PDF.
// After an error, the caller must discard what was written.
func Write(ctx context.Context, w io.Writer, f Format, original *decode.File, d Document) (info Info, err error) {
	defer func() {
		if p := recover(); p != nil { // a bucket's background task would otherwise crash the node, also after each restart
			info, err = Info{}, doc.Unreadable(doc.DetailDamaged, damagedMessage, fmt.Errorf("panic: %v", p))
		}
	}()
	if len(d.Reading.Pages) == 0 {
		return Info{}, doc.Errorf(doc.Invalid, "the file has no pages to convert: download the original or export its data instead")
	}
	switch f {
	case PDF:
		info, err = writePDF(ctx, w, original, d)
	case Text, Markdown:
		err = writeText(ctx, w, f, d)
	default:
		err = unknownFormat(string(f))
	}
	if err != nil {
		return Info{}, err
	}
	notes := []string{describeLoss(d), info.Note}
	if info.Decrypted = d.Encrypted && f == PDF && !info.Unchanged; info.Decrypted {
		notes = append(notes, "unlike the original, this PDF has no password")
	}
	info.Note = strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), "; ")
	return info, nil
}

func unknownFormat(name string) error {
	return doc.Errorf(doc.Invalid, "unknown format %q: use pdf, text or markdown", name)
}

// isIncomplete reports whether a page has text that was not read.
func isIncomplete(p doc.Page) bool {
	return p.HasWarning(doc.WarnPageUnreadable) || p.HasWarning(doc.WarnUnsupportedScript) || p.HasWarning(doc.WarnRecogniserFailed)
}

// describeLoss returns a note about content that a rendition of d may lack, or "".
func describeLoss(d Document) string {
	for i, p := range d.Reading.Pages {
		if isIncomplete(p) {
			return fmt.Sprintf("page %d could not be read completely, so text may be missing", i+1)
		}
	}
	if d.Result != nil && slices.ContainsFunc(d.Result.AllWarnings(), func(w doc.Warning) bool {
		return w.Code == doc.WarnPDFDamaged || w.Code == doc.WarnPageListDamaged || w.Code == doc.WarnPageListLoop
	}) {
		return "the original is damaged, so pages or text may be missing"
	}
	return ""
}
