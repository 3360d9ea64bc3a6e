package index

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"math"
	"slices"
	"strconv"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accents"
)

// sortRange is a range of entries in one of the indexes that sort documents by supplier, date or amount. It
// represents one search condition, such as "amount between 100 and 200".
//
// The matching documents are adjacent in that index, so they can be found and counted there. Only the rows that
// are shown then have to be read.
type sortRange struct {
	// mark is the first byte of the index's keys, which identifies the index, such as 'a' for amount.
	mark     byte
	from, to float64 // bounds of the numeric sort value, inclusive
	text     string  // substring of the supplier name, without case and accents
}

// maxNarrowRange is the largest number of documents in a sortRange that are read individually. For a larger range,
// the rows are scanned newest first instead.
const maxNarrowRange = 8192

// sortRanges converts the filter's conditions on supplier, date and amount to index ranges, one for each
// condition. Each range covers the matching documents in the index that is sorted by that value.
func (f filter) sortRanges() []sortRange {
	var out []sortRange
	none := math.Nextafter(sortLast, 0)
	if f.facts.Vendor != "" {
		out = append(out, sortRange{mark: 'v', text: accents.Fold(f.facts.Vendor)})
	}
	if f.facts.IssuedFrom+f.facts.IssuedTo != "" {
		s := sortRange{mark: 'i', from: math.Inf(-1), to: -1}
		if f.facts.IssuedTo != "" {
			s.from = -dayNumber(f.facts.IssuedTo)
		}
		if f.facts.IssuedFrom != "" {
			s.to = -dayNumber(f.facts.IssuedFrom)
		}
		out = append(out, s)
	}
	if f.facts.Least+f.facts.Most != "" {
		s := sortRange{mark: 'a', from: math.Inf(-1), to: none}
		if most, err := strconv.ParseFloat(f.facts.Most, 64); err == nil {
			s.from = -most
		}
		if least, err := strconv.ParseFloat(f.facts.Least, 64); err == nil {
			s.to = -least
		}
		out = append(out, s)
	}
	return out
}

// forEach calls fn for each document in the index range s, until fn returns false. fn receives the document's row
// key with all bits inverted, which is how the sort index stores it.
func (s sortRange) forEach(tx *bbolt.Tx, fn func(complement []byte) bool) {
	c := tx.Bucket(bucketSortKeys).Cursor()
	end := sortKeyPrefix(s.mark, s.to)
	var behind, matched []byte
	k, _ := c.Seek(sortKeyPrefix(s.mark, s.from))
	for len(k) > len(end)+rowKeySize && bytes.Compare(k[:len(end)], end) <= 0 {
		name := k[:len(k)-rowKeySize-1]
		if s.text != "" && !bytes.Equal(name, matched) && !doc.MatchVendor(accents.Fold(string(name[len(end):])), s.text) {
			behind = append(append(behind[:0], name...), 1) // skip the other documents with this name
			k, _ = c.Seek(behind)
			continue
		}
		if matched = name; !fn(k[len(k)-rowKeySize:]) {
			return
		}
		k, _ = c.Next()
	}
}

// sortKeyPrefix returns the key prefix of the documents with the given numeric value in one sort index. indexID is
// the byte that identifies the index, such as 'a' for amount.
func sortKeyPrefix(indexID byte, number float64) []byte {
	n := math.Float64bits(number)
	if n>>63 == 1 { // make the byte order match the numeric order
		n = ^n
	} else {
		n |= 1 << 63
	}
	return binary.BigEndian.AppendUint64([]byte{indexID}, n)
}

// narrowestRangeRows uses the sort indexes to narrow down a search. Of the filter's conditions on supplier, date
// and amount, it picks the one that the fewest documents satisfy. It returns an iterator over the rows of those
// documents, newest first. It returns nil if there is no such condition, or if each matches more than
// limit documents.
func (f filter) narrowestRangeRows(tx *bbolt.Tx, limit int) rowIterator {
	var best [][]byte
	found := false
	for _, s := range f.sortRanges() {
		var keys [][]byte
		s.forEach(tx, func(k []byte) bool { keys = append(keys, k); return len(keys) <= limit })
		if len(keys) <= limit && (!found || len(keys) < len(best)) {
			best, found = keys, true
		}
	}
	if !found {
		return nil
	}
	slices.SortFunc(best, bytes.Compare)
	rows := tx.Bucket(bucketRows)
	return func() (k, v []byte) {
		if len(best) == 0 {
			return nil, nil
		}
		k, best = complement(best[0]), best[1:]
		return k, rows.Get(k)
	}
}

// scanSingleRange is a fast path for a search whose only condition is on the supplier, the date or the amount. It
// fills the scan's page of results directly from the index that is sorted by that value, and returns true. For any
// other search it does nothing and returns false.
func (s *scan) scanSingleRange(tx *bbolt.Tx) (bool, error) {
	rest, spans := s.filter, s.filter.sortRanges()
	rest.facts = doc.ByFacts{}
	if len(spans) != 1 || !rest.counted() || rest.state >= 0 {
		return false, nil
	}
	after := complement(s.after)
	var page [][]byte // the newest keys past the cursor, one more than the page size
	spans[0].forEach(tx, func(k []byte) bool {
		s.out.Matched++
		if len(after) > 0 && bytes.Compare(k, after) <= 0 || len(page) > s.limit && bytes.Compare(k, page[s.limit]) > 0 {
			return true
		}
		at, _ := slices.BinarySearchFunc(page, k, bytes.Compare)
		page = slices.Insert(page, at, k)
		page = page[:min(len(page), s.limit+1)]
		return true
	})
	rows := tx.Bucket(bucketRows)
	for i, k := range page {
		key := complement(k)
		if i == s.limit {
			s.out.Next = base64.RawURLEncoding.EncodeToString(s.last)
			break
		}
		s.looked++
		r, err := decodeRow(rows.Get(key))
		if err != nil {
			return true, err
		}
		if _, err := s.take(key, r); err != nil {
			return true, err
		}
	}
	return true, nil
}

var factsMark = []byte(`"facts":{`)

// decodeFacts decodes only the "facts" object (supplier, number, date, amounts) from a document's JSON summary,
// and reports false if there is none. Searching for the key is safe, because quotes inside a string are escaped.
func decodeFacts(summary []byte) (f doc.Facts, ok bool) {
	from := bytes.Index(summary, factsMark)
	if from < 0 {
		return f, false
	}
	body := summary[from+len(factsMark)-1:]
	quoted := false
	for i := 0; i < len(body); i++ {
		switch c := body[i]; {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case c == '}' && !quoted:
			return f, json.Unmarshal(body[:i+1], &f) == nil
		}
	}
	return f, false
}
