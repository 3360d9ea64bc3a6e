package decode

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"image"
	"io"
	"regexp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/flow"
)

// textPages are the pages of a text that had none. Their words are what the file says.
type textPages struct {
	all []flow.Page
	dpi float64
}

// lay gives the file the pages of a text.
func (f *File) lay(blocks []flow.Block) error {
	pages, err := flow.Pages(blocks)
	if err != nil {
		return officeFault(err)
	}
	if flow.Empty(blocks) {
		return noPages()
	}
	f.pages, f.NumPages = &textPages{pages, f.limits.DPI}, len(pages)
	return nil
}

func (p *textPages) close() error { return nil }

func (p *textPages) page(_ context.Context, n int) (*Page, error) {
	from := p.all[n-1]
	words := make([]PDFWord, 0, len(from.Words))
	for _, w := range from.Words {
		words = append(words, PDFWord{Text: w.Text, Baseline: w.Y, Size: w.Size, Box: PDFRect{w.X, w.Y - w.Ascent, w.X + w.Width, w.Y + w.Bottom}})
	}
	width, height := flow.Size(p.dpi)
	return &Page{
		Width: width, Height: height, DPI: p.dpi, TextOK: true, Blank: len(words) == 0,
		Words: lines(words, placer{scale: p.dpi / 72, width: float64(width), height: float64(height)}),
		render: func(context.Context, bool) (image.Image, error) {
			img, err := from.Paint(p.dpi)
			if err != nil {
				return nil, err
			}
			return img, nil
		},
	}, nil
}

// openOffice reads an Office document. Of those without a reader it says what they are.
func (f *File) openOffice(z *zip.Reader, kind flow.Format) error {
	if !kind.Readable() {
		return unsupported("this is a " + string(kind) + ": save it as PDF")
	}
	blocks, err := flow.Office(z, kind)
	if err != nil {
		return officeFault(err)
	}
	f.Kind = KindOffice
	return f.lay(blocks)
}

func officeFault(err error) error {
	if limit, ok := errors.AsType[*flow.LimitError](err); ok {
		return &doc.Error{Code: doc.TooLarge, Message: limit.Error(), Err: err}
	}
	switch {
	case errors.Is(err, flow.ErrLocked):
		return doc.Unreadable(doc.DetailPassword, "the document is protected by a password: save it without one, or as PDF", err)
	case errors.Is(err, flow.ErrLarge):
		return &doc.Error{Code: doc.TooLarge, Message: "the document holds more text than one may have: save it as PDF, or in parts", Err: err}
	}
	return doc.Unreadable(doc.DetailDamaged, "the Office document is damaged and cannot be read: open and save it again, or save it as PDF", err)
}

// amount is what every invoice has, and few other messages.
var amount = regexp.MustCompile(`\d[.,]\d{2}(?:\D|$)`)

// openLetter makes pages of what is written in a message, if that may be a document.
func (f *File) openLetter(l letter) (is bool, err error) {
	if !amount.Match(l.plain) && !amount.Match(l.html) {
		return false, nil
	}
	said, err := flow.HTML(string(l.html))
	if errors.Is(err, flow.ErrLarge) && !amount.Match(l.plain) {
		return true, officeFault(err)
	}
	if err != nil || flow.Empty(said) || !amount.Match(l.html) {
		said = flow.Plain(string(bytes.TrimSpace(l.plain)))
	}
	said = append(said, flow.Block{})
	for _, name := range []string{"From", "Date", "Subject"} { // below, since a letter begins with its own head
		if v := decoded(l.header.Get(name)); v != "" {
			said = append(said, flow.Block{Text: name + ": " + v})
		}
	}
	return true, f.lay(said)
}

// openContainer opens what holds files: an archive, a message, or an Office document,
// which is an archive for those who know it only.
func (f *File) openContainer(ctx context.Context, in Input) error {
	if f.Kind == KindArchive {
		if z, err := zip.NewReader(in.R, in.Size); err == nil {
			if kind := flow.Recognise(z); kind != "" {
				return f.openOffice(z, kind)
			}
		}
	}
	u := &unpacker{ctx: ctx, limits: f.limits, left: f.limits.MaxUnpacked}
	var err error
	if f.Kind == KindMail {
		err = u.mail(io.NewSectionReader(in.R, 0, in.Size), "", 1)
	} else {
		err = u.archive(in.R, in.Size, "", 1)
	}
	if err != nil {
		return err
	}
	f.Parts, f.Warnings, f.Incomplete = u.parts, u.warnings, u.omitted
	if len(f.Parts) > 0 {
		return nil
	}
	if is, err := f.openLetter(u.letter); is || err != nil {
		return err
	}
	if f.Parts = u.ornaments; len(f.Parts) > 0 { // small as they are, there is nothing else
		return nil
	}
	says := "there is no file in it that Recto reads"
	if len(u.warnings) > 0 {
		says += "; " + u.warnings[0]
	}
	return doc.Unreadable(doc.DetailNoPages, says, nil)
}
