package documents

import (
	"html/template"
	"slices"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/ui"
)

const latestRows = 8

// channels are the ways in that the list offers to filter by.
var channels = []string{"http", "folder", "cli", "archive", "batch"}

// documentPages returns the routes of the HTML pages for documents: overview, upload, list and
// reprocessing. Package reviewui serves the page of a single document.
func (s *server) documentPages() []api.Route {
	return []api.Route{
		{Method: "GET", Path: "/", Perm: auth.Known, Handle: s.overviewPage, Page: true, Summary: "Show the overview"},
		{Method: "POST", Path: "/upload", Perm: auth.Submit, Action: "document.submit", Handle: s.uploadForm, Page: true, Long: true, Upload: fiber.MIMEMultipartForm, Summary: "Upload files"},
		{Method: "GET", Path: "/documents", Perm: auth.Read, Sees: api.ActionSearch, Handle: s.documentsPage, Page: true, Summary: "List documents"},
		{Method: "POST", Path: "/documents/:id/retry", Perm: auth.Retry, Action: "document.retry", Handle: s.retryForm, Page: true, Summary: "Reprocess a document"},
	}
}

// checklistDocuments is the number of documents up to which the home page links to an unfinished set-up checklist.
const checklistDocuments = 50

// maxSummarised is the number of waiting documents up to which the overview counts their reasons. Counting reads every
// waiting document, and the page refreshes itself every few seconds.
const maxSummarised = 5000

// overviewPage renders the home page, with the dashboard and the latest documents. Parts that the
// caller may not see are left out.
func (s *server) overviewPage(c *api.Request) error {
	types := s.catalogue(c)
	view := ui.Overview{Frame: c.Frame("overview"), Counts: map[string]int{}}
	view.Types = types.options("")
	if c.Principal().May(auth.StatusRead) {
		view.Missing = s.ports.Status.Missing()
		o, err := s.ports.Status.Overview(c.Context())
		if err != nil {
			return err
		}
		view.Total, view.Today, view.LastHour = o.Total, o.Today, o.LastHour
		for state, n := range o.ByState {
			view.Counts[string(state)] = n
		}
		if s.ports.Dashboard != nil {
			if view.Dashboard, err = s.ports.Dashboard(c, o); err != nil {
				return err
			}
		}
	}
	if view.Total-view.SampleDocuments <= checklistDocuments {
		view.Checklist = c.Checklist()
	}
	if s.ports.Ours != nil && c.Principal().May(auth.Suppliers) && !c.ScopeLimited() {
		view.Ours = s.ports.Ours(c.Context())
	}
	if n := view.Counts[string(doc.StateReview)]; s.ports.Inbox != nil && c.Principal().May(auth.Review) && n > 0 && n <= maxSummarised {
		var err error
		if view.Inbox, err = s.ports.Inbox(c); err != nil {
			return err
		}
	}
	if c.Principal().May(auth.Read) {
		if err := s.addLatest(c, &view, types); err != nil {
			return err
		}
	}
	return c.Render(ui.PageOverview, view)
}

// addLatest adds the latest documents to the overview, and removes duplicates and rejected documents from its count
// of failures.
func (s *server) addLatest(c *api.Request, view *ui.Overview, types catalogue) error {
	latest, err := s.ports.Documents.Browse(c.Context(), listing.Query{Limit: latestRows})
	if err != nil {
		return err
	}
	builder := s.listBuilder(c, types)
	view.Latest.Rows = builder.Rows(latest.Entries)
	if err := builder.ShowFields(&view.Latest, latest.Entries, ""); err != nil {
		return err
	}
	if view.Counts[string(doc.StateFailed)] == 0 {
		return nil
	}
	failed, err := s.ports.Documents.Browse(c.Context(), listing.Query{Status: listing.Status(doc.StateFailed), Limit: 1})
	if err == nil && !failed.More {
		view.Counts[string(doc.StateFailed)] = failed.Matched
	}
	return err
}

// uploadForm handles a file upload from a plain HTML form, for browsers without JavaScript. It then redirects to
// the new document, the document list or the home page.
func (s *server) uploadForm(c *api.Request) error {
	receipts, err := s.receive(c)
	if err != nil {
		return err
	}
	to := "/"
	if c.Principal().May(auth.Read) {
		to = "/documents"
		if len(receipts) == 1 {
			to += "/" + string(receipts[0].ID)
		}
	}
	return c.Redirect(to)
}

// documentsPage renders the list of documents that match the request's filters.
func (s *server) documentsPage(c *api.Request) error {
	q, err := c.DocumentQuery()
	if err != nil {
		return err
	}
	status := listing.Status(q.State)
	if status != "" && !slices.Contains(listing.Statuses, status) {
		return doc.Errorf(doc.Invalid, "there is no state %q", q.State)
	}
	types := s.catalogue(c)
	view := ui.Documents{
		Frame: c.Frame("documents"), TypeList: types.options(q.Type),
		Query: ui.Query{
			Text: q.Text, State: string(q.State), Type: q.Type, Channel: q.Channel, Bucket: q.Bucket, Tag: q.Tag, From: c.Query("from"), To: c.Query("to"),
			Vendor: q.Vendor, IssuedFrom: q.IssuedFrom, IssuedTo: q.IssuedTo, Least: q.Least, Most: q.Most, Order: string(q.Order),
		},
	}
	builder := s.listBuilder(c, types)
	table, page, err := builder.Table(listing.Query{Filter: q, Status: status}, "/documents", view.Query.Filters())
	if err != nil {
		return err
	}
	if err := builder.ShowFields(&table, page.Entries, q.Type); err != nil {
		return err
	}
	found := doc.List{Matched: page.Matched}
	for _, e := range page.Entries {
		found.Documents = append(found.Documents, e.Summary)
	}
	c.AuditSearch(q, found)
	table.Selectable = view.May.Review || view.May.Retry || view.May.Erase
	view.Table, view.Matched, view.More, view.Unread, view.Export = table, page.Matched, page.More, page.Unindexed, exportLink(view.Query)
	if c.Principal().May(auth.Account) {
		for _, v := range s.auth.Views(c.Principal().ID) {
			view.Views = append(view.Views, ui.View{Name: v.Name, Query: v.Query, Shown: view.Query.Is(v.Query)})
		}
	}
	for _, option := range listing.Statuses {
		view.States = append(view.States, ui.Option{Value: string(option), Selected: option == status})
	}
	known := channels
	if q.Channel != "" && !slices.Contains(known, q.Channel) {
		known = append(slices.Clone(known), q.Channel)
	}
	for _, ch := range known {
		view.Channels = append(view.Channels, ui.Option{Value: ch, Selected: ch == q.Channel})
	}
	return c.Render(ui.PageDocuments, view)
}

// exportLink returns the address of an Excel export of the list q. It returns "" if the list is filtered by a status
// that exports, which filter by state, cannot tell from others.
func exportLink(q ui.Query) template.URL {
	status := listing.Status(q.State)
	if status.State() == doc.StateFailed || status == listing.Container || status.BacklogStates() != nil {
		return ""
	}
	query := q.Filters()
	query.Set("format", "xlsx")
	query.Set("readable", "true")
	if slices.Contains(doc.Orders, doc.Order(q.Order)) {
		query.Set("order", q.Order)
	}
	return template.URL("/api/v1/export?" + query.Encode())
}

// listBuilder returns the builder of document tables for a request.
func (s *server) listBuilder(c *api.Request, types catalogue) doclist.Builder {
	return doclist.Builder{Request: c, Documents: s.ports.Documents, Types: types.list}
}
