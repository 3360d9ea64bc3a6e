package ui_test

import (
	"context"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// entries returns the documents that match q, newest first.
func (s documents) entries(ctx context.Context, q doc.Query) ([]listing.Entry, error) {
	q.Cursor, q.Limit = "", math.MaxInt32
	list, err := s.List(ctx, q)
	s.mu.Lock()
	defer s.mu.Unlock()
	var out []listing.Entry
	for _, summary := range list.Documents {
		if len(s.records[summary.ID]) == 0 {
			continue // erased in the meantime
		}
		r := s.last(summary.ID)
		facts := r.Result.Facts()
		summary.Facts, summary.ReviewReasons, summary.Tags = &facts, r.ReviewReasons, r.Tags
		out = append(out, listing.Entry{Summary: summary, Details: listing.DetailsOf(r)})
	}
	return out, err
}

// Browse filters and adds up like the index, but always lists the newest first.
func (s documents) Browse(ctx context.Context, q listing.Query) (listing.Page, error) {
	q.Filter.State = q.Status.State()
	all, err := s.entries(ctx, q.Filter)
	all = slices.DeleteFunc(all, func(e listing.Entry) bool {
		return q.Status == "" && e.Status.Hidden() || q.Status != "" && e.Status != q.Status || q.IDs != nil && !slices.Contains(q.IDs, e.ID)
	})
	var totals listing.Totals
	for _, e := range all {
		totals.AddEntry(e)
	}
	end := min(len(all), q.Offset+q.Limit)
	return listing.Page{Entries: all[min(q.Offset, end):end], HasNext: end < len(all), Matched: len(all), Totals: totals.List()}, err
}

// Walk selects like the index, but always visits the newest first.
func (s documents) Walk(ctx context.Context, selection listing.Selection, visit func(listing.Entry) bool) error {
	all, err := s.entries(ctx, doc.Query{State: selection.State, Type: selection.Type})
	for _, e := range all {
		if !e.ReceivedAt.Before(selection.Since) && e.Facts.Due >= selection.DueFrom && !visit(e) {
			break
		}
	}
	return err
}
