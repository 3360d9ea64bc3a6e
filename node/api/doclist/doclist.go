// Package doclist builds the table of documents that the inbox, the document list and the overview share.
package doclist

import (
	"cmp"
	"context"
	"html/template"
	"maps"
	"net/url"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/ui"
)

// pageRows is the number of documents on a page.
const pageRows = 50

// maxOffset limits how far a user can page into a list, because the cost of a page grows with its position.
const maxOffset = 100_000

// Documents lists documents and looks up the documents that their reasons refer to.
type Documents interface {
	Browse(ctx context.Context, q listing.Query) (listing.Page, error)
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// Builder builds the tables for one request.
type Builder struct {
	Request   *api.Request
	Documents Documents
	Types     []doc.Type // supplies the titles of types and fields
	PageRows  int        // 0: pageRows
}

// columns lists the sortable columns, with the direction of their unreversed order.
var columns = []struct {
	name      string
	order     doc.Order
	ascending bool
}{
	{"vendor", doc.ByVendor, true}, {"number", listing.ByNumber, true}, {"issued", doc.ByIssued, false},
	{"due", listing.ByDue, true}, {"amount", doc.ByAmount, false}, {"received", doc.Newest, false},
}

// Table returns the page of the list q that the request's "order" and "cursor" parameters select. Its links lead
// to path, with the query parameters in filters. Errors: Invalid, Unavailable.
func (b Builder) Table(q listing.Query, path string, filters url.Values) (ui.DocumentTable, listing.Page, error) {
	var err error
	if q.Sort, err = listing.ParseSort(b.Request.Query("order")); err != nil {
		return ui.DocumentTable{}, listing.Page{}, err
	}
	cursor := b.Request.Query("cursor")
	if q.Offset, err = strconv.Atoi(cmp.Or(cursor, "0")); err != nil || q.Offset < 0 || q.Offset > maxOffset {
		return ui.DocumentTable{}, listing.Page{}, doc.Errorf(doc.Invalid, "invalid cursor for this list: %q", cursor)
	}
	q.Limit = cmp.Or(b.PageRows, pageRows)
	page, err := b.Documents.Browse(b.Request.Context(), q)
	if err == nil && len(page.Entries) == 0 && q.Offset > 0 { // the documents of this page have left the list
		q.Offset = max(0, page.Matched-1) / q.Limit * q.Limit
		page, err = b.Documents.Browse(b.Request.Context(), q)
	}
	if err != nil {
		return ui.DocumentTable{}, page, err
	}
	table := ui.DocumentTable{
		Rows: b.Rows(page.Entries), Totals: Money(page.Totals), PageTotals: page.PageTotals,
		First: q.Offset + 1, Last: q.Offset + len(page.Entries), Sorts: sortLinks(q, path, filters),
	}
	if q.Offset > 0 {
		table.Previous = pageLink(path, filters, q.Sort, max(0, q.Offset-q.Limit))
	}
	if page.HasNext && table.Last <= maxOffset {
		table.Next = pageLink(path, filters, q.Sort, table.Last)
	}
	return table, page, nil
}

// sortLinks returns the header link of each column. The link of the current column reverses the order.
func sortLinks(q listing.Query, path string, filters url.Values) map[string]*ui.SortLink {
	current := q.Sort
	if q.IDs == nil {
		current.Order = cmp.Or(current.Order, doc.Newest)
	}
	links := map[string]*ui.SortLink{}
	for _, c := range columns {
		next, direction := listing.Sort{Order: c.order}, ""
		if current.Order == c.order {
			next.Reversed, direction = !current.Reversed, "descending"
			if c.ascending != current.Reversed {
				direction = "ascending"
			}
		}
		links[c.name] = &ui.SortLink{Link: pageLink(path, filters, next, 0), Direction: direction}
	}
	return links
}

// pageLink returns the address of the page of a list that starts at offset.
func pageLink(path string, filters url.Values, sort listing.Sort, offset int) template.URL {
	query := url.Values{"order": {sort.String()}}
	maps.Copy(query, filters)
	if offset > 0 {
		query.Set("cursor", strconv.Itoa(offset))
	}
	maps.DeleteFunc(query, func(_ string, values []string) bool { return len(values) == 0 || values[0] == "" })
	return template.URL((&url.URL{Path: path, RawQuery: query.Encode()}).String())
}

// Money converts totals to their view model.
func Money(totals []listing.Total) []ui.Money {
	var out []ui.Money
	for _, t := range totals {
		out = append(out, ui.Money{Amount: t.Amount, Currency: t.Currency})
	}
	return out
}

// Rows converts the entries of a list to table rows.
func (b Builder) Rows(entries []listing.Entry) []ui.Row {
	rows := make([]ui.Row, 0, len(entries))
	for _, e := range entries {
		rows = append(rows, b.rowOf(e))
	}
	return rows
}

// rowOf returns the row of an entry with the values that the index holds.
func (b Builder) rowOf(e listing.Entry) ui.Row {
	docType := b.typeNamed(e.Type)
	row := ui.Row{
		ID: string(e.ID), Name: e.Name, State: cmp.Or(string(e.Status), string(e.State)), Type: docType.Title, Headline: e.Headline,
		Payable: e.Payable != "", ReceivedAt: e.ReceivedAt, Revision: e.Revision, Tags: e.Tags, Find: b.Request.Query("q"),
	}
	row.Custom = e.Status != listing.Container && types.IsCustom(docType) && len(docType.Fields) > 0
	row.Sample, row.Deferred = e.Channel == sample.Channel, e.ReviewDeferred
	if f := e.Facts; f != nil {
		row.Known, row.Due, row.Credit = api.HeadlineOf(*f), f.Due, f.Credit
		row.Known.Amount = cmp.Or(listing.SignedGross(*f), e.Requested)
	}
	if row.DirectDebit = e.Payment != nil && e.Payment.Method == doc.PayByDirectDebit; row.DirectDebit {
		row.MethodBasis = string(e.Payment.MethodBasis)
	}
	if e.ProForma {
		row.Type = "Pro forma invoice"
	}
	if e.Status == listing.Container {
		row.Type = ""
	}
	if e.State == doc.StateReview {
		row.Reasons, row.Assigned, row.Urgent = b.waitReasons(e.Summary, docType), b.Request.UserDisplayName(e.Assigned), e.Priority == doc.High
		row.ReviewDue = ui.NewReviewDue(e.ReviewDueAt, time.Now())
		row.Overdue = e.Outstanding() != "" && !row.Credit && !row.DirectDebit && row.Due != "" && row.Due < time.Now().Format(time.DateOnly)
	} else if e.State != doc.StateErased && e.Role != doc.AsReplaced {
		row.Reason, row.DuplicateOf = b.explain(e)
	}
	if e.Found != nil {
		row.Found = &ui.Excerpt{Page: e.Found.Page, Before: e.Found.Before, Text: e.Found.Text, After: e.Found.After}
	}
	return row
}

// Row returns the row that a list shows for one revision of a document.
func (b Builder) Row(rec doc.Record) ui.Row {
	facts := rec.Result.Facts()
	summary := doc.Summary{
		ID: rec.ID, Name: rec.Name, State: rec.State, Type: rec.Kind(), ReceivedAt: rec.ReceivedAt, Revision: rec.Revision,
		Facts: &facts, Priority: rec.Priority, Tags: rec.Tags, ReviewReasons: rec.ReviewReasons, ReviewDeferred: rec.IsReviewDeferred(),
		Payment: booking.PaymentOf(rec, false), PaymentUnchecked: rec.PaymentUnchecked,
	}
	if rec.Reason != nil {
		summary.Reason = rec.Reason.Message
	}
	if rec.Assigned != nil {
		summary.Assigned = rec.Assigned.To
	}
	for _, approval := range rec.Looks {
		summary.Looks = append(summary.Looks, approval.By)
	}
	return b.rowOf(listing.Entry{Summary: summary, Details: listing.DetailsOf(rec)})
}

// typeNamed returns the document type with the given name. A type that is unknown or has no title gets a title
// made from the name.
func (b Builder) typeNamed(name string) doc.Type {
	found := doc.Type{Name: name}
	for _, t := range b.Types {
		if t.Name == name {
			found = t
		}
	}
	found.Title = cmp.Or(found.Title, api.Readable(name))
	return found
}
