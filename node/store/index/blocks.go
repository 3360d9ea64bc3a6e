package index

import (
	"bytes"
	"encoding/binary"
	"slices"

	"go.etcd.io/bbolt"
)

// Searches match substrings, so a word index cannot answer them. Instead, consecutive rows form blocks, and each
// block has a Bloom filter of the trigrams that occur in it. Because any three digits occur in every block, runs
// of five digits are added too. A search scans only the blocks whose filter has all the bits of the query. After a
// document changes, a filter may give false positives but never false negatives.
//
//	lower bound of the block's row keys, {0} for the first block → number of rows (4 bytes), bits
var (
	bucketBlocks = []byte("blocks")
	firstBlock   = []byte{0}
)

const (
	blockRows = 128    // maximum; a larger block is split in two
	blockBits = 64_000 // a change needs a new version
	rowsSize  = 4
	blockSize = rowsSize + blockBits/8
)

// bloomBits is a list of bit positions to test or set in a Bloom filter. The document index keeps one such filter
// for each block of consecutive rows, so that a search can skip whole blocks.
type bloomBits []uint32

// add hashes data to one bit position in a Bloom filter and appends the position to b. namespace is hashed too, so
// that different kinds of data, such as text and numbers, get different bits. The hash is FNV-1a, so the position
// is the same in every process.
func (b *bloomBits) add(namespace byte, data []byte) {
	h := (uint32(2166136261) ^ uint32(namespace)) * 16777619
	for _, c := range data {
		h = (h ^ uint32(c)) * 16777619
	}
	*b = append(*b, (h^h>>15)%blockBits)
}

const (
	textGramLength   = 3
	numberGramLength = 5 // including separators
)

// addText appends to b the Bloom filter bit positions that allow a substring search in text. It adds one position
// for every three consecutive characters. Within a number, such as 1.234,50, it adds another for every five
// consecutive characters.
func (b *bloomBits) addText(text []byte) {
	for i := range max(len(text)-textGramLength+1, 0) {
		b.add('w', text[i:i+textGramLength])
	}
	run := 0
	for i, c := range text {
		if run++; (c < '0' || c > '9') && c != '.' && c != ',' {
			run = 0
		}
		if run >= numberGramLength {
			b.add('n', text[i+1-numberGramLength:i+1])
		}
	}
}

// addExact appends four Bloom filter bits for a value that is only matched exactly, such as a document type; a
// single bit would too often be set by chance. namespace separates different kinds of value.
func (b *bloomBits) addExact(namespace byte, value []byte) {
	for i := range byte(4) {
		b.add(namespace^i<<5, value)
	}
}

// rowBloomBits returns the Bloom filter bit positions for one document's row in the index. They cover its
// searchable text, its document type, the channel through which it arrived, and whether it was reviewed.
func rowBloomBits(r row) bloomBits {
	b := make(bloomBits, 0, len(r.text)+3)
	b.addText(r.text)
	b.addExact('t', r.kind)
	b.addExact('c', r.channel)
	if bytes.Contains(r.summary, reviewedMark) || bytes.Contains(r.summary, agreedMark) {
		b.addExact('r', nil)
	}
	if bytes.Contains(r.summary, deferredMark) {
		b.addExact('d', deferredMark)
	}
	return b
}

// bloomQuery is a search expressed as Bloom filter bits, used to skip blocks of index rows that cannot match. Each
// element is one way to match, such as one spelling of a search term. A block can contain a match only if its
// filter has all the bits of at least one element. A nil bloomQuery means that no block can be skipped.
type bloomQuery []bloomBits

// mayMatch reports whether a block of index rows may contain a match, that is, whether its Bloom filter has all
// bits of at least one alternative of the query.
func (w bloomQuery) mayMatch(block []byte) bool {
	return slices.ContainsFunc(w, func(b bloomBits) bool { return b.allSetIn(block) })
}

// maxBloomAlternatives limits the combinations of search terms that have several spellings. A term that would
// exceed it is not used to rule out blocks.
const maxBloomAlternatives = 16

// blockQuery converts the search conditions in f to Bloom filter bits. A search uses them to skip the blocks of
// index rows that cannot contain a match. It returns nil if the conditions allow no block to be skipped.
func (f filter) blockQuery() bloomQuery {
	var b bloomBits
	if len(f.kind) > 0 {
		b.addExact('t', f.kind)
	}
	if len(f.channel) > 0 {
		b.addExact('c', f.channel)
	}
	if f.reviewed {
		b.addExact('r', nil)
	}
	if f.deferred {
		b.addExact('d', deferredMark)
	}
	if len(f.tag) > 0 {
		b.addText(f.tag)
	}
	if f.reference != "" {
		b.addText(bytes.ToLower([]byte(f.reference)))
	}
	all := bloomQuery{b}
	for _, term := range f.query {
		word := term.Values
		if len(all)*len(word) > maxBloomAlternatives {
			continue
		}
		var next bloomQuery
		for _, one := range all {
			for _, form := range word {
				with := slices.Clone(one)
				with.addText(form)
				next = append(next, with)
			}
		}
		all = next
	}
	if slices.ContainsFunc(all, func(b bloomBits) bool { return len(b) == 0 }) {
		return nil
	}
	return all
}

// allSetIn reports whether all the bit positions in b are set in a Bloom filter. block is the stored filter for
// one group of consecutive index rows.
func (b bloomBits) allSetIn(block []byte) bool {
	for _, i := range b {
		if block[rowsSize+i/8]&(1<<(i%8)) == 0 {
			return false
		}
	}
	return true
}

// setIn sets all the bit positions in b in a Bloom filter. block is the stored filter for one group of consecutive
// index rows, and is modified in place.
func (b bloomBits) setIn(block []byte) {
	for _, i := range b {
		block[rowsSize+i/8] |= 1 << (i % 8)
	}
}

// addToBlock updates the search Bloom filter after a document's index row has been written. Each filter covers a
// block of consecutive rows, and a block that becomes too large is split. key is the row's key and encodedRow its
// value. isNew is true if the row was inserted rather than updated.
func (t *indexTx) addToBlock(key, encodedRow []byte, isNew bool) error {
	r, err := decodeRow(encodedRow)
	if err != nil {
		return err
	}
	c := t.blocks.Cursor()
	start, old := c.Seek(key)
	if !bytes.Equal(start, key) {
		start, old = before(c, key)
	}
	if start == nil {
		start = firstBlock
	}
	b := rowBloomBits(r)
	if !isNew && len(old) == blockSize && b.allSetIn(old) {
		return nil
	}
	block := make([]byte, blockSize)
	copy(block, old)
	b.setIn(block)
	if isNew {
		binary.BigEndian.PutUint32(block, binary.BigEndian.Uint32(block)+1)
	}
	start = bytes.Clone(start)
	if binary.BigEndian.Uint32(block) <= blockRows {
		return t.blocks.Put(start, block)
	}
	return t.splitBlock(start)
}

// splitBlock splits the block of index rows that begins at row key start into two halves and rebuilds their Bloom
// filters.
func (t *indexTx) splitBlock(start []byte) error {
	next, _ := t.blocks.Cursor().Seek(append(bytes.Clone(start), 0))
	next = bytes.Clone(next)
	var keys [][]byte
	c := t.rows.Cursor()
	for k, _ := c.Seek(start); k != nil && (next == nil || bytes.Compare(k, next) < 0); k, _ = c.Next() {
		keys = append(keys, bytes.Clone(k))
	}
	if len(keys) == 0 {
		return t.blocks.Delete(start) // unreachable: the block contains the row just added
	}
	half := len(keys) / 2
	for _, part := range []struct {
		start []byte
		keys  [][]byte
	}{{start, keys[:half]}, {keys[half], keys[half:]}} {
		block := make([]byte, blockSize)
		binary.BigEndian.PutUint32(block, uint32(len(part.keys)))
		for _, k := range part.keys {
			r, err := decodeRow(t.rows.Get(k))
			if err != nil {
				return err
			}
			rowBloomBits(r).setIn(block)
		}
		if err := t.blocks.Put(part.start, block); err != nil {
			return err
		}
	}
	return nil
}

// newestMatchingBlocks returns an iterator, newest first, over the index rows that may match query. It skips the
// blocks of rows whose Bloom filter rules out a match.
func newestMatchingBlocks(tx *bbolt.Tx, query bloomQuery) rowIterator {
	blocks, rows := tx.Bucket(bucketBlocks).Cursor(), tx.Bucket(bucketRows).Cursor()
	var start, end []byte // key range of the current block; nil start: none
	var block []byte
	next := func() ([]byte, []byte) { // moves to the next older block
		if end == nil && block == nil {
			return blocks.Last()
		}
		return blocks.Prev()
	}
	return func() (k, v []byte) {
		for {
			if start != nil {
				if k, v = rows.Prev(); k != nil && bytes.Compare(k, start) >= 0 {
					return k, v
				}
				end, start = start, nil
			}
			var first []byte
			if first, block = next(); first == nil {
				return nil, nil
			}
			if len(block) != blockSize || !query.mayMatch(block) {
				end = first
				continue
			}
			if end == nil {
				k, v = rows.Last()
			} else {
				k, v = before(rows, end)
			}
			if k != nil && bytes.Compare(k, first) >= 0 {
				start = first
				return k, v
			}
			end = first
		}
	}
}
