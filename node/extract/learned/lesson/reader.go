package lesson

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/choices"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Reader extracts candidates from a document and caches the features that a trained ranker uses. It is not safe
// for concurrent use.
type Reader struct {
	Page    *page.Page
	Choices *choices.Reader
	Guessed GuessedLabels

	viewed  map[int]*fieldFeatures           // cached results of featuresForField, by field index
	pointed map[candidateKey]map[int]float64 // label scores by candidate and field index; see otherLabel
}

func newPageReader(p *page.Page, guessed GuessedLabels) *Reader {
	return &Reader{Page: p, Choices: choices.New(p), Guessed: guessed, viewed: map[int]*fieldFeatures{}}
}

// New returns a Reader that extracts the fields of type t from reading.
func New(reading doc.Reading, t doc.Type) *Reader {
	return NewWithLearnedLabels(reading, t, func(string) Wording { return nil }, false)
}

// NewWithLearnedLabels returns a Reader that extracts the fields of type t from reading, using labels learned from reviews.
// wordingOf returns the learned labels for the named field. If wide is true, the Reader also generates candidate
// values that the built-in rules would skip, for a trained ranking model.
func NewWithLearnedLabels(reading doc.Reading, t doc.Type, wordingOf func(field string) Wording, wide bool) *Reader {
	t, guessed := withTitleLabels(reading, t, wordingOf)
	t, strength := taught(t, wordingOf)
	return newPageReader(page.New(reading, t, strength, wide), guessed)
}

// Widened returns a Reader for the same page that also generates the candidate values that the rules would skip,
// for use with a trained ranking model.
func (r *Reader) Widened() *Reader {
	return newPageReader(r.Page.Widened(), r.Guessed)
}

// WithMasterData returns a Reader that uses the organisation's master data (companies and suppliers), or r itself if the
// master data is empty.
func (r *Reader) WithMasterData(masterData *masterdata.MasterData) *Reader {
	if masterData.Digest() == "" {
		return r
	}
	return newPageReader(r.Page.At(masterData), r.Guessed)
}

// WithSenderConventions returns a Reader that parses dates and amounts by the sender's conventions, as recorded in the master
// data. If the sender is unknown, it uses your organisation's conventions. It returns r itself if that changes
// nothing. An ambiguous date on an invoice follows the seller's country, never that of the recipient.
func (r *Reader) WithSenderConventions() *Reader {
	if field := r.Page.FieldWithRole(doc.RoleSellerCountry); field >= 0 && r.Page.HasAmbiguousDate() {
		seller := ""
		if ranked := r.Choices.Candidates(field); len(ranked) > 0 && ranked[0].Score >= page.MinScore {
			seller = ranked[0].Value
		}
		var sender *masterdata.Supplier
		if r.Page.Site != nil {
			sender = r.Choices.Party.Sender().Supplier
		}
		return r.withHints(r.Page.HintsForIssuer(sender, seller, r.Choices.Party.BuyerCountry()))
	}
	if r.Page.Site == nil {
		return r
	}
	return r.withHints(r.Page.HintsWithMasterData(r.Choices.Party.Sender().Supplier))
}

// withHints returns a Reader that parses values with the hints h, or r itself if they are unchanged.
func (r *Reader) withHints(h value.Hints) *Reader {
	if h == r.Page.Hints {
		return r
	}
	return newPageReader(r.Page.WithHints(h), r.Guessed)
}

// PredictFunc is a function that extracts the fields of type t from the document in r, as they would be shown to a
// reviewer. k holds what was learned from earlier reviews.
type PredictFunc func(r *Reader, t doc.Type, k Knowledge) []Prediction
