package index

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/search"
	"github.com/recto-edge/recto/node/store/search/pages"
)

// Markers that precede a string in the JSON summary of a row. They cannot occur inside a string, where quotes are
// escaped.
var (
	statusMark   = []byte(`"status":`)
	payableMark  = []byte(`"payable":`)
	currencyMark = []byte(`"currency":`)
)

// maxBrowsedRange is the largest number of documents in a sortRange whose keys Browse collects. A larger range is
// dense enough for a scan to fill a page soon.
const maxBrowsedRange = 250_000

// Browse returns one page of a document list, with totals by currency. It reads about listing.MaxTotalled matching
// rows at most, plus the rows up to the end of the page. Errors: Invalid for an unknown status or invalid bounds.
func (v View) Browse(q listing.Query) (out listing.Page, err error) {
	if q.Status != "" && !slices.Contains(listing.Statuses, q.Status) {
		return out, doc.Errorf(doc.Invalid, "unknown state %q", q.Status)
	}
	if err := q.Filter.Validate(); err != nil {
		return out, err
	}
	q.Filter.State, q.Limit = q.Status.State(), limitOf(doc.Query{Limit: q.Limit})
	if q.Status.BacklogStates() != nil {
		q.Filter.State = ""
	}
	if q.Status == listing.Replaced {
		q.Filter.Role = doc.AsReplaced
	}
	b := browser{db: v.x.db, query: q, filter: newFilter(q.Filter)}
	b.filter.sight = v.sight
	err = b.db.pages.Find(b.filter.query, func(found *pages.Found) error {
		b.filter.pages = found
		return b.db.View(func(tx *bbolt.Tx) (err error) {
			b.tx = tx
			out, err = b.readPage()
			return err
		})
	})
	if err != nil {
		return out, fmt.Errorf("list documents: %w", err)
	}
	if len(b.filter.query) > 0 {
		out.Unindexed = b.db.pages.Waiting()
	}
	return out, nil
}

// browser answers one listing.Query within a read transaction.
type browser struct {
	db     *DB
	tx     *bbolt.Tx
	query  listing.Query
	filter filter
}

// keyedRow is a row of the index with its key.
type keyedRow struct {
	key []byte
	row
}

// readPage finds, sorts and adds up the matching documents, and returns the requested page.
func (b *browser) readPage() (out listing.Page, err error) {
	end := b.query.Offset + b.query.Limit
	matches, err := b.findMatches(&out, end)
	if err != nil {
		return out, err
	}
	out.HasNext, out.PageTotals = len(matches) > end, out.More || out.Matched > listing.MaxTotalled
	page := matches[min(b.query.Offset, len(matches)):min(end, len(matches))]
	for _, m := range page {
		e, err := b.readEntry(m)
		if err != nil {
			return out, err
		}
		out.Entries = append(out.Entries, e)
	}
	if out.PageTotals {
		matches = page
	}
	var totals listing.Totals
	for _, m := range matches {
		if amount, ok := jsonStringAfter(m.summary, payableMark); ok {
			currency, _ := jsonStringAfter(m.summary, currencyMark)
			totals.Add(amount, currency)
		}
	}
	out.Totals = totals.List()
	return out, nil
}

// findMatches returns the matching rows in the order of the list, and sets the count in out. If more than
// listing.MaxTotalled match, it may return only the first end+1.
func (b *browser) findMatches(out *listing.Page, end int) ([]keyedRow, error) {
	if n, known := b.countFromCounters(); known && n > listing.MaxTotalled {
		out.Matched = n
		if b.keepsOrder() {
			return b.collect(b.candidates(), end+1)
		}
		return b.collect(rowsSortedBy(b.tx, b.query.Sort), end+1)
	}
	limit := max(listing.MaxTotalled, end, len(b.query.IDs))
	matches, err := b.collect(b.candidates(), limit+1)
	if err != nil {
		return nil, err
	}
	out.Matched, out.More = min(len(matches), limit), len(matches) > limit
	switch {
	case b.keepsOrder():
		return matches, nil
	case out.More:
		return b.collect(rowsSortedBy(b.tx, b.query.Sort), end+1)
	}
	return sortRows(matches, b.query.Sort), nil
}

// keepsOrder reports whether the candidates are already in the order of the list.
func (b *browser) keepsOrder() bool {
	return b.query.Sort == listing.Sort{} || b.query.IDs == nil && b.query.Sort == listing.Sort{Order: doc.Newest}
}

// countFromCounters returns the number of matching documents if the counters suffice to compute it.
func (b *browser) countFromCounters() (n int, known bool) {
	isRefined := b.query.Status.State() == doc.StateFailed || b.query.Status.BacklogStates() != nil
	if !b.filter.counted() || b.query.IDs != nil || isRefined {
		return 0, false
	}
	counts, s := b.tx.Bucket(bucketCounts), scan{}
	containers := int(getUint(counts, keyContainers))
	switch b.query.Status {
	case "":
		return s.count(counts, -1) - s.count(counts, int(erasedState)) - int(getUint(counts, keyReplaced)) - containers, true
	case listing.Container:
		return containers, true
	case listing.Status(doc.StateDone):
		return s.count(counts, b.filter.state) - containers, true
	}
	return s.count(counts, b.filter.state), true
}

// candidates returns an iterator over the rows that may match: those of the query's IDs in their order, or else
// the newest first.
func (b *browser) candidates() rowIterator {
	if b.query.IDs != nil {
		return rowsOfIDs(b.tx, b.query.IDs)
	}
	if states := b.query.Status.BacklogStates(); states != nil {
		return newestRowsInStates(b.tx, states)
	}
	if next := b.filter.narrowestRangeRows(b.tx, maxBrowsedRange); next != nil {
		return next
	}
	if (&scan{filter: b.filter}).few(b.tx.Bucket(bucketCounts)) {
		return newestRowsInState(b.tx, byte(b.filter.state), nil)
	}
	if blocks := b.filter.blockQuery(); len(blocks) > 0 {
		return b.filter.withFullTextMatches(b.tx, newestMatchingBlocks(b.tx, blocks))
	}
	next := newestRows(b.tx, []byte(b.filter.until))
	return func() (k, v []byte) {
		if k, v = next(); string(k) < b.filter.since {
			return nil, nil
		}
		return k, v
	}
}

// rowsOfIDs returns an iterator over the rows of the given documents. It skips documents that are not indexed.
func rowsOfIDs(tx *bbolt.Tx, ids []doc.ID) rowIterator {
	docs, rows := tx.Bucket(bucketDocs), tx.Bucket(bucketRows)
	return func() (k, v []byte) {
		for len(ids) > 0 {
			id := []byte(ids[0])
			ids = ids[1:]
			k = rowKeyOf(docs.Get(id), id)
			if v = rows.Get(k); v != nil {
				return k, v
			}
		}
		return nil, nil
	}
}

// collect returns the first limit matching rows of an iterator.
func (b *browser) collect(next rowIterator, limit int) ([]keyedRow, error) {
	var out []keyedRow
	for len(out) < limit {
		k, v := next()
		if k == nil {
			break
		}
		r, err := decodeRow(v)
		if err != nil {
			return nil, err
		}
		ok, err := b.matches(k, r)
		if err != nil {
			return nil, err
		}
		if ok {
			out = append(out, keyedRow{k, r})
		}
	}
	return out, nil
}

// matches reports whether the list includes the document in row r.
func (b *browser) matches(key []byte, r row) (bool, error) {
	if ok, err := b.filter.matchesInScope(b.tx, b.db, key, r); !ok || err != nil {
		return false, err
	}
	text, _ := jsonStringAfter(r.summary, statusMark)
	status := listing.Status(text)
	if b.query.Status != "" && status != b.query.Status && !isInBacklog(r, b.query.Status) {
		return false, nil
	}
	if b.query.Status == "" && status.Hidden() && len(b.filter.tag) == 0 {
		if len(b.filter.query) == 0 || status == listing.Container && !b.filter.query.MatchesValues(r.text) && b.isFoundInParts(key) {
			return false, nil
		}
	}
	return b.filter.matchesDetails(r)
}

// isFoundInParts reports whether the search finds the page text of a part of the container with the given row key. The
// list then shows that part instead.
func (b *browser) isFoundInParts(key []byte) bool {
	id, docs, c := key[8:], b.tx.Bucket(bucketDocs), b.tx.Bucket(bucketKids).Cursor()
	for k, _ := c.Seek(id); bytes.HasPrefix(k, id); k, _ = c.Next() {
		partKey := rowKeyOf(docs.Get(k[len(id):]), k[len(id):])
		part, err := decodeRow(b.tx.Bucket(bucketRows).Get(partKey))
		if err == nil && part.role() == doc.AsDocument && b.filter.pages.Has(partKey) {
			return true
		}
	}
	return false
}

var awaitsModelMark = []byte(`"awaits_model":true`)

// isInBacklog reports whether s is a backlog that includes the document in row r.
func isInBacklog(r row, s listing.Status) bool {
	return slices.Contains(s.BacklogStates(), doc.States[r.state]) &&
		(s != listing.AwaitingModel || bytes.Contains(r.summary, awaitsModelMark))
}

// readEntry decodes a row for display, with the passage that matches the search.
func (b *browser) readEntry(m keyedRow) (listing.Entry, error) {
	e, err := decodeEntry(m.row)
	if name, masked := b.filter.maskedName(b.tx, b.db, m.key, m.row); masked {
		e.Name = name
	}
	if err != nil || len(b.filter.query) == 0 || e.State == doc.StateErased {
		return e, err
	}
	if e.Found = b.filter.pages.Excerpt(m.key); e.Found != nil {
		return e, nil
	}
	rec, _, err := getRecord(b.tx.Bucket(bucketDocs), b.db, e.ID)
	if rec.Result != nil {
		e.Found = valueExcerpt(b.filter.query, rec.Result.Fields)
	}
	return e, err
}

// valueExcerpt returns the first match of q in the values of fields and their table cells, or nil. The excerpt has
// no page number.
func valueExcerpt(q search.Query, fields []doc.Field) *doc.Excerpt {
	for _, f := range fields {
		if found := q.Excerpt([]byte(f.Value)); found != nil {
			found.Page = 0
			return found
		}
		for _, cells := range f.Rows {
			if found := valueExcerpt(q, cells); found != nil {
				return found
			}
		}
	}
	return nil
}

// decodeEntry decodes the summary and the details that a row stores.
func decodeEntry(r row) (e listing.Entry, err error) {
	if err := json.Unmarshal(r.summary, &e); err != nil {
		return e, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	e.Role, e.DeadlineBasis = r.role(), r.deadlineBasis(e.ReceivedAt)
	return e, nil
}

// sortRows returns rows in the order that rowsSortedBy yields them.
func sortRows(rows []keyedRow, sort listing.Sort) []keyedRow {
	type sortable struct {
		keyedRow
		sortKey []byte
		missing bool
	}
	index, all := indexFor(sort.Order), make([]sortable, len(rows))
	missing := sortKeyPrefix(index.mark, sortLast)
	for i, r := range rows {
		if all[i].keyedRow = r; sort.Order == doc.Newest {
			all[i].sortKey = complement(r.key)
			continue
		}
		facts, _ := decodeFacts(r.summary)
		s := doc.Summary{Facts: &facts}
		if sort.Order == doc.LeastSure {
			e, _ := decodeEntry(r.row) // the checksum is verified; an undecodable row sorts last
			s.Lowest = e.Lowest
		}
		all[i].sortKey = sortKey(index.order, index.mark, r.key, s)
		all[i].missing = bytes.HasPrefix(all[i].sortKey, missing)
	}
	slices.SortFunc(all, func(a, b sortable) int {
		if sort.Reversed && !a.missing && !b.missing {
			a, b = b, a
		}
		return bytes.Compare(a.sortKey, b.sortKey)
	})
	for i := range all {
		rows[i] = all[i].keyedRow
	}
	return rows
}

// indexFor returns the sort index that Browse uses for an order, or the zero sortIndex if the order has none.
func indexFor(order doc.Order) sortIndex {
	if order == doc.ByAmount {
		order = bySignedAmount
	}
	return sortIndexOf(order)
}

// sortIndexOf returns the sort index of exactly this order, or the zero sortIndex if the order has none.
func sortIndexOf(order doc.Order) sortIndex {
	if i := slices.IndexFunc(sortIndexes, func(s sortIndex) bool { return s.order == order }); i >= 0 {
		return sortIndexes[i]
	}
	return sortIndex{}
}

// rowsSortedBy returns an iterator over all rows in an order other than newest first.
func rowsSortedBy(tx *bbolt.Tx, sort listing.Sort) rowIterator {
	if sort.Order == doc.Newest {
		return rowsInOrder(tx, doc.Oldest, nil)
	}
	index := indexFor(sort.Order)
	if !sort.Reversed {
		return rowsInOrder(tx, index.order, nil)
	}
	c, rows := tx.Bucket(bucketSortKeys).Cursor(), tx.Bucket(bucketRows)
	missing := sortKeyPrefix(index.mark, sortLast)
	at, _ := before(c, missing)
	backwards := true
	return func() (k, v []byte) {
		if backwards && (at == nil || at[0] != index.mark) { // continue with the documents that lack the value
			backwards = false
			at, _ = c.Seek(missing)
		}
		if len(at) <= rowKeySize || at[0] != index.mark {
			return nil, nil
		}
		k = complement(at[len(at)-rowKeySize:])
		if backwards {
			at, _ = c.Prev()
		} else {
			at, _ = c.Next()
		}
		return k, rows.Get(k)
	}
}
