package extract

import (
	"reflect"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/structure"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// analysed is a document with what its extractions as different types share: its structure and its detected type. It
// is not safe for concurrent use.
type analysed struct {
	words    Words
	account  pageroles.Account // of the file's pages, which have their analysis
	pages    []doc.Page        // the same pages, beginning with the head of the document
	detected *detection        // the last detection without a requested type, or nil
}

// detection is the input and the outcome of the stage detect.
type detection struct {
	request  detect.Request
	typ      doc.Type
	decision detect.Decision
}

func analyse(w Words) *analysed {
	account := pageroles.Of(structure.Analyse(w.Reading.Pages, w.analysis))
	return &analysed{words: w, account: account, pages: account.HeadFirst()}
}

// collectFacts returns what exact sources state. Each extraction needs its own fields, to record evidence on them.
func (a *analysed) collectFacts() read.Facts {
	return read.CollectFacts(a.words.file, a.words.Reading.Pages)
}

// detectType returns the type of the document. It repeats a detection only among other types or confirmed layouts.
func (a *analysed) detectType(q Question) (detection, error) {
	return a.detectTypeWith(q, a.collectFacts)
}

// detectTypeWith is like detectType for a caller that has collected the facts. It does not modify them.
func (a *analysed) detectTypeWith(q Question, facts func() read.Facts) (found detection, err error) {
	candidates, err := q.Asked()
	if err != nil {
		return found, err
	}
	found.request = detect.Request{Type: q.Type, Candidates: candidates, Memory: q.memoryOf}
	if a.detected != nil && isSameRequest(a.detected.request, found.request) {
		return *a.detected, nil
	}
	found.typ, found.decision, err = detect.Type(found.request, facts(), a.pages)
	if err == nil && q.Type == "" {
		a.detected = &found
	}
	return found, err
}

func isSameRequest(a, b detect.Request) bool {
	differs := func(t doc.Type) bool {
		other, _ := lookup.Type(b.Candidates, t.Name)
		return !reflect.DeepEqual(t, other) || a.Memory(t.Name) != b.Memory(t.Name)
	}
	return a.Type == b.Type && len(a.Candidates) == len(b.Candidates) && !slices.ContainsFunc(a.Candidates, differs)
}
