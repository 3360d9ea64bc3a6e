package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// findDocuments returns the documents in the pages of in, which no person has cut. A part is examined by the same rules
// as its batch, and so finds the boundaries that the batch proposes within it.
func (in Input) findDocuments(pages []doc.Page, isOneProgram func(before, page int) bool) split.Plan {
	if in.IsJoined || in.IsArranged { // a person has called these pages one document, which is as good as one program
		isOneProgram = func(_, _ int) bool { return true }
	}
	plan := split.Find(pageroles.Of(pages), in.splittingSite(isOneProgram))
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

// splittingSite returns what the splitter may know about the possible types of a file.
func (q Question) splittingSite(isOneProgram func(before, page int) bool) split.Site {
	site := split.Site{MasterData: q.Site, IsOneProgram: isOneProgram}
	site.Types, _ = q.Asked() // Answer reports an unknown type
	for _, t := range site.Types {
		if m := q.memoryOf(t.Name); m != nil && m.Templates.Len() > 0 {
			site.Layouts = append(site.Layouts, m.Templates)
		}
	}
	return site
}
