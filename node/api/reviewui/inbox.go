package reviewui

import (
	"cmp"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/ui"
)

// queuePage renders the inbox: the documents that await the caller's review, with their reasons and totals. Unless
// the user sorts by a column, the documents are in the order in which they are handed out.
func (h Handlers) queuePage(r *api.Request) error {
	filter := filterFromQuery(r)
	queue, err := h.Desk.Queue(r.Context(), reviewerOf(r), filter)
	if err != nil {
		return err
	}
	failed, err := h.Documents.Browse(r.Context(), listing.Query{Status: listing.Status(doc.StateFailed), Limit: 1})
	if err != nil {
		return err
	}
	samples, err := h.Desk.Samples(r.Context())
	if err != nil {
		return err
	}
	types, err := h.Desk.Types.List(r.Context())
	if err != nil {
		return err
	}
	view := ui.Queue{
		Frame: r.Frame("review"), Cut: h.visibleID(r, justSplitID(r)), Kinds: countByType(queue.Waiting, types),
		Waiting: len(queue.Waiting), Mine: queue.Mine, Others: queue.Others, Failed: failed.Matched, MoreFailed: failed.More, Samples: len(samples),
	}
	list := listing.Query{IDs: make([]doc.ID, len(queue.Waiting))}
	for i, summary := range queue.Waiting {
		list.IDs[i] = summary.ID
	}
	filters := url.Values{"type": {filter.Type}, "mine": {r.Query("mine")}, "sample": {r.Query("sample")}}
	if view.Table, _, err = (doclist.Builder{Request: r, Documents: h.Documents, Types: types}).Table(list, "/review", filters); err != nil {
		return err
	}
	view.Table.Inbox, view.Table.Selectable = true, true
	return r.Render(ui.PageQueue, view)
}

// countByType returns the number of waiting documents of each type, in the order in which the types first occur.
func countByType(waiting []doc.Summary, types []doc.Type) []ui.QueueTypeSummary {
	titles := map[string]string{}
	for _, t := range types {
		titles[t.Name] = t.Title
	}
	var out []ui.QueueTypeSummary
	for _, summary := range waiting {
		at := slices.IndexFunc(out, func(k ui.QueueTypeSummary) bool { return k.Name == summary.Type })
		if at < 0 {
			at, out = len(out), append(out, ui.QueueTypeSummary{Name: summary.Type, Title: cmp.Or(titles[summary.Type], titleFromName(summary.Type))})
		}
		out[at].Count++
	}
	return out
}
