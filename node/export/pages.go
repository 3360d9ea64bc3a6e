package export

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// Lists is the interface through which an export reads documents in the sort order of the document list in the UI.
type Lists interface {
	// List returns a page of the documents that match q, in the order that q specifies.
	List(ctx context.Context, q doc.Query) (doc.List, error)
	// Get returns the latest revision of a document. Errors: NotFound.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// Pages returns a function that reads the documents of a download page by page. The function takes a cursor, "" for the
// first page, and returns the next cursor, "" at the end. The documents are those of ids if there are any, and otherwise
// those that match q, in the order of the document list. Documents that no longer exist are skipped.
func Pages(docs Lists, q doc.Query, ids []doc.ID) func(context.Context, string) ([]doc.Record, string, error) {
	return func(ctx context.Context, cursor string) (found []doc.Record, next string, err error) {
		q, page := q, ids
		if len(ids) == 0 {
			q.Cursor, q.Limit, q.CountTo = cursor, pageSize, 1
			list, err := docs.List(ctx, q)
			if err != nil {
				return nil, "", err
			}
			page, next = nil, list.Next
			for _, d := range list.Documents {
				page = append(page, d.ID)
			}
		}
		for _, id := range page {
			r, err := docs.Get(ctx, id)
			if err == nil {
				found = append(found, r)
			} else if doc.CodeOf(err) != doc.NotFound {
				return nil, "", err
			}
		}
		return found, next, nil
	}
}

// ForEach calls visit for each document that Pages returns, until visit fails.
func ForEach(ctx context.Context, docs Lists, q doc.Query, ids []doc.ID, visit func(doc.Record) error) error {
	return forEachOfPages(ctx, "", Pages(docs, q, ids), visit)
}

// ForEachByID calls visit for each document that matches q and follows the ID after, in ID order, until visit fails.
func ForEachByID(ctx context.Context, docs Documents, q doc.Query, after doc.ID, visit func(doc.Record) error) error {
	nextPage := func(ctx context.Context, after doc.ID) ([]doc.Record, doc.ID, error) {
		return docs.Select(ctx, q, after, pageSize)
	}
	return forEachOfPages(ctx, after, nextPage, visit)
}

// ForEachExcept is like ForEachByID from the first ID, but does not read the documents for which isKnown is true. It returns
// the sorted IDs of those that match q.
func ForEachExcept(ctx context.Context, index Index, q doc.Query, isKnown func(doc.ID) bool, visit func(doc.Record) error) (known []doc.ID, err error) {
	nextPage := func(ctx context.Context, after doc.ID) ([]doc.Record, doc.ID, error) {
		found, ids, last, err := index.SelectExcept(ctx, q, after, pageSize, isKnown)
		known = append(known, ids...)
		return found, last, err
	}
	err = forEachOfPages(ctx, "", nextPage, visit)
	return known, err
}

func forEachOfPages[C ~string](ctx context.Context, cursor C, nextPage func(context.Context, C) ([]doc.Record, C, error), visit func(doc.Record) error) error {
	for more := true; more; more = cursor != "" {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		found, next, err := nextPage(ctx, cursor)
		if err != nil {
			return err
		}
		for _, r := range found {
			if err := visit(r); err != nil {
				return err
			}
		}
		cursor = next
	}
	return nil
}
