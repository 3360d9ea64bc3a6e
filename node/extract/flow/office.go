package flow

import (
	"archive/zip"
	"fmt"
	"io"
	"strings"
)

// Format is a kind of Office document.
type Format string

// The formats: those with a reader, and those that are only known by name.
const (
	Docx         Format = "docx"
	Xlsx         Format = "xlsx"
	Odt          Format = "odt"
	Ods          Format = "ods"
	PowerPoint   Format = "PowerPoint presentation"
	OpenSlides   Format = "OpenDocument presentation or drawing"
	Apple        Format = "Pages, Numbers or Keynote document"
	Book         Format = "e-book"
	otherOffice  Format = "Office document"
	mimetypeODF         = "application/vnd.oasis.opendocument."
	mostMimetype        = 200
)

// Recognise says which Office document a ZIP is; "" when it is none.
func Recognise(z *zip.Reader) Format {
	p, types := newPack(z), false
	switch p.rootOf(p.main("")) {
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
		case strings.HasPrefix(name, "ppt/"):
			return PowerPoint
		case name == "mimetype":
			if kind := head(f); kind != "" {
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

// head reads what an OpenDocument says it is.
func head(f *zip.File) Format {
	rc, err := f.Open()
	if err != nil {
		return ""
	}
	defer rc.Close()
	b, _ := io.ReadAll(io.LimitReader(rc, mostMimetype)) // what can be read decides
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

// Office reads the text of an Office document that Recognise knows and that has a reader.
func Office(z *zip.Reader, kind Format) ([]Block, error) {
	switch kind {
	case Docx:
		return docx(newPack(z))
	case Xlsx:
		return xlsx(newPack(z))
	case Odt, Ods:
		return odf(newPack(z))
	}
	return nil, fmt.Errorf("no reader for a %s", kind)
}

// Readable says whether Office reads documents of this format.
func (f Format) Readable() bool { return f == Docx || f == Xlsx || f == Odt || f == Ods }
