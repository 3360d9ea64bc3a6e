package office

import (
	"archive/zip"
	"fmt"
	"io"
	"strings"
)

// Format is a kind of Office document.
type Format string

// The recognised formats. Only the first four can be read; the others are used in error messages.
const (
	Docx             Format = "docx"
	Xlsx             Format = "xlsx"
	Odt              Format = "odt"
	Ods              Format = "ods"
	PowerPoint       Format = "PowerPoint presentation"
	OpenSlides       Format = "presentation or drawing in OpenDocument format"
	Apple            Format = "Pages, Numbers or Keynote document"
	Book             Format = "book in EPUB format"
	binaryExcel      Format = "binary Excel workbook (.xlsb)"
	otherOffice      Format = "document of an unsupported Office format"
	mimetypeODF             = "application/vnd.oasis.opendocument."
	maxMimetypeBytes        = 200
)

// Recognise returns the Office format of a ZIP archive, or "" if the archive is not an Office document.
func Recognise(z *zip.Reader) Format {
	p, types := newOfficePackage(z), false
	switch p.rootElement(p.mainPart("")) {
	case "document":
		return Docx
	case "workbook":
		return Xlsx
	case "presentation":
		return PowerPoint
	}
	for _, f := range z.File {
		switch name := partName(f); {
		case name == "word/document.xml":
			return Docx
		case name == "xl/workbook.xml":
			return Xlsx
		case name == "xl/workbook.bin":
			return binaryExcel
		case strings.HasPrefix(name, "ppt/"):
			return PowerPoint
		case name == "mimetype":
			if kind := formatFromMimetype(f); kind != "" {
				return kind
			}
		case strings.HasSuffix(name, ".iwa"), name == "index.apxl", name == "index/document.iwa":
			return Apple
		case name == "[content_types].xml":
			types = true
		}
	}
	if types {
		return otherOffice
	}
	return ""
}

// formatFromMimetype returns the format declared by the "mimetype" entry of an OpenDocument or EPUB file, or "".
func formatFromMimetype(f *zip.File) Format {
	rc, err := f.Open()
	if err != nil {
		return ""
	}
	defer rc.Close()
	b, _ := io.ReadAll(io.LimitReader(rc, maxMimetypeBytes)) // a partial read is enough
	kind, odf := strings.CutPrefix(strings.TrimSpace(string(b)), mimetypeODF)
	switch {
	case strings.HasPrefix(string(b), "application/epub"):
		return Book
	case !odf:
		return ""
	case strings.HasPrefix(kind, "text"):
		return Odt
	case strings.HasPrefix(kind, "spreadsheet"):
		return Ods
	}
	return OpenSlides
}

// Office reads an Office document of the given format. It fails if the format is not Readable.
func Office(z *zip.Reader, kind Format) (Document, error) {
	switch kind {
	case Docx:
		return readDocx(newOfficePackage(z))
	case Xlsx:
		book, err := openXLSX(newOfficePackage(z))
		if err != nil {
			return Document{}, err
		}
		return book.document()
	case Odt, Ods:
		return readODF(newOfficePackage(z))
	}
	return Document{}, fmt.Errorf("no reader for a %s", kind)
}

// Readable reports whether Office can read this format.
func (f Format) Readable() bool { return f == Docx || f == Xlsx || f == Odt || f == Ods }
