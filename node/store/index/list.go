package index

import (
	"encoding/base64"
	"fmt"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/search/pages"
)

// Bounds of one page of a list.
const (
	defaultLimit = 50
	maxLimit     = 500
)

// List gives a page of the documents that match q, newest first. Without text, type and
// channel it costs what the page costs, and where one fact is asked for little more. Else
// the rows of all blocks that may match are looked at, to count the matches, or until there
// are CountTo.
// A cursor that List did not make, or an unknown state, is Invalid.
func (v View) List(q doc.Query) (out doc.List, err error) {
	x, f := v.x, newFilter(q)
	f.sight = v.sight
	err = x.db.pages.Find(f.query, func(found *pages.Found) error {
		f.pages = found
		out, err = x.list(q, f)
		return err
	})
	if len(f.query) > 0 {
		out.Unread = x.db.pages.Waiting()
	}
	return out, err
}

func (x *Index) list(q doc.Query, f filter) (doc.List, error) {
	if q.State != "" && f.state < 0 {
		return doc.List{}, doc.Errorf(doc.Invalid, "unknown state %q", q.State)
	}
	if err := q.Validate(); err != nil {
		return doc.List{}, err
	}
	if q.Order != "" && q.Order != doc.Newest {
		return x.listSorted(q, f)
	}
	after, err := base64.RawURLEncoding.DecodeString(q.Cursor)
	if err != nil || len(after) != 0 && (len(after) < 9 || !doc.ID(after[8:]).Valid()) {
		return doc.List{}, doc.Errorf(doc.Invalid, "invalid cursor for this list: %q", q.Cursor)
	}
	s := scan{db: x.db, filter: f, after: after, limit: limitOf(q), countTo: q.CountTo, out: doc.List{Documents: []doc.Summary{}}}
	if err := x.db.View(s.run); err != nil {
		return doc.List{}, fmt.Errorf("list documents: %w", err)
	}
	return s.out, nil
}

// limitOf gives how many documents the page of a query has at most.
func limitOf(q doc.Query) int {
	if q.Limit <= 0 {
		return defaultLimit
	}
	return min(q.Limit, maxLimit)
}

// scan is one run over the rows, newest first.
type scan struct {
	db     *DB
	tx     *bbolt.Tx
	filter filter
	after  []byte // row key after which the page starts
	limit  int
	// countTo is how many matches are counted; 0: all.
	countTo int
	out     doc.List
	last    []byte // row key of the page's last document
	looked  int    // rows
}

func (s *scan) run(tx *bbolt.Tx) error {
	s.tx = tx
	if done, err := s.scanSingleRange(tx); done || err != nil {
		return err
	}
	var from []byte
	counted := s.filter.counted()
	if counted {
		s.out.Matched = s.count(tx.Bucket(bucketCounts), s.filter.state)
		from = s.after
	}
	next := newestRows(tx, from)
	if b := s.filter.blockQuery(); len(b) > 0 {
		next = s.filter.withFullTextMatches(tx, newestMatchingBlocks(tx, b))
	}
	if s.few(tx.Bucket(bucketCounts)) {
		next = newestRowsInState(tx, byte(s.filter.state), from)
	}
	if some := s.filter.narrowestRangeRows(tx, maxNarrowRange); some != nil {
		next = some
	}
	for k, v := next(); k != nil; k, v = next() {
		s.looked++
		r, err := decodeRow(v)
		if err != nil {
			return err
		}
		if string(k) < s.filter.since {
			break // all that follow are older
		}
		if ok, err := s.filter.matchesInScope(tx, s.db, k, r); err != nil {
			return err
		} else if !ok {
			continue
		}
		if ok, err := s.filter.matchesDetails(r); !ok || err != nil {
			if err != nil {
				return err
			}
			continue
		}
		if !counted {
			if s.enough() {
				s.out.More = true
				return nil
			}
			s.out.Matched++
			if len(s.after) > 0 && string(k) >= string(s.after) {
				continue // on an earlier page
			}
		}
		done, err := s.take(k, r)
		if err != nil || done && counted {
			return err
		}
	}
	return nil
}

// enough says whether the page is complete and another match need not be counted.
func (s *scan) enough() bool {
	return s.countTo > 0 && s.out.Matched >= s.countTo && s.out.Next != ""
}

// few says whether looking for each document of a state by itself is less work than
// passing over those in other states.
func (s *scan) few(counts *bbolt.Bucket) bool {
	return s.filter.state >= 0 && s.count(counts, s.filter.state)*4 < s.count(counts, -1)
}

// take adds a row to the page; it says whether the page is full and another one
// follows.
func (s *scan) take(k []byte, r row) (bool, error) {
	if len(s.out.Documents) == s.limit {
		if s.out.Next == "" {
			s.out.Next = base64.RawURLEncoding.EncodeToString(s.last)
		}
		return true, nil
	}
	sum, err := s.filter.listSummary(s.tx, s.db, k, r)
	if err != nil {
		return false, err
	}
	s.out.Documents = append(s.out.Documents, sum)
	s.last = append(s.last[:0], k...)
	return false, nil
}

// count gives the number of documents in a state; -1: in all.
func (s *scan) count(counts *bbolt.Bucket, state int) int {
	n := 0
	for i, name := range listing.CountedStates {
		if state < 0 || state == i {
			n += int(getUint(counts, append([]byte{countState}, name...)))
		}
	}
	return n
}

// before moves c to the last row before key.
func before(c *bbolt.Cursor, key []byte) (k, v []byte) {
	if k, _ := c.Seek(key); k == nil {
		return c.Last()
	}
	return c.Prev()
}
