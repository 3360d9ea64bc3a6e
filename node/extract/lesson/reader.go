package lesson

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/choices"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads one page and keeps what a learned scorer sees of it. It is not safe for
// concurrent use.
type Reader struct {
	Page    *page.Page
	Choices *choices.Reader

	viewed  map[int]*viewed               // see seen
	pointed map[pointedAt]map[int]float64 // see otherLabel
}

func on(p *page.Page) *Reader {
	return &Reader{Page: p, Choices: choices.New(p), viewed: map[int]*viewed{}}
}

// New makes the reader of a document for fields of type t.
func New(reading doc.Reading, t doc.Type) *Reader {
	return NewTaught(reading, t, func(string) Wording { return nil }, false)
}

// NewTaught is New with the captions that were learned for each field. A wide reader has candidates
// also where the rules see none, for a scorer that learned.
func NewTaught(reading doc.Reading, t doc.Type, wordingOf func(field string) Wording, wide bool) *Reader {
	t, strength := taught(t, wordingOf)
	return on(page.New(reading, t, strength, wide))
}

// Widened is a wide reader of the same page.
func (r *Reader) Widened() *Reader {
	return on(r.Page.Widened())
}

// At is the reader of a document that came to a site; r itself where nothing is known of that.
func (r *Reader) At(s *site.Site) *Reader {
	if s.Digest() == "" {
		return r
	}
	return on(r.Page.At(s))
}

// AsKnown is the reader of the same page as its sender writes, whom the site knows, or else the site itself; r itself where
// that changes nothing.
func (r *Reader) AsKnown() *Reader {
	if r.Page.Site == nil {
		return r
	}
	return r.writtenAs(r.Page.KnownHints(r.Choices.Party.Sender().Supplier))
}

func (r *Reader) writtenAs(h value.Hints) *Reader {
	if h == r.Page.Hints {
		return r
	}
	return on(r.Page.Written(h))
}

// Answers gives the fields of a document as a person would be shown them.
type Answers func(r *Reader, t doc.Type, k Knowledge) []Answer
