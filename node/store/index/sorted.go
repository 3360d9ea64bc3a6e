package index

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// matchesDetails reports whether the document in index row r satisfies the filter's conditions on import bucket,
// tag, supplier, date and amount. It decodes only as much of the row as necessary.
func (f filter) matchesDetails(r row) (bool, error) {
	if f.facts == (doc.ByFacts{}) && f.bucket == "" && len(f.tag) == 0 {
		return true, nil
	}
	if facts, ok := decodeFacts(r.summary); ok && f.bucket == "" && len(f.tag) == 0 {
		return f.facts.Match(facts), nil
	}
	s, err := decodeSummary(r)
	if err != nil {
		return false, err
	}
	return f.matchesSummary(s), nil
}

// matchesSummary reports whether a decoded summary satisfies the filter's conditions on bucket, tag, supplier,
// date and amount.
func (f filter) matchesSummary(s doc.Summary) bool {
	if len(f.tag) > 0 && !slices.ContainsFunc(s.Tags, func(tag string) bool { return strings.ToLower(tag) == string(f.tag) }) {
		return false
	}
	return (f.bucket == "" || f.bucket == s.Bucket) && (f.facts == (doc.ByFacts{}) || s.Facts != nil && f.facts.Match(*s.Facts))
}

// decodeSummary decodes the document summary stored in an index row.
func decodeSummary(r row) (doc.Summary, error) {
	var s doc.Summary
	if err := json.Unmarshal(r.summary, &s); err != nil {
		return s, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	s.Role, s.DeadlineBasis = r.role(), r.deadlineBasis(s.ReceivedAt)
	return s, nil
}

// sortEntry holds the values by which one document is placed in a sorted list. Entries are compared by number
// first and then by text.
type sortEntry struct {
	text   string // set when sorting by supplier or number
	number float64
}

// sortLast is the sort number of documents that lack the value being sorted by, which puts them last.
const sortLast = 1e300

// dayNumber converts an ISO date to a sortable number: 20261123 for 2026-11-23.
func dayNumber(date string) float64 {
	n, _ := strconv.Atoi(strings.ReplaceAll(date, "-", ""))
	return float64(n)
}

// naturalSortText returns a form of an identifier that sorts R-9 before R-10: every run of digits loses its leading
// zeros and is preceded by its length in two digits.
func naturalSortText(identifier string) string {
	var out []byte
	for rest := strings.ToLower(identifier); rest != ""; {
		after := strings.TrimLeft(rest, "0123456789")
		if len(after) == len(rest) {
			out, rest = append(out, rest[0]), rest[1:]
			continue
		}
		digits := strings.TrimLeft(rest[:len(rest)-len(after)], "0")
		length := byte(min(len(digits), 99))
		out, rest = append(append(out, '0'+length/10, '0'+length%10), digits...), after
	}
	return string(out)
}

// newSortEntry computes the values by which a document is placed in a list with the given sort order. s is the
// document's summary. Smaller values sort first.
func newSortEntry(order doc.Order, s doc.Summary) sortEntry {
	const last = sortLast
	var r sortEntry
	facts := doc.Facts{}
	if s.Facts != nil {
		facts = *s.Facts
	}
	switch order {
	case doc.ByAmount, bySignedAmount:
		if order == bySignedAmount {
			facts.Gross = listing.SignedGross(facts)
		}
		if r.number = last; doc.IsDecimal(facts.Gross) {
			amount, _ := strconv.ParseFloat(facts.Gross, 64) // a decimal always parses
			r.number = -amount
		}
	case doc.ByVendor:
		if r.text = strings.ToLower(facts.Vendor); r.text == "" {
			r.number = last
		}
	case doc.ByIssued:
		if r.number = last; facts.Issued != "" {
			r.number = -dayNumber(facts.Issued)
		}
	case listing.ByDue:
		if r.number = last; facts.Due != "" {
			r.number = dayNumber(facts.Due)
		}
	case listing.ByNumber:
		if r.text = naturalSortText(facts.Number); r.text == "" {
			r.number = last
		}
	case doc.LeastSure:
		if r.number = s.Lowest; s.Lowest == 0 {
			r.number = last
		}
	}
	return r
}

// listSorted returns one page of the documents that match f, sorted by q.Order. It handles every order except the
// default, newest first. A list without a filter, or filtered only by a state that many documents have, is read directly
// from the sort index. Any other list requires reading and sorting all matches.
func (x *Index) listSorted(q doc.Query, f filter) (doc.List, error) {
	out := doc.List{Documents: []doc.Summary{}}
	if !slices.Contains(doc.Orders, q.Order) {
		return out, doc.Errorf(doc.Invalid, "unknown order %q", q.Order)
	}
	after, err := parseSortCursor(q.Order, q.Cursor)
	if err != nil {
		return out, err
	}
	err = x.db.View(func(tx *bbolt.Tx) (err error) {
		few := (&scan{filter: f}).few(tx.Bucket(bucketCounts))
		if f.counted() && !few {
			out, _, err = f.pageFromSortIndex(tx, q.Order, after, limitOf(q))
			return err
		}
		var all []sortedRow
		next := newestRows(tx, nil)
		if b := f.blockQuery(); len(b) > 0 {
			next = f.withFullTextMatches(tx, newestMatchingBlocks(tx, b))
		}
		if few {
			next = newestRowsInState(tx, byte(f.state), nil)
		}
		if rangeRows := f.narrowestRangeRows(tx, maxNarrowRange); rangeRows != nil {
			next = rangeRows
		}
		for k, v := next(); k != nil && string(k) >= f.since; k, v = next() {
			r, err := decodeRow(v)
			if err != nil {
				return err
			}
			if ok, err := f.matchesInScope(tx, x.db, k, r); err != nil {
				return err
			} else if !ok {
				continue
			}
			s, err := decodeSummary(r)
			if err != nil {
				return err
			}
			if !f.matchesSummary(s) {
				continue
			}
			out.Matched++
			if position := sortPosition(q.Order, k, s); bytes.Compare(position, after) > 0 {
				all = append(all, sortedRow{bytes.Clone(k), bytes.Clone(position)})
			}
		}
		slices.SortFunc(all, func(a, b sortedRow) int { return bytes.Compare(a.position, b.position) })
		page := all
		if limit := limitOf(q); len(page) > limit {
			page, out.Next = page[:limit], formatSortCursor(q.Order, page[limit-1].position)
		}
		return f.addRows(tx, x.db, page, &out)
	})
	if err != nil {
		return out, fmt.Errorf("list documents: %w", err)
	}
	return out, nil
}

// sortedRow is the row key of a document with its sortPosition.
type sortedRow struct{ key, position []byte }

// addRows loads the summary of each document in page, one page of a sorted list, and appends it to out.Documents.
func (f filter) addRows(tx *bbolt.Tx, db *DB, page []sortedRow, out *doc.List) error {
	for _, p := range page {
		r, err := decodeRow(tx.Bucket(bucketRows).Get(p.key))
		if err != nil {
			return err
		}
		s, err := f.listSummary(tx, db, p.key, r)
		if err != nil {
			return err
		}
		out.Documents = append(out.Documents, s)
	}
	return nil
}
