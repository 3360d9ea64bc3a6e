package documents

import (
	"slices"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	latestRows = 8
	listRows   = 50
	// listCounts is up to how many documents a page counts; beyond, it says that there are more.
	listCounts = 10_000
)

// channels are the ways in that the list offers to filter by.
var channels = []string{"http", "folder", "cli", "archive", "batch"}

// documentPages returns the routes of the HTML pages for documents: overview, upload, list, detail and
// reprocessing.
func (s *server) documentPages() []api.Route {
	return []api.Route{
		{Method: "GET", Path: "/", Perm: auth.Known, Handle: s.overviewPage, Page: true, Summary: "Show the overview"},
		{Method: "POST", Path: "/upload", Perm: auth.Submit, Action: "document.submit", Handle: s.uploadForm, Page: true, Long: true, Upload: fiber.MIMEMultipartForm, Summary: "Upload files"},
		{Method: "GET", Path: "/documents", Perm: auth.Read, Sees: api.ActionSearch, Handle: s.documentsPage, Page: true, Summary: "List documents"},
		{Method: "GET", Path: "/documents/:id", Perm: auth.Read, Sees: "document.view", Handle: s.documentPage, Page: true, Summary: "Show a document"},
		{Method: "POST", Path: "/documents/:id/retry", Perm: auth.Retry, Action: "document.retry", Handle: s.retryForm, Page: true, Summary: "Reprocess a document"},
	}
}

// overviewPage renders the home page, with document counts, LLM costs and the latest documents. Parts that the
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
		view.Total, view.Today, view.LastHour, view.PerHour = o.Total, o.Today, o.LastHour, o.PerHour[:]
		for state, n := range o.ByState {
			view.Counts[string(state)] = n
		}
	}
	if view.Total == 0 {
		view.Checklist = c.Checklist()
	}
	if s.ports.Costs != nil && c.Principal().May(auth.Maintain) {
		var err error
		if view.Costs, err = s.ports.Costs(); err != nil { // the rest of the page matters more
			c.Config().Logger.Warn("cannot load LLM costs", "error", err)
		}
	}
	if s.ports.Ours != nil && c.Principal().May(auth.Suppliers) && !c.ScopeLimited() {
		view.Ours = s.ports.Ours(c.Context())
	}
	if c.Principal().May(auth.Read) {
		list, err := s.ports.Documents.List(c.Context(), doc.Query{Limit: latestRows})
		if err != nil {
			return err
		}
		view.Latest = s.rows(c, list, types)
	}
	return c.Render(ui.PageOverview, view)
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
	q.Limit, q.CountTo = listRows, listCounts
	if q.State != "" && !slices.Contains(doc.States, q.State) {
		return doc.Errorf(doc.Invalid, "there is no state %q", q.State)
	}
	list, err := s.ports.Documents.List(c.Context(), q)
	if err != nil {
		return err
	}
	c.AuditSearch(q, list)
	types := s.catalogue(c)
	view := ui.Documents{
		Unread: list.Unread,
		Frame:  c.Frame("documents"), TypeList: types.options(q.Type),
		Query: ui.Query{
			Text: q.Text, State: string(q.State), Type: q.Type, Channel: q.Channel, Cursor: q.Cursor, Bucket: q.Bucket, Tag: q.Tag, From: c.Query("from"), To: c.Query("to"),
			Vendor: q.Vendor, IssuedFrom: q.IssuedFrom, IssuedTo: q.IssuedTo, Least: q.Least, Most: q.Most, Order: string(q.Order),
		},
		Pick: c.Principal().May(auth.Retry) || c.Principal().May(auth.Erase),
		Rows: s.rows(c, list, types), Matched: list.Matched, More: list.More, Next: list.Next,
	}
	if c.Principal().May(auth.Account) {
		for _, v := range s.auth.Views(c.Principal().ID) {
			view.Views = append(view.Views, ui.View{Name: v.Name, Query: v.Query, Shown: view.Query.Is(v.Query)})
		}
	}
	for _, state := range doc.States {
		view.States = append(view.States, ui.Option{Value: string(state), Selected: state == q.State})
	}
	for _, order := range doc.Orders {
		view.Orders = append(view.Orders, ui.Option{Value: string(order), Selected: order == q.Order})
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

// rows converts the documents in list to rows of the HTML document table. types supplies the titles of the
// document types.
func (s *server) rows(c *api.Request, list doc.List, types catalogue) []ui.Row {
	out := make([]ui.Row, 0, len(list.Documents))
	for _, d := range list.Documents {
		row := ui.Row{
			ID: string(d.ID), Name: d.Name, State: string(d.State), Channel: d.Channel, Headline: d.Headline, Known: known(d),
			Reason: c.Translate(d.Reason), Pages: d.Pages, Size: d.Size, ReceivedAt: d.ReceivedAt, Revision: d.Revision, Tags: d.Tags,
			Find: c.Query("q"), Lowest: d.Lowest, HasLowest: d.Lowest > 0 && d.State == doc.StateReview, // of a finished one nobody has to look at it
		}
		if d.Type != "" {
			row.Type = types.title(d.Type)
		}
		if d.Found != nil {
			row.Found = &ui.Excerpt{Page: d.Found.Page, Before: d.Found.Before, Text: d.Found.Text, After: d.Found.After}
		}
		out = append(out, row)
	}
	return out
}
