package layout

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Analysis caches the rows of a document's pages and what the rules derive from each row, so that splitting, type
// detection and extraction analyse a page only once. It is not safe for concurrent use, and neither are the pages that
// it is attached to or the texts that are arranged from them. The zero value is an empty cache.
type Analysis struct {
	// versions holds the arranged pages by page number. The rules change the words of a page, for example to deskew it.
	versions map[int][]*arrangedPage
}

// arrangedPage holds the rows of a page, indexed as if it were the first of its document.
type arrangedPage struct {
	page   doc.Page // with a copy of the words
	rows   []*Row
	height int // see Text.Heights
}

// Attach returns a copy of pages for which Arrange uses a.
func (a *Analysis) Attach(pages []doc.Page) []doc.Page {
	pages = slices.Clone(pages)
	for i := range pages {
		pages[i].Analysis = a
	}
	return pages
}

// rowsOf returns the rows of p and its median word height, from the Analysis of p if it has one.
func rowsOf(p doc.Page) (rows []*Row, height int) {
	a, ok := p.Analysis.(*Analysis)
	if !ok {
		return arrangePage(p)
	}
	for _, v := range a.versions[p.Number] {
		if v.page.Source == p.Source && v.page.Mirrored == p.Mirrored && v.page.Height == p.Height && slices.Equal(v.page.Words, p.Words) {
			return v.rows, v.height
		}
	}
	rows, height = arrangePage(p)
	caches := make([]rowCache, len(rows))
	for i, r := range rows {
		r.cache = &caches[i]
	}
	if a.versions == nil {
		a.versions = map[int][]*arrangedPage{}
	}
	p.Words = slices.Clone(p.Words)
	a.versions[p.Number] = append(a.versions[p.Number], &arrangedPage{p, rows, height})
	return rows, height
}

// rowCache holds the results of Cached for one row, in all texts that have the row.
type rowCache []struct{ key, value any }

// Cached returns the result of compute, which must depend only on key and on the rows of the page of r, and not on the
// position of that page in its Text. If the page of r has an Analysis, compute runs once, and its result must not be modified. Each
// caller defines its own type of key.
func Cached[K comparable, V any](r *Row, key K, compute func() V) V {
	if r.cache == nil {
		return compute()
	}
	for _, entry := range *r.cache {
		if k, ok := entry.key.(K); ok && k == key {
			v, _ := entry.value.(V)
			return v
		}
	}
	v := compute()
	*r.cache = append(*r.cache, struct{ key, value any }{key, v})
	return v
}

// CachedForFirstPage is like Cached for a result that depends only on the rows, the source and the height of the first
// page of l that has words. The result may refer to these rows.
func CachedForFirstPage[K comparable, V any](l *Text, key K, compute func() V) V {
	if len(l.Rows) == 0 || l.Rows[0].Page > 0 { // the rows of later pages are copies
		return compute()
	}
	return Cached(l.Rows[0], key, compute)
}
