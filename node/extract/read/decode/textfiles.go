package decode

import (
	"errors"
	"io"
	"regexp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
	"github.com/recto-edge/recto/node/extract/read/office"
	"github.com/recto-edge/recto/node/extract/read/textfile"
	"github.com/recto-edge/recto/node/sys/charset"
)

// otherTextFormat matches the start of files that consist of printable characters but are not documents in plain text.
var otherTextFormat = regexp.MustCompile(`^(\{\\rtf|%!PS|BEGIN:VC|GIF8[79]a)`)

// openText opens a file of no binary format, or an XML file, as text. It returns refusal if the file is not text.
func (f *File) openText(in Input, refusal error) error {
	raw, err := io.ReadAll(io.NewSectionReader(in.R, 0, min(in.Size, textfile.MaxBytes)))
	if err != nil {
		return damaged(err)
	}
	class := einvoice.Classify(raw)
	if class == einvoice.Supported && !in.AllText || class == einvoice.Unsupported && in.RefuseText {
		f.Kind = KindXML
		return nil
	}
	content := charset.Decode(raw, in.Encoding)
	f.noteEncoding(content)
	text, ok := textfile.Clean(content.Text)
	switch {
	case !ok || otherTextFormat.MatchString(text):
		return refusal
	case flatOffice.MatchString(text):
		return refuseOffice(refusalFlatOffice)
	case in.RefuseText && class != einvoice.Supported:
		return doc.Unreadable(doc.DetailUnsupported, "text, HTML, CSV and XML files are not imported automatically: upload the file, or reprocess it", nil)
	case in.Size > textfile.MaxBytes:
		return textFileError(office.NewSizeError(textfile.MaxBytes))
	}
	if f.Kind, f.MayBeEInvoice = KindText, class == einvoice.Unsupported; class == einvoice.Supported {
		f.Kind = KindXML
	}
	document, err := textfile.Read(text, class == einvoice.Other && isHTML([]byte(text[:min(len(text), 4096)])))
	if err == nil {
		err = f.paginate(document, office.WidePages)
	}
	return textFileError(err)
}

// noteEncoding records how the text of the pages was decoded.
func (f *File) noteEncoding(content charset.Decoded) {
	f.IsRecoded = f.IsRecoded || content.Guessed || content.Encoding != charset.UTF8
	if content.Guessed {
		f.GuessedEncoding = content.Encoding
	}
}

// textFileError maps an error from converting or laying out a text file to a doc.Error.
func textFileError(err error) error {
	switch {
	case errors.Is(err, textfile.ErrMalformedXML):
		return doc.Unreadable(doc.DetailDamaged, "This XML file is damaged or cut off.", err)
	case errors.Is(err, office.ErrLarge):
		return officeError(err)
	}
	return err
}
