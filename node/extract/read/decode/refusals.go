package decode

import (
	"io"
	"regexp"
	"strings"

	"github.com/richardlehane/mscfb"

	"github.com/recto-edge/recto/node/doc"
)

const refusalOldExcel = "this is a workbook of Excel 95 or earlier: save it as .xlsx or PDF"

// compoundRefusals holds the message for a compound file by the name of its main stream, in lower case.
var compoundRefusals = map[string]string{
	"worddocument":        "this is a document of Word 2003 or earlier (.doc): save it as .docx or PDF",
	"powerpoint document": "this is a PowerPoint presentation: save it as PDF",
	"book":                refusalOldExcel,
	"encryptedpackage":    "the document is protected by a password: save it without one, or as PDF",
}

// refuseOffice returns the error for an Office format that is not read. Unlike unsupported, it does not list the
// supported formats, which include other formats of the same programs.
func refuseOffice(message string) error { return doc.Unreadable(doc.DetailUnsupported, message, nil) }

// describeCompound returns the entry of compoundRefusals that applies to a file, or "".
func describeCompound(r io.ReaderAt, size int64) (message string) {
	_ = guard("open compound file", func() error { // other files have no description
		file, err := mscfb.New(io.NewSectionReader(r, 0, size))
		if err != nil {
			return err
		}
		for _, f := range file.File {
			if message == "" && len(f.Path) == 0 {
				message = compoundRefusals[strings.ToLower(f.Name)]
			}
		}
		return nil
	})
	return message
}

// flatOffice matches the root element of an Office document that was saved as a single XML file.
var flatOffice = regexp.MustCompile(`^\s*(?:<[?!][^>]*>\s*)*<(?:\w+:)?(?:Workbook|wordDocument|package|document)\s[^>]*` +
	`(?:office:spreadsheet|word/2003/wordml|2006/xmlPackage|opendocument:xmlns:office)`)

const refusalFlatOffice = "this Office document was saved as XML: save it as .docx, .xlsx or PDF"
