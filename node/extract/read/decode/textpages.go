package decode

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"image"
	"io"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// textPages are pages laid out from unpaginated text. Their words come from the file, without OCR.
type textPages struct {
	all        []office.Page
	limits     Limits
	watermarks []string
}

// paginate lays out a document as pages and makes them the pages of f.
func (f *File) paginate(document office.Document, layOut func([]office.Block) ([]office.Page, error)) error {
	f.warnOfOmissions(document)
	pages, err := layOut(document.Blocks)
	if err != nil {
		return officeError(err)
	}
	if office.Empty(document.Blocks) {
		if omitted := document.Omissions(); len(omitted) > 0 {
			message := "the document has no text, only " + strings.Join(omitted, " and ") + ": save it as PDF"
			return doc.Unreadable(doc.DetailNoPages, message, nil)
		}
		return noPages()
	}
	for i := range pages {
		pages[i].ShowWatermarks(document.Watermarks)
	}
	f.pages, f.NumPages = &textPages{pages, f.limits, document.Watermarks}, len(pages)
	return nil
}

func (p *textPages) close() error { return nil }

// page returns the 1-based page n with its words and a function that renders it.
func (p *textPages) page(ctx context.Context, n int) (*Page, error) {
	from := p.all[n-1]
	words := make([]PDFWord, 0, len(from.Words))
	for _, w := range from.Words {
		words = append(words, PDFWord{
			Text: office.StripInvisible(w.Text), Baseline: w.Y, Size: w.Size, Style: w.Style, number: w.Number,
			Box: PDFRect{w.X, w.Y - w.Ascent, w.X + w.Width, w.Y + w.Bottom},
		})
	}
	pg := &Page{TextOK: true, Blank: len(words) == 0, Overlays: p.watermarks}
	paperWidth, paperHeight := from.Points()
	dpi := p.limits.DPI
	if isPastedScan(from) {
		dpi = p.limits.MaxDPI
	}
	dpi, err := p.limits.fitResolution(pg, paperWidth, paperHeight, dpi)
	if err != nil {
		return nil, err
	}
	pg.DPI = dpi
	pg.Width, pg.Height = from.Size(dpi)
	pg.Words = lines(words, placer{scale: dpi / 72, width: float64(pg.Width), height: float64(pg.Height)})
	pg.Blocks = from.Structure(dpi)
	pg.render = func(context.Context, bool) (image.Image, error) {
		img, err := from.Paint(dpi)
		if err != nil {
			return nil, err
		}
		return img, nil
	}
	if len(from.Pictures) > 0 {
		err = p.paintPictures(ctx, pg, from)
	}
	return pg, err
}

// openOffice reads an Office document. For an unsupported format it returns an error that names the format.
func (f *File) openOffice(z *zip.Reader, kind office.Format) error {
	if !kind.Readable() {
		return refuseOffice("this is a " + string(kind) + ": save it as PDF")
	}
	document, err := office.Office(z, kind)
	if err != nil {
		return officeError(err)
	}
	return f.layOutOffice(document)
}

// openXLS reads a workbook of Excel 97 to 2003.
func (f *File) openXLS(in Input) error {
	document, err := office.XLS(in.R, in.Size)
	if errors.Is(err, office.ErrOldXLS) {
		return refuseOffice(refusalOldExcel)
	} else if err != nil {
		return officeError(err)
	}
	return f.layOutOffice(document)
}

// isXLS reports whether r is a workbook of Excel 97 to 2003.
func isXLS(r io.ReaderAt, size int64) (found bool) {
	return guard("open compound file", func() error { found = office.IsXLS(r, size); return nil }) == nil && found
}

// maxHiddenSheets limits the hidden sheets that are named in warnings.
const maxHiddenSheets = 20

// warnOfOmissions adds a warning to f for each kind of content that the blocks of document lack.
func (f *File) warnOfOmissions(document office.Document) {
	if document.HiddenWords > 0 {
		f.addWarning(doc.NewWarning(doc.WarnHiddenText, document.HiddenWords))
	}
	for _, name := range document.Omissions() {
		f.addWarning(doc.NewWarning(doc.WarnPartOmitted, name, reasonNotRendered))
	}
	if document.HasUnreadLogo {
		f.addWarning(doc.NewWarning(doc.WarnPartSkipped, "an image", reasonNotRendered))
	}
	if len(document.Uncalculated) > 0 {
		cells := clean(strings.Join(document.Uncalculated, ", "))
		f.addWarning(doc.NewWarning(doc.WarnPartOmitted, cells, reasonUncalculated))
	}
	for _, name := range document.HiddenSheets[:min(len(document.HiddenSheets), maxHiddenSheets)] {
		f.addWarning(doc.NewWarning(doc.WarnPartSkipped, clean(name[:min(len(name), 255)]), reasonHiddenSheet))
	}
}

// layOutOffice makes the pages of f from an Office document.
func (f *File) layOutOffice(document office.Document) error {
	f.Kind = KindOffice
	if office.Overflows(document.Blocks) {
		return f.paginate(document, office.WidePages)
	}
	return f.paginate(document, office.Pages)
}

// officeError maps an error from package flow to a doc.Error.
func officeError(err error) error {
	if limit, ok := errors.AsType[*office.LimitError](err); ok {
		return &doc.Error{Code: doc.TooLarge, Message: limit.Error(), Err: err}
	}
	if errors.Is(err, office.ErrLocked) {
		return doc.Unreadable(doc.DetailPassword, "the document is protected by a password: save it without one, or as PDF", err)
	}
	return doc.Unreadable(doc.DetailDamaged, "the Office document is damaged and cannot be read: open and save it again, or save it as PDF", err)
}

// amountPattern matches an amount with two decimals, which every invoice contains and few other messages do.
var amountPattern = regexp.MustCompile(`\d[.,]\d{2}(?:\D|$)`)

// openMailBody lays out the body of an e-mail, whose visible text is given, as the pages of f.
func (f *File) openMailBody(message letter, text string) error {
	body, err := message.document()
	if err != nil {
		return officeError(err)
	}
	for _, encoding := range message.encodings {
		f.noteEncoding(encoding)
	}
	body.Blocks = append(body.Blocks, office.Block{})
	names := []string{"From", "Date", "Subject"}
	if isTyped(message.header) {
		names = []string{"From", "To", "Cc", "Date", "Subject"}
	}
	for _, name := range names { // appended, because the body has its own letterhead
		if name == "Date" && datePattern.MatchString(text) { // it would compete with the invoice date
			continue
		}
		if v := decoded(message.header.Get(name)); v != "" {
			body.Blocks = append(body.Blocks, office.Block{Text: name + ": " + v})
		}
	}
	return f.paginate(body, office.Pages)
}

// openContainer opens an archive, an e-mail or an Office document (which is a ZIP archive).
func (f *File) openContainer(ctx context.Context, in Input, engine PDF) error {
	if f.Kind == KindArchive {
		if z, err := zip.NewReader(in.R, in.Size); err == nil {
			if kind := office.Recognise(z); kind != "" {
				return f.openOffice(z, kind)
			}
		}
	}
	u := &unpacker{ctx: ctx, limits: f.limits, left: f.limits.MaxUnpacked, engine: engine, encoding: in.Encoding}
	var err error
	if f.Kind == KindMail {
		err = u.unpackMail(in.R, in.Size, "", 1)
	} else {
		err = u.archive(in.R, in.Size, "", 1)
	}
	if err != nil {
		return err
	}
	switch {
	case len(u.parts) == 0:
		err = f.openWithoutParts(u, in)
	case len(u.parts) == 1 && u.pair != nil && f.Kind == KindMail:
		err = f.openInvoicePair(ctx, in, *u.pair, engine)
	default:
		f.Parts = u.parts
	}
	for _, w := range u.warnings {
		f.addWarning(w)
	}
	if u.unlisted > 0 {
		f.addWarning(doc.NewWarning(doc.WarnPartsUnlisted, u.unlisted))
	}
	return err
}

// openInvoicePair makes the pages of the pair's PDF the pages of f, and its XML an attachment.
func (f *File) openInvoicePair(ctx context.Context, in Input, pair invoicePair, engine PDF) error {
	in.R, in.Size = bytes.NewReader(pair.pdf.data), int64(len(pair.pdf.data))
	if err := f.openPDF(ctx, in, engine); err != nil {
		return err
	}
	f.Attachments = append(f.Attachments, Attachment{Name: strings.TrimSuffix(pair.xml.name, ".xml") + ".xml", Data: pair.xml.data})
	return nil
}

// openWithoutParts opens a container in which u found no document. It uses the body of the e-mail if the body contains
// an amount or in.AllText is set, otherwise the images that look like logos, and otherwise any body that a user chose.
func (f *File) openWithoutParts(u *unpacker, in Input) error {
	text, err := u.outermost.text()
	if err != nil {
		return officeError(err)
	}
	link := u.outermost.linksToInvoice(text)
	switch {
	case in.AllText && text != "" || len(amountsIn(text)) > 0 || !link && amountPattern.MatchString(text):
	case len(u.ornaments) > 0 && !link:
		if f.Parts = u.ornaments; text != "" {
			u.skip(bodyName, reasonNote)
		}
		return nil
	case in.RefuseText || text == "":
		u.skipLogos(u.ornaments)
		return doc.Unreadable(doc.DetailNoPages, f.explainNoDocuments(doc.WarningTexts(u.warnings), text != "", link), nil)
	case link:
		u.warn(doc.WarnPartOmitted, linkedName, reasonLink)
	}
	u.skipLogos(u.ornaments)
	u.warnOfUnusedChoice(&u.outermost)
	return f.openMailBody(u.outermost, text)
}

// linkedName names an invoice that an e-mail only links to.
const linkedName = "the linked invoice"

// explainNoDocuments returns the message for a container without documents. reasons are the warnings about its parts.
func (f *File) explainNoDocuments(reasons []string, hasBody, linksToInvoice bool) string {
	switch {
	case linksToInvoice:
		reasons = append([]string{reasonLink}, reasons...)
	case hasBody && len(reasons) == 0:
		return "the e-mail has no attachment and its text contains no amount, so it was not read automatically: upload it, or reprocess it"
	case hasBody:
		reasons = append(reasons, doc.NewWarning(doc.WarnPartSkipped, bodyName, reasonNoAmount).Text)
	case len(reasons) == 0 && f.Kind == KindMail:
		return "the e-mail has no text and no attachment"
	case len(reasons) == 0:
		return "the ZIP file contains no files"
	}
	return "it contains no file that Recto can read; " + strings.Join(reasons[:min(len(reasons), maxReasons)], "; ")
}

// maxReasons limits the skipped parts that the error for a container without documents names.
const maxReasons = 10
