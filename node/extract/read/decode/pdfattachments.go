package decode

import (
	"bytes"
	"io"
	"path"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// addAttachment adds a file embedded in a PDF to f.Parts if the file is a document of its own. Structured data and
// the source text of the pages belong to the PDF and are skipped. Other unreadable files cause a warning.
func (f *File) addAttachment(a Attachment) {
	name := clean(a.Name)
	kind := kindOf(a.Data[:min(len(a.Data), 4096)])
	switch {
	case kind == KindXML || len(a.Data) == 0 || isProvenance(a.Data) || decorates(a.Data, kind):
		return
	case kind == "" || kind == KindArchive && !strings.EqualFold(path.Ext(name), ".zip"):
		if kind != "" || !harmless.MatchString(name) {
			f.addWarning(doc.NewWarning(doc.WarnAttachmentUnread, name))
		}
		return
	}
	f.Parts = append(f.Parts, Part{Name: name, Size: int64(len(a.Data)), Kind: kind, open: func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(a.Data)), nil
	}})
}

// isProvenance reports whether data is a C2PA manifest store (Content Credentials), which records how the PDF was made.
// It is a JUMBF box whose description has the type "c2pa".
func isProvenance(data []byte) bool {
	const typeAt, descriptionTypeAt = 4, 16
	return len(data) > descriptionTypeAt && bytes.HasPrefix(data[typeAt:], []byte("jumb")) &&
		bytes.HasPrefix(data[descriptionTypeAt:], []byte("c2pa"))
}

// maxCoverWords is the maximum number of words on the cover page that programs add to a PDF portfolio for viewers
// that cannot open portfolios.
const maxCoverWords = 80

// IsPortfolioCover reports whether pages consists only of the placeholder cover page of a PDF portfolio, which is a PDF that
// bundles other files. Such a page is empty, or asks the reader to open the portfolio in Acrobat.
func IsPortfolioCover(pages []doc.Page) bool {
	if len(pages) != 1 || len(pages[0].Words) > maxCoverWords {
		return false
	}
	portfolio, program := false, false
	for _, w := range pages[0].Words {
		text := strings.ToLower(w.Text)
		portfolio = portfolio || strings.Contains(text, "portfolio")
		program = program || strings.Contains(text, "acrobat") || strings.Contains(text, "reader") || strings.Contains(text, "adobe") || text == "open"
	}
	return len(pages[0].Words) == 0 || portfolio && program
}
