package extract

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// findDocuments returns the documents in the pages of in, which no person has cut. A part is examined by the same rules
// as its batch, and so finds the boundaries that the batch proposes within it.
func (in Input) findDocuments(pages []doc.Page, isOneProgram func(before, page int) bool) split.Plan {
	if in.IsArranged { // a person has called these pages one document, which is as good as one program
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

// splittingSite returns what the splitter may know. That covers all types even if one is requested, because the rest of
// a stack may be of any other.
func (q Question) splittingSite(isOneProgram func(before, page int) bool) split.Site {
	site := split.Site{MasterData: q.Site, IsOneProgram: isOneProgram}
	for _, t := range q.Types {
		if !t.OnRequest || t.Name == q.Type {
			site.Types = append(site.Types, t)
		}
		m := q.memoryOf(t.Name)
		if m != nil && m.Templates.Len() > 0 {
			site.Layouts = append(site.Layouts, m.Templates)
		}
		if m != nil && m.Cuts.Len() > 0 {
			site.Cuts = append(site.Cuts, m.Cuts)
		}
	}
	return site
}

// WithTypes returns the proposed boundaries among pages, each with the type of the document that it would begin. A
// requested type covers all pages but those that are certainly of another type than the first, whose access rules must apply.
func (q Question) WithTypes(proposed []doc.Boundary, pages []doc.Page) []doc.Boundary {
	proposed, end, requested := slices.Clone(proposed), len(pages), q.Type
	q.Type = ""
	first := sync.OnceValue(func() string {
		name, _ := q.detectPages(pages[:max(1, proposed[0].Page-1)])
		return name
	})
	for i, b := range slices.Backward(proposed) {
		if b.Page > end {
			continue
		}
		name, isCertain := q.detectPages(pages[b.Page-1 : end])
		if requested != "" && (!isCertain || name == first()) {
			name = requested
		}
		proposed[i].Type, end = name, b.Page-1
	}
	return proposed
}

// detectPages returns the type that some pages of a file have as a document of their own.
func (q Question) detectPages(pages []doc.Page) (typeName string, isCertain bool) {
	pages = slices.Clone(pages)
	for i := range pages {
		pages[i].Number, pages[i].Analysis = i+1, nil
	}
	t, isCertain, _ := DetectTypeAndCertainty(WordsFromPages(doc.Reading{Pages: pages}), q) // the file's own detection reports an unknown type
	return t.Name, isCertain
}
