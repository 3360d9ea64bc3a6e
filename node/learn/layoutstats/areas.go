package layoutstats

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/digestcodec"
)

// maxAreas limits the areas that count for one document, to bound memory.
const maxAreas = 8

// changedArea records that the text of an area has changed in a document, and what that has caused.
type changedArea struct {
	doc.TextArea
	causedRequest, causedReview bool
}

func (a *changedArea) code(c *digestcodec.Codec) {
	c.Strings(&a.ID)
	digestcodec.Int(c, &a.Page)
	for i := range a.Box {
		digestcodec.Int(c, &a.Box[i])
	}
	c.Flags(&a.causedRequest, &a.causedReview)
}

// changedAreas returns each area that the holds or the layout's reasons of result offer, once.
func changedAreas(result *doc.Result) (areas []changedArea) {
	entryOf := func(area *doc.TextArea) *changedArea {
		i := slices.IndexFunc(areas, func(a changedArea) bool { return a.ID == area.ID })
		if i < 0 {
			i, areas = len(areas), append(areas, changedArea{TextArea: *area})
		}
		return &areas[i]
	}
	for _, h := range result.Holds {
		if h.Area != nil {
			entryOf(h.Area).causedReview = true
		}
	}
	if use := result.Layout; use != nil {
		for _, reason := range use.Reasons {
			if reason.Area != nil {
				entryOf(reason.Area).causedRequest = use.Outcome == doc.LayoutSent
			}
		}
	}
	return areas
}

// OfferedArea returns the area with the given ID, and reports whether a hold or a layout's reason of r offers it.
func OfferedArea(r doc.Record, id string) (doc.TextArea, bool) {
	if r.Result != nil {
		for _, a := range changedAreas(r.Result) {
			if a.ID == id {
				return a.TextArea, true
			}
		}
	}
	return doc.TextArea{}, false
}

// countAreas adds the changed areas of a document that is older than those counted so far.
func (l *Layout) countAreas(e *entry) {
	for _, a := range e.areas {
		if !a.causedRequest && !a.causedReview {
			continue
		}
		i, ok := l.areaIndex[a.ID]
		if !ok {
			if l.areaIndex == nil {
				l.areaIndex = map[string]int{}
			}
			i, l.areaIndex[a.ID] = len(l.Areas), len(l.Areas)
			l.Areas = append(l.Areas, doc.ChangingArea{TextArea: a.TextArea, Document: e.id})
		}
		if a.causedRequest {
			l.Areas[i].Requests++
		}
		if a.causedReview {
			l.Areas[i].Reviews++
		}
	}
}

// sortAreas orders the areas by the work that they have caused. Call it after the last countAreas.
func (l *Layout) sortAreas() {
	slices.SortStableFunc(l.Areas, func(a, b doc.ChangingArea) int { return cmp.Compare(b.Requests+b.Reviews, a.Requests+a.Reviews) })
	l.areaIndex = nil
}
