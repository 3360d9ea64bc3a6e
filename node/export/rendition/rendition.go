// Package rendition derives a searchable PDF, plain text or Markdown from a document and its recognised words.
//
// The same input always gives the same bytes. The package stores nothing and checks no permissions.
// docs/reference/renditions.md describes the formats.
package rendition

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/sys/english"
)

// Format is the file format of a rendition.
type Format string

// The formats.
const (
	PDF      Format = "pdf"
	Text     Format = "text"
	Markdown Format = "markdown"
)

// Formats returns all formats.
func Formats() []Format { return []Format{PDF, Text, Markdown} }

// ParseFormat returns the format with the given name or file extension.
func ParseFormat(name string) (Format, error) {
	for _, f := range Formats() {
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
	PDFA      bool // the file conforms to PDF/A-2b, and declares it
	Unchanged bool // the file is a copy of the original PDF
	Decrypted bool // the original needs a password, and the PDF does not
	// Incomplete reports that the file lacks some of the original's text, or shows it illegibly. Note has the details.
	Incomplete bool
	Note       string // why the file differs from what a user may expect; usually empty
}

func (i *Info) addNote(note string) {
	if i.Note != "" {
		note = i.Note + "; " + note
	}
	i.Note = note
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
	notes := describeLosses(d)
	info.Incomplete, notes = info.Incomplete || len(notes) > 0, append(notes, info.Note)
	notes = append(notes, findWarnings(d, doc.WarnEncodingGuessed)...)
	if f != PDF {
		notes = append(notes, findWarnings(d, doc.WarnHiddenText, doc.WarnPartSkipped)...)
	}
	if info.Decrypted = d.Encrypted && f == PDF && !info.Unchanged; info.Decrypted {
		notes = append(notes, "unlike the original, this PDF has no password")
	} else if f == PDF && !info.Unchanged && hasOwnerPassword(ctx, original) {
		notes = append(notes, "unlike the original, this PDF has no owner password, so nothing restricts printing, copying or editing it")
	}
	info.Note = strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), "; ")
	return info, nil
}

func unknownFormat(name string) error {
	return doc.Errorf(doc.Invalid, "unknown format %q: use %s", name, english.Or(Formats()))
}

// isIncomplete reports whether a page has text that was not read.
func isIncomplete(p doc.Page) bool {
	return slices.ContainsFunc(p.WarningDetails, func(w doc.Warning) bool { return w.Code.Has(doc.TraitUnreadText) })
}

// hasOwnerPassword reports whether an original that opens without a password is encrypted, which lets it restrict its use.
func hasOwnerPassword(ctx context.Context, original *decode.File) bool {
	engine, _ := original.PDF()
	source, ok := engine.(interface {
		IsEncrypted(context.Context) (bool, error)
	})
	if !ok {
		return false
	}
	encrypted, err := source.IsEncrypted(ctx)
	return err == nil && encrypted
}

// describeLosses returns a note for each kind of content that a rendition of d may lack.
func describeLosses(d Document) (notes []string) {
	var incomplete, skipped []int
	reason := ""
	for i, p := range d.Reading.Pages {
		warnings := p.WarningDetails
		if isIncomplete(p) {
			incomplete = append(incomplete, i+1)
		} else if k := slices.IndexFunc(warnings, func(w doc.Warning) bool { return w.Code == doc.WarnScriptSkipped }); k >= 0 {
			skipped, reason = append(skipped, i+1), cmp.Or(reason, warnings[k].Text)
		}
	}
	if len(incomplete) > 0 {
		notes = append(notes, namePages(incomplete)+" could not be read completely, so text may be missing")
	}
	if len(skipped) > 0 {
		notes = append(notes, "on "+namePages(skipped)+", "+reason)
	}
	if d.Result != nil && d.Result.HasWarningWith(doc.TraitLostPages) {
		notes = append(notes, "the original is damaged, so pages or text may be missing")
	}
	return append(notes, findWarnings(d, doc.WarnPartOmitted)...)
}

// findWarnings returns the texts of the warnings of d that have one of the codes.
func findWarnings(d Document, codes ...doc.WarningCode) (texts []string) {
	if d.Result == nil {
		return nil
	}
	for _, w := range d.Result.WarningDetails {
		if slices.Contains(codes, w.Code) {
			texts = append(texts, w.Text)
		}
	}
	return texts
}

// namePages returns a phrase such as "page 2" or "pages 2, 5" for at least one page number.
func namePages(numbers []int) string {
	const maxNamed = 10
	if len(numbers) == 1 {
		return fmt.Sprint("page ", numbers[0])
	}
	var names []string
	for _, n := range numbers[:min(len(numbers), maxNamed)] {
		names = append(names, strconv.Itoa(n))
	}
	if more := len(numbers) - maxNamed; more > 0 {
		return fmt.Sprintf("pages %s and %d more", strings.Join(names, ", "), more)
	}
	return "pages " + strings.Join(names, ", ")
}
