package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// findDocuments returns the documents in the pages of in, which no person has arranged. A part is examined by the same rules
// as its batch, and so finds the boundaries that the batch proposes within it.
func (in Input) findDocuments(pages []doc.Page) split.Plan {
	plan := split.Find(pageroles.Of(pages))
	switch {
	case in.IsPart:
		return plan.AsOneDocument(len(pages))
	case in.EarlierSplit != nil && fitsPages(*in.EarlierSplit, len(pages)):
		return plan.Keeping(*in.EarlierSplit)
	case in.IsJoined:
		return plan.OnlyAtSheets()
	}
	return plan
}

// fitsPages reports whether s divides a file of so many pages. A changed page limit may change their number.
func fitsPages(s doc.Split, pages int) bool {
	count := len(s.Sheets)
	for _, d := range s.Documents {
		count += len(d.Pages)
	}
	return len(s.Documents) > 0 && count == pages
}
