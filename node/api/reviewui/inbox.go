package reviewui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// The default and the largest number of documents in a page of the API's review queue.
const (
	defaultQueuePage = 50
	maxQueuePage     = 500
)

// inboxRoutes returns the routes that list the review queue.
func (h Handlers) inboxRoutes() []api.Route {
	paging := []api.Query{
		{Name: "cursor", About: "The value of next in the previous page."},
		{Name: "limit", About: "Maximum number of documents. Default: 50.", Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(maxQueuePage)},
	}
	return []api.Route{
		{
			Method: "GET", Path: "/api/v1/review/documents", Perm: auth.Review, Sees: api.ActionSearch, Handle: h.listQueue,
			Summary: "List and search the documents in the caller's inbox, in review order",
			Query:   append(filterParameters(), paging...), Answer: doc.List{},
		},
		{
			Method: "GET", Path: "/review", Perm: auth.Review, Sees: api.ActionSearch, Page: true, Handle: h.queuePage,
			Summary: "Show the review queue", Query: filterParameters(),
		},
	}
}

// searchQueue returns the part of the caller's review queue that filter selects, and audits a search.
func (h Handlers) searchQueue(r *api.Request, filter review.QueueFilter) (review.Queue, error) {
	queue, err := h.Desk.Queue(r.Context(), reviewerOf(r), filter)
	if err == nil {
		search := doc.Query{Text: filter.Text, ByFacts: doc.ByFacts{Vendor: filter.Supplier}}
		r.AuditSearch(search, doc.List{Documents: queue.Waiting, Matched: len(queue.Waiting)})
	}
	return queue, err
}

// listQueue responds with one page of the caller's review queue.
func (h Handlers) listQueue(r *api.Request) error {
	limit, _ := strconv.Atoi(r.Query("limit")) // validated by the route's schema
	queue, err := h.searchQueue(r, filterFromQuery(r))
	if err != nil {
		return err
	}
	list, err := queue.Page(r.Query("cursor"), cmp.Or(limit, defaultQueuePage))
	if err != nil {
		return err
	}
	return r.JSON(list)
}

// queuePage renders the inbox: the documents that await the caller's review and match the filter, with their reasons and
// totals. Unless the user sorts by a column, the documents are in the order in which they are handed out.
func (h Handlers) queuePage(r *api.Request) error {
	filter := filterFromQuery(r)
	if filter.Mine {
		filter.Mine, filter.Assignee = false, review.AssigneeMe
	}
	queue, err := h.searchQueue(r, filter)
	if err != nil {
		return err
	}
	whole, err := h.Desk.Queue(r.Context(), reviewerOf(r), review.QueueFilter{Assignee: review.AssigneeAny, Sample: filter.Sample})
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
		Frame: r.Frame("review"), Cut: h.visibleID(r, justSplitID(r)), Filter: filterView(filter), Order: r.Query("order"),
		Options: filterOptions(r, whole.Waiting, filter, types), Filterable: len(whole.Waiting) > 0,
		Waiting: len(queue.Waiting), Mine: queue.Mine, Others: queue.Others, Failed: failed.Matched, MoreFailed: failed.More, Samples: len(samples),
	}
	list := listing.Query{IDs: make([]doc.ID, len(queue.Waiting)), Filter: doc.Query{Text: filter.Text}} // the text is highlighted
	for i, summary := range queue.Waiting {
		list.IDs[i] = summary.ID
	}
	builder := doclist.Builder{Request: r, Documents: h.Documents, Types: types}
	var page listing.Page
	if view.Table, page, err = builder.Table(list, "/review", view.Filter.FilterValues()); err != nil {
		return err
	}
	if err := builder.ShowFields(&view.Table, page.Entries, view.Filter.Only); err != nil {
		return err
	}
	view.Table.Inbox, view.Table.Selectable, view.Table.Filter = true, true, view.Filter.Query()
	return r.Render(ui.PageQueue, view)
}

// optionSet collects the distinct values that a filter offers, regardless of case. The key is the value in lower case.
type optionSet map[string]string

func (s optionSet) add(value string) {
	if key := strings.ToLower(value); value != "" && s[key] == "" {
		s[key] = value
	}
}

// options returns the values and selected as options, sorted by the text that label returns for them.
func (s optionSet) options(selected string, label func(value string) string) []ui.Option {
	s.add(selected) // the last matching document may have left the inbox
	var out []ui.Option
	for _, value := range s {
		out = append(out, ui.Option{Value: value, Text: label(value), Selected: strings.EqualFold(value, selected)})
	}
	slices.SortFunc(out, func(a, b ui.Option) int {
		return cmp.Or(cmp.Compare(strings.ToLower(a.Text), strings.ToLower(b.Text)), cmp.Compare(a.Value, b.Value))
	})
	return out
}

// filterOptions returns the suppliers, reasons, assignees and types that occur among the waiting documents.
func filterOptions(r *api.Request, waiting []doc.Summary, filter review.QueueFilter, types []doc.Type) ui.InboxOptions {
	suppliers, reasons, assignees, typeNames := optionSet{}, optionSet{}, optionSet{}, optionSet{}
	for _, s := range waiting {
		if s.Facts != nil {
			suppliers.add(s.Facts.Vendor)
		}
		for _, code := range review.ReasonCodes(s) {
			reasons.add(string(code))
		}
		if !strings.EqualFold(s.Assigned, r.Principal().Name) {
			assignees.add(s.Assigned)
		}
		typeNames.add(s.Type)
	}
	titles := map[string]string{}
	for _, t := range types {
		titles[t.Name] = t.Title
	}
	if slices.Contains([]string{review.AssigneeMe, review.AssigneeNone, review.AssigneeAny}, filter.Assignee) {
		filter.Assignee = "" // the page always offers these three
	}
	unchanged := func(value string) string { return value }
	return ui.InboxOptions{
		Deadlines: filter.Overdue || slices.ContainsFunc(waiting, func(s doc.Summary) bool { return !s.ReviewDueAt.IsZero() }),
		Suppliers: suppliers.options(filter.Supplier, unchanged),
		Reasons:   reasons.options(string(filter.Reason), unchanged),
		Assignees: assignees.options(filter.Assignee, r.UserDisplayName),
		Types:     typeNames.options(filter.Type, func(name string) string { return cmp.Or(titles[name], titleFromName(name)) }),
	}
}

// InboxSummary returns the function that summarises the caller's inbox for the overview.
func InboxSummary(desk *review.Dispatcher) func(r *api.Request) (*ui.InboxSummary, error) {
	return func(r *api.Request) (*ui.InboxSummary, error) {
		queue, err := desk.Queue(r.Context(), reviewerOf(r), review.QueueFilter{})
		if err != nil {
			return nil, err
		}
		counts := map[doc.ReasonCode]int{}
		for _, s := range queue.Waiting {
			for _, code := range review.ReasonCodes(s) {
				counts[code]++
			}
		}
		summary := &ui.InboxSummary{Waiting: len(queue.Waiting), Mine: queue.Mine, Others: queue.Others}
		for code, n := range counts {
			summary.Reasons = append(summary.Reasons, ui.ReasonCount{WaitReason: doclist.ReasonView(code), Count: n})
		}
		slices.SortFunc(summary.Reasons, func(a, b ui.ReasonCount) int {
			return cmp.Or(doclist.CompareSeverity(a.WaitReason, b.WaitReason), cmp.Compare(b.Count, a.Count), cmp.Compare(a.Code, b.Code))
		})
		return summary, nil
	}
}
