package doctypes

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/api/internal/docgrid"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/ui"
)

// gridPageRows is the number of documents on a page of the grid.
const gridPageRows = 25

// listDocuments returns the page of the grid that the query selects. The parameter "have" lists the rows that the
// browser already shows, as ID.revision, so that a refresh reads only the documents that have changed.
func (p *TypePage) listDocuments(r *api.Request, t doc.Type) (*ui.TypeDocuments, error) {
	query := listing.Query{Filter: doc.Query{Type: t.Name}, Status: listing.Status(doc.StateReview), Limit: 1}
	waiting, err := p.Documents.Browse(r.Context(), query)
	if err != nil {
		return nil, err
	}
	if r.Query("state") != string(doc.StateReview) {
		query.Status = ""
	}
	builder := doclist.Builder{Request: r, Documents: p.Documents, Types: []doc.Type{t}, PageRows: gridPageRows}
	table, _, err := builder.Table(query, "/types/"+t.Name, url.Values{"state": {string(query.Status)}})
	if err != nil {
		return nil, err
	}
	view := &ui.TypeDocuments{
		Grid: docgrid.New(t), OnlyWaiting: query.Status != "", Waiting: waiting.Matched, MoreWaiting: waiting.More,
		First: table.First, Last: table.Last, Previous: table.Previous, Next: table.Next,
	}
	shown := strings.Fields(r.Query("have"))
	for _, listed := range table.Rows {
		row := ui.GridRow{ID: listed.ID, IsUnchanged: true}
		if !slices.Contains(shown, fmt.Sprintf("%s.%d", listed.ID, listed.Revision)) {
			if row, err = p.readRow(r, t, listed); doc.CodeOf(err) == doc.NotFound {
				continue
			} else if err != nil {
				return nil, err
			}
		}
		view.Grid.Rows = append(view.Grid.Rows, row)
	}
	return view, nil
}

// readRow returns the row of a listed document, and logs the document as viewed.
func (p *TypePage) readRow(r *api.Request, t doc.Type, listed ui.Row) (ui.GridRow, error) {
	rec, err := p.Documents.Get(r.Context(), doc.ID(listed.ID))
	if err != nil {
		return ui.GridRow{}, err
	}
	var result *doc.Result
	if rec.Result != nil && rec.Result.Type == t.Name {
		result = derive.ForDisplay(t, rec).Result
		r.AuditViews(rec.ID)
	}
	row := docgrid.Row(t, listed.ID, rec.Name, result)
	if row.Revision, row.State = rec.Revision, listed.State; rec.Revision != listed.Revision {
		row.State = string(rec.State)
	} else if listed.Reason != "" {
		row.Notes = []string{listed.Reason}
	}
	if result == nil || rec.State != doc.StateReview {
		return row, nil
	}
	markHeldCells(row.Cells, rec)
	if p.ResolveFormer != nil && rec.HasReason(doc.ReasonLayoutChanged) {
		rec = p.ResolveFormer(r.Context(), rec)
	}
	if row.Changes = quoteChanges(rec); len(row.Changes) > 0 && listed.Reason != "" {
		row.Notes = nil // the changes and any refusal are more precise
	}
	if !r.Principal().May(auth.Review) {
		return row, nil
	}
	err = p.Desk.CheckGridApproval(r.Context(), rec, r.Principal().String())
	if row.CanCorrect, row.CanApprove = true, err == nil; err != nil {
		row.Notes = append(row.Notes, doclist.ExplainRefusal(r, err))
	}
	return row, nil
}

// quoteChanges returns the open holds of rec that quote a change of its layout.
func quoteChanges(rec doc.Record) (changes []ui.GridChange) {
	for _, h := range rec.OpenHolds() {
		if h.Code.Reason() == doc.ReasonLayoutChanged && h.Quote+h.Former != "" {
			changes = append(changes, ui.GridChange{Code: string(h.Code), Quote: h.Quote, Former: h.Former})
		}
	}
	return changes
}

// markHeldCells adds a doubt to the cells for which rec waits. In a new layout every value is unverified, so that reason
// marks a cell only if the document also has accepted values.
func markHeldCells(cells []ui.GridValue, rec doc.Record) {
	isAccepted := func(f doc.Field) bool { return f.Accepted }
	isNewLayout := types.ReliesOnLayouts(rec.Result.Type) &&
		(rec.Review != nil || !slices.ContainsFunc(rec.Result.Fields, isAccepted))
	for i := range cells {
		for _, reason := range rec.ReviewReasons {
			if reason.Field == cells[i].Column.Name && (reason.Code != doc.ReasonUnverifiedField || !isNewLayout) {
				cells[i].Doubt = cmp.Or(cells[i].Doubt, "grid.held")
			}
		}
	}
}
