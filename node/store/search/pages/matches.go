package pages

import (
	"bytes"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/search"
)

// Found is the set of documents whose pages contain all terms of a query. A nil *Found is empty.
type Found struct {
	store      *Store
	query      search.Query
	queryTerms []queryTerm
	exact      bool // a hit in a segment's index needs no check against the text
	// posting lists of all segments
	terms *bbolt.Bucket
	// trigram bitmaps of the documents that are in no segment
	marks *bbolt.Bucket
	// compressed page text, by document key
	texts *bbolt.Bucket
	parts []*segment // the segment with the newest document first

	// Next has been called
	begun  bool
	left   []*segment // segments that Next has not exhausted
	cursor *bbolt.Cursor
	single []byte // the next candidate that is in no segment

	unpacked, folded []byte // buffers for the text being checked
}

// queryTerm is one search term, prepared for lookup in the index. A term may have several spellings, such as "1693
// 37" and "1 693 37". Both fields have one element per spelling.
type queryTerm struct {
	// the index words that each spelling needs
	words [][]termLookup
	// the trigram hashes of each spelling
	ngrams [][]uint32
}

// Find searches the page text of all documents for q, and calls fn once with the matches. The matches are a
// snapshot that is valid only until fn returns. A query whose words all have fewer than two characters matches
// nothing.
func (s *Store) Find(q search.Query, fn func(*Found) error) error {
	f := &Found{store: s, query: q, exact: true}
	for _, t := range q {
		var a queryTerm
		for _, form := range t.Pages {
			if len(form) < gramSize {
				a = queryTerm{}
				break
			}
			var words []termLookup
			forEachTerm(form, func(term []byte, whole bool) { words = append(words, termLookup{term, whole}) })
			slices.SortFunc(words, func(a, b termLookup) int { return len(b.term) - len(a.term) }) // the rarest first
			a.words = append(a.words, words)
			f.exact = f.exact && len(words) == 1 && len(words[0].term) < maxTermBytes
			var grams []uint32
			for i := range len(form) - gramSize + 1 {
				grams = append(grams, trigramHash(form[i:]))
			}
			a.ngrams = append(a.ngrams, grams)
		}
		if a.words != nil {
			f.queryTerms = append(f.queryTerms, a)
		} else if len(t.Pages) > 0 {
			f.exact = false
		}
	}
	if s == nil || len(f.queryTerms) == 0 {
		return fn(nil)
	}
	return s.withDB(func(db *bbolt.DB) error {
		return db.View(func(tx *bbolt.Tx) (err error) {
			f.terms, f.marks, f.texts = tx.Bucket(bucketTerms), tx.Bucket(bucketBits), tx.Bucket(bucketTexts)
			if f.parts, err = loadSegments(tx); err != nil {
				return err
			}
			return fn(f)
		})
	})
}

// candidatesIn returns the documents that may match the query within p, one segment of the search index. The
// result is cached in p.
func (f *Found) candidatesIn(p *segment) *docSet {
	if p.found != nil {
		return p.found
	}
	p.found = new(docSet)
	c := f.terms.Cursor()
	for i, a := range f.queryTerms {
		var some docSet // documents with any of the variants
		for _, form := range a.words {
			all := form[0].docsInSegment(c, p.number)
			for _, w := range form[1:] {
				if all == (docSet{}) {
					break
				}
				all.intersect(w.docsInSegment(c, p.number))
			}
			some.union(all)
		}
		if i == 0 {
			*p.found = some
		} else {
			p.found.intersect(some)
		}
		if *p.found == (docSet{}) {
			break
		}
	}
	return p.found
}

// Next returns the key of the next candidate document, newest first, or nil at the end. Use Has to confirm a
// match.
func (f *Found) Next() []byte {
	if f == nil {
		return nil
	}
	if !f.begun {
		f.begun, f.left, f.cursor = true, slices.Clone(f.parts), f.marks.Cursor()
		for _, p := range f.left {
			p.next = p.size()
		}
		f.nextUnmerged(f.cursor.Last())
	}
	best := f.single
	for i := 0; i < len(f.left) && bytes.Compare(f.left[i].last(), best) > 0; {
		p := f.left[i]
		at := f.candidatesIn(p).lastBefore(p.next)
		if at < 0 {
			f.left = slices.Delete(f.left, i, i+1)
			continue
		}
		if p.next = at + 1; bytes.Compare(p.key(at), best) > 0 {
			best = p.key(at)
		}
		i++
	}
	if best == nil {
		return nil
	}
	for _, p := range f.left { // a document whose text changed may be in several segments
		if p.next > 0 && bytes.Equal(p.key(p.next-1), best) {
			p.next--
		}
	}
	if bytes.Equal(f.single, best) {
		f.nextUnmerged(f.cursor.Prev())
	}
	return best
}

// nextUnmerged finds the next possible match among the documents that are not yet in an index segment. key and
// bitmap are the document key and trigram bitmap at the cursor's current position. The cursor moves to older
// documents until a bitmap may match the query. That document's key is stored in f.single, which is nil if there
// is none.
func (f *Found) nextUnmerged(key, bitmap []byte) {
	for key != nil && !f.bitmapMayMatch(bitmap) {
		key, bitmap = f.cursor.Prev()
	}
	f.single = key
}

// Has reports whether the document with the given key matches.
func (f *Found) Has(key []byte) bool {
	if f == nil {
		return false
	}
	possible, certain := f.checkIndex(key)
	if !possible || certain {
		return possible && f.texts.Get(key) != nil
	}
	if !f.loadText(key) {
		return false
	}
	if f.folded = search.AppendFold(f.folded[:0], f.unpacked); f.query.MatchesPages(f.folded) {
		return true // most matches need none of the derived spellings, which are slower to produce
	}
	f.folded = search.AppendIndexText(f.folded[:0], f.unpacked)
	return f.query.MatchesPages(f.folded)
}

// checkIndex tests the document with the given key against the query, using only the index. possible is false if
// the document cannot match. certain is true if the document matches and its text need not be checked.
func (f *Found) checkIndex(key []byte) (possible, certain bool) {
	if bitmap := f.marks.Get(key); bitmap != nil {
		return f.bitmapMayMatch(bitmap), false
	}
	var in *segment // the newest segment; earlier ones index outdated text
	at := 0
	for _, p := range f.parts {
		if i, present := p.indexOf(key); present && (in == nil || bytes.Compare(p.number, in.number) > 0) {
			in, at = p, i
		}
	}
	return in != nil && f.candidatesIn(in).has(at), f.exact
}

// Excerpt returns the excerpt in which a document matches, or nil if its pages do not match.
func (f *Found) Excerpt(key []byte) *doc.Excerpt {
	if !f.Has(key) || !f.loadText(key) {
		return nil
	}
	return f.query.Excerpt(f.unpacked)
}

// loadText decompresses a document's page text into f.unpacked and reports whether there is any.
func (f *Found) loadText(key []byte) bool {
	text, err := f.store.dec.DecodeAll(f.texts.Get(key), f.unpacked[:0])
	if err != nil {
		f.store.log.Warn("cannot decompress page text for search", "error", err)
		return false
	}
	f.unpacked = text
	return len(text) > 0
}
