package pages

import (
	"bytes"
	"encoding/binary"
	"maps"
	"math/bits"
	"slices"

	"go.etcd.io/bbolt"
)

// maxTermBytes is the length to which terms are truncated in the index. Longer terms are confirmed against the
// text.
const maxTermBytes = 24

// postingChunkBytes is the approximate size of the posting lists stored under one key. A single term may exceed
// it.
const postingChunkBytes = 1000

var blank = []byte{' '}

// forEachTerm splits a text normalised by Fold into search index terms, and calls fn for each. Every word is a
// term. So is every pair of adjacent numbers, because an amount such as 1.693,37 becomes three words that are each
// common. complete is false if the term ends the text and so may be the prefix of a longer term.
func forEachTerm(folded []byte, fn func(term []byte, complete bool)) {
	for len(folded) > 0 {
		word, rest, complete := bytes.Cut(folded, blank)
		if len(word) > 0 {
			fn(word[:min(len(word), maxTermBytes)], complete)
		}
		if next, _, complete := bytes.Cut(rest, blank); isNumber(word) && isNumber(next) {
			fn(folded[:min(len(word)+1+len(next), maxTermBytes)], complete)
		}
		folded = rest
	}
}

// isNumber reports whether word begins with a digit.
func isNumber(word []byte) bool { return len(word) > 0 && word[0] >= '0' && word[0] <= '9' }

// docSet is a bit set of a segment's documents, by position.
type docSet [maxSegmentDocs / 64]uint64

func (s *docSet) add(i int)      { s[i/64] |= 1 << (i % 64) }
func (s *docSet) has(i int) bool { return s[i/64]&(1<<(i%64)) != 0 }

// intersect removes from s the documents that are not in other.
func (s *docSet) intersect(other docSet) {
	for i, word := range other {
		s[i] &= word
	}
}

// union adds the documents of other to s.
func (s *docSet) union(other docSet) {
	for i, word := range other {
		s[i] |= word
	}
}

// lastBefore returns the highest position below i that is in the set, or -1.
func (s *docSet) lastBefore(i int) int {
	for i > 0 {
		word, rest := (i-1)/64, (i-1)%64
		if some := s[word] << (63 - rest); some != 0 {
			return i - 1 - bits.LeadingZeros64(some)
		}
		i = word * 64
	}
	return -1
}

// postingLists maps each term to the documents that contain it.
type postingLists map[string]*postingList

// postingList holds the positions of documents in a segment as delta-encoded varints.
type postingList struct {
	// position of the document added last
	last int
	// the encoded positions
	places []byte
}

// add records that the document at the given position in its segment contains term. Positions must be added in
// ascending order.
func (l postingLists) add(term []byte, position int) {
	list := l[string(term)]
	if list == nil {
		list = &postingList{last: -1}
		l[string(term)] = list
	}
	if list.last != position {
		list.places = binary.AppendUvarint(list.places, uint64(position-list.last))
		list.last = position
	}
}

// writeTo stores the posting lists of one search index segment in the bucket b. number is the segment's number,
// encoded as a key prefix. Consecutive terms and their lists are packed into chunks. Each chunk is keyed by the
// segment number and its first term.
func (l postingLists) writeTo(b *bbolt.Bucket, number []byte) error {
	b.FillPercent = fillPercent
	var key, value []byte
	for _, term := range slices.Sorted(maps.Keys(l)) {
		if len(value) > postingChunkBytes {
			if err := b.Put(key, value); err != nil {
				return err
			}
			value = nil // bbolt retains the slice until the transaction ends
		}
		if value == nil {
			key = append(slices.Clone(number), term...)
		}
		value = append(binary.AppendUvarint(value, uint64(len(term))), term...)
		value = append(binary.AppendUvarint(value, uint64(len(l[term].places))), l[term].places...)
	}
	if value == nil {
		return nil
	}
	return b.Put(key, value)
}

// termLookup is a term to look up in the index.
type termLookup struct {
	term  []byte
	whole bool // exact match; otherwise prefix match
}

// docsInSegment returns the documents that contain the term, in the index segment with the given encoded number. c
// is a cursor on the bucket of posting lists.
func (w termLookup) docsInSegment(c *bbolt.Cursor, number []byte) (out docSet) {
	from := append(slices.Clone(number), w.term...)
	k, v := c.Seek(from)
	if !bytes.Equal(k, from) {
		if k == nil {
			k, v = c.Last()
		} else {
			k, v = c.Prev()
		}
		if !bytes.HasPrefix(k, number) { // the segment's first term sorts after this one
			k, v = c.Seek(from)
		}
	}
	for ; bytes.HasPrefix(k, number); k, v = c.Next() {
		for len(v) > 0 {
			var term, places []byte
			term, v = cutLengthPrefixed(v)
			places, v = cutLengthPrefixed(v)
			switch order := bytes.Compare(term, w.term); {
			case order < 0:
				continue
			case order > 0 && (w.whole || !bytes.HasPrefix(term, w.term)):
				return out
			}
			for place := -1; len(places) > 0; {
				delta, size := binary.Uvarint(places)
				place += int(delta)
				out.add(place)
				places = places[size:]
			}
		}
	}
	return out
}

// cutLengthPrefixed splits b into its first varint-length-prefixed field and the rest.
func cutLengthPrefixed(b []byte) (piece, rest []byte) {
	n, size := binary.Uvarint(b)
	return b[size : size+int(n)], b[size+int(n):]
}
