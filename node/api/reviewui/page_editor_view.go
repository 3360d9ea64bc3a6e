package reviewui

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api/reviewui/internal/arrangement"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/ui"
)

const (
	maxCandidates = 12 // documents that the editor offers to add
	joinExample   = 6  // pages that illustrate an order
)

// render responds with the page editor.
func (e *pageEditor) render() error {
	view := ui.PageEditor{
		Frame: e.r.Frame("review"), Way: filterView(e.filter), ID: string(e.anchor.ID), Name: e.anchor.Name, Opened: string(e.opened),
		Revision: e.revision, Error: e.failure, Problems: e.problems, Search: e.search, IsUnderHold: e.h.Desk.IsUnderHold(e.r.Context(), e.anchor.ID),
	}
	sources := map[doc.ID]ui.PageSource{}
	for i, rec := range e.sources {
		sources[rec.ID] = ui.PageSource{ID: string(rec.ID), Name: rec.Name, Letter: sourceLetter(i), Pages: rec.Result.Pages}
		view.Sources = append(view.Sources, sources[rec.ID])
		if rec.ID != e.r.DocumentID() {
			e.r.AuditViews(rec.ID)
		}
	}
	current, proposals := max(0, e.pages.Index(e.current)), e.proposals("")
	for i, p := range e.pages {
		_, isProposed := proposals[p.Ref]
		view.Pages = append(view.Pages, ui.EditorPage{
			Key: e.key(p.Ref), Source: sources[p.Ref.Document], Number: p.Ref.Page, Position: i + 1, IsProposed: isProposed,
			Role: string(p.Entry.Role), Printed: p.Entry.Printed, Of: p.Entry.Of, Begins: p.Begins && i > 0, Dropped: p.Dropped, Current: i == current,
		})
	}
	for _, holder := range e.holders {
		if decision.HasDecision(holder.Record) && e.pages.Index(holder.Pages[0]) >= 0 {
			view.Corrected = append(view.Corrected, ui.Link{ID: string(holder.ID), Name: holder.Name})
		}
	}
	if e.isQuestion {
		if err := e.addQuestion(&view); err != nil {
			return err
		}
	} else {
		e.addJoins(&view, sources)
		e.addCandidates(&view)
	}
	return e.r.Render(ui.PageEditPages, view)
}

// withSourceNames returns a message with the names of the sources in place of their IDs, which the editor does not show.
func (e *pageEditor) withSourceNames(message string) string {
	var pairs []string
	for _, source := range e.sources {
		id := string(source.ID)
		pairs = append(pairs, id, source.Name, strings.ToUpper(id[:1])+id[1:], source.Name) // an ID may begin the sentence
	}
	return strings.NewReplacer(pairs...).Replace(message)
}

// sourceLetter returns the label of the source with index i: A to Z, then AA, AB and so on.
func sourceLetter(i int) string {
	letter := string(rune('A' + i%26))
	if i < 26 {
		return letter
	}
	return sourceLetter(i/26-1) + letter
}

// addJoins adds the ways to combine two sources.
func (e *pageEditor) addJoins(view *ui.PageEditor, sources map[doc.ID]ui.PageSource) {
	joins := e.joins()
	printed, hasPrinted := arrangement.PrintedJoin(joins)
	for _, j := range joins {
		choice := ui.JoinChoice{
			Value: joinName(j), Order: string(j.Order), First: sources[j.First], More: len(j.Pages) > joinExample,
			Chosen: e.pages.HasOrderOf(j.Pages), Printed: hasPrinted && joinName(j) == joinName(printed),
		}
		for _, p := range j.Pages[:min(joinExample, len(j.Pages))] {
			choice.Example = append(choice.Example, sources[p.Ref.Document].Letter+strconv.Itoa(p.Ref.Page))
		}
		view.Joins = append(view.Joins, choice)
	}
}

// addCandidates adds the newest documents that match the search and whose pages can be added. If they cannot be listed,
// the editor still works, and says so.
func (e *pageEditor) addCandidates(view *ui.PageEditor) {
	text := []rune(e.search)
	filter := doc.Query{Text: string(text[:min(len(text), maxSearchLength)])}
	page, err := e.h.Documents.Browse(e.r.Context(), listing.Query{Filter: filter, Limit: 4 * maxCandidates})
	if err != nil {
		view.SearchError = e.r.ErrorMessage(err)
		return
	}
	shown := e.sourceIDs()
	for _, holder := range e.holdersOf[e.anchor.ID] {
		shown = append(shown, holder.ID)
	}
	var found doc.List
	for _, entry := range page.Entries {
		if entry.Pages == 0 || entry.State == doc.StateErased || entry.Role == doc.AsReplaced || slices.Contains(shown, entry.ID) || len(found.Documents) == maxCandidates {
			continue
		}
		found.Documents, found.Matched = append(found.Documents, entry.Summary), found.Matched+1
		view.Candidates = append(view.Candidates, ui.PageCandidate{
			ID: string(entry.ID), Name: entry.Name, Headline: entry.Headline, Pages: entry.Pages, ReceivedAt: entry.ReceivedAt,
		})
	}
	e.r.AuditSearch(filter, found)
}
