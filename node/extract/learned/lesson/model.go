package lesson

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// modelFormat is the version of the file a Model is kept in.
const modelFormat = 1

// Model is what was learned about one document type from documents whose fields
// are known: which candidates are right, and how often such a choice is. It is
// made by Learn or DecodeModel, never changed, and safe for concurrent use.
type Model struct {
	Format  int    `json:"format"`
	Type    string `json:"type"`
	Columns string `json:"columns"` // digest of the columns it was trained on

	// Scorers judge candidates, by field name. A field without one is left to the rules.
	Scorers map[string]*Scorer `json:"scorers"`
	// Wording is what the documents that trained it say of labels, for the fields of its scorers.
	Wording Wording `json:"wording,omitempty"`
	// Recall rescores the candidates of a known vendor. It is optional, and part of the model's digest. Training
	// omits it, because fixed weights are as accurate.
	Recall *trees.Forest `json:"recall,omitempty"`
	// Sure judges the chosen value: is it right?
	Sure *trees.Forest `json:"sure,omitempty"`
	// Rates is how often each field was right on held-back documents.
	Rates map[string]float64 `json:"rates,omitempty"`
	// Held is what was predicted on documents whose vendor was held back from
	// training, and HeldKnown on documents whose vendor was not, by memory of it
	// (the group is the document); confidence and acceptance are derived from them.
	Held      []trust.Sample `json:"held,omitempty"`
	HeldKnown []trust.Sample `json:"held_known,omitempty"`

	Card Card `json:"card"`

	stranger, known scale
	digest          string
}

// Scorer judges the candidates of one field.
type Scorer struct {
	Trees *trees.Forest `json:"trees"`
	Words *WordTable    `json:"words"`
	// Base is the scorer that this one corrects; nil: the rules.
	Base *Scorer `json:"base,omitempty"`
}

// logOdds judges a candidate by its view, the words around it and what the rules say of it. A nil scorer leaves it to the rules.
func (s *Scorer) logOdds(view []float32, words []uint32, rule float64) float64 {
	if s == nil {
		return trees.Logit(priorLeast + priorSpan*page.Clamp(rule))
	}
	return s.Trees.LogOdds(withWords(view, words, s.Words.says), s.Base.logOdds(view, words, rule))
}

// within gives the scorer if it stands on fewer than n others, else nothing to
// stand on: an endless row of corrections would only grow.
func (s *Scorer) within(n int) *Scorer {
	for x := s; x != nil; x = x.Base {
		if n--; n < 0 {
			return nil
		}
	}
	return s
}

// maxBases bounds how many scorers stand on each other.
const maxBases = 4

// check says what is wrong with a scorer that was read from somewhere.
func (s *Scorer) check(depth int) error {
	switch {
	case s == nil || s.Trees == nil || s.Words == nil || s.Trees.Columns != len(viewColumns)+len(party.SpanColumns) || len(s.Words.Words) != len(s.Words.Says):
		return errors.New("missing parts or mismatched dimensions")
	case depth > maxBases:
		return errors.New("too many nested base models")
	case s.Base != nil:
		if err := s.Base.check(depth + 1); err != nil {
			return err
		}
	}
	return s.Trees.Check()
}

// Card says where a model comes from.
type Card struct {
	Documents int            `json:"documents"`
	Vendors   int            `json:"vendors"`
	Labels    map[string]int `json:"labels"` // by field: how many documents had a value
	Sources   []string       `json:"sources,omitempty"`
	Licences  []string       `json:"licences,omitempty"`
	Base      string         `json:"base,omitempty"` // digest of the model it grew from
	// MadeAt is not in the file: the same lessons give the same bytes, and the same name,
	// whenever they are learned from. It is zero in a model that was read from a file.
	MadeAt time.Time `json:"-"`
}

// columnsDigest names the columns that models see today.
func columnsDigest() string {
	sum := sha256.Sum256([]byte(strings.Join(slices.Concat(viewColumns, party.SpanColumns, SureColumns, recallColumns), "\n")))
	return hex.EncodeToString(sum[:6])
}

// Encode gives the file of m. The same model gives the same bytes.
func (m *Model) Encode() ([]byte, error) {
	var b bytes.Buffer
	z, _ := gzip.NewWriterLevel(&b, gzip.BestCompression) // there is such a level
	if err := cmp.Or(json.NewEncoder(z).Encode(m), z.Close()); err != nil {
		return nil, fmt.Errorf("encode model: %w", err)
	}
	return b.Bytes(), nil
}

// maxModel bounds a model file, in bytes uncompressed.
const maxModel = 64 << 20

// DecodeModel reads the file of a model. Errors are of code Invalid: the file is
// cut, is no model, or is of another version of Recto.
func DecodeModel(b []byte) (*Model, error) {
	m, err := parseModel(b)
	if err != nil {
		return nil, err
	}
	return m, m.finish(b)
}

// parseModel decodes and validates a model file, without fitting the model's calibration.
func parseModel(b []byte) (*Model, error) {
	z, err := gzip.NewReader(bytes.NewReader(b))
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "not a model file: %w", err)
	}
	raw, err := io.ReadAll(io.LimitReader(z, maxModel+1))
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "the model file is truncated or damaged: %w", err)
	}
	if len(raw) > maxModel {
		return nil, doc.Errorf(doc.Invalid, "the model file exceeds the size limit")
	}
	m := &Model{}
	if err := json.Unmarshal(raw, m); err != nil {
		return nil, doc.Errorf(doc.Invalid, "the model file is damaged: %w", err)
	}
	if m.Format != modelFormat || m.Columns != columnsDigest() {
		return nil, doc.Errorf(doc.Invalid, "the model for %s was made by another version of Recto; train it again", m.Type)
	}
	for name, f := range m.Scorers {
		if err := f.check(1); err != nil {
			return nil, doc.Errorf(doc.Invalid, "the model's scorer of %s is damaged: %w", name, err)
		}
	}
	if m.Sure != nil {
		if err := m.Sure.Check(); err != nil || m.Sure.Columns != len(SureColumns) {
			return nil, doc.Errorf(doc.Invalid, "the model's confidence estimator is damaged: %w", err)
		}
	}
	if m.Recall != nil {
		if err := m.Recall.Check(); err != nil || m.Recall.Columns != len(recallColumns) {
			return nil, doc.Errorf(doc.Invalid, "the model's vendor memory estimator is damaged: %w", err)
		}
	}
	return m, nil
}

// finish derives what is not kept.
func (m *Model) finish(encoded []byte) error {
	m.digest = ModelDigest(m.Type, encoded)
	var err error
	if m.stranger, err = newScale(m.Held); err != nil {
		return err
	}
	m.known, err = newScale(m.HeldKnown)
	return err
}

// scale turns raw scores into probabilities.
type scale struct {
	trust.Calibration
	crossFit func() []trust.Sample // see samples; may be nil
}

func newScale(held []trust.Sample) (scale, error) {
	if len(held) == 0 {
		return scale{}, nil
	}
	c, err := trust.Fit(held)
	if err != nil {
		return scale{}, doc.Errorf(doc.Invalid, "the model's held-out predictions cannot be used: %w", err)
	}
	return fittedScale(c, held), nil
}

// fittedScale returns the scale of c, which was fitted to held.
func fittedScale(c trust.Calibration, held []trust.Sample) scale {
	return scale{c, sync.OnceValue(func() []trust.Sample {
		crossed, _ := trust.Cross(held, crossParts) // none with fewer groups than parts: nothing can be promised yet
		return crossed
	})}
}

// samples returns the held-out predictions with probabilities, each fitted without its own group.
func (s scale) samples() []trust.Sample {
	if s.crossFit == nil {
		return nil
	}
	return s.crossFit()
}

// crossParts is into how many parts held-back predictions are dealt for calibration.
const crossParts = 5

// ModelDigest is the Digest of the model for a type whose file is encoded.
func ModelDigest(typeName string, encoded []byte) string {
	sum := sha256.Sum256(encoded)
	return "fields-" + typeName + "@sha256:" + hex.EncodeToString(sum[:])
}

// Digest names the model: fields-<type>@sha256:<hexadecimal>.
func (m *Model) Digest() string { return m.digest }

// Rank gives the candidates of field i scores, 0..1, by what was learned and
// what is remembered of their vendor, best first. A nil model and a nil vendor
// leave them as the rules have them.
func (m *Model) Rank(r *Reader, i int, vendor *VendorMemory) []page.Scored {
	spec, list := r.Page.Fields[i], m.judged(r, i)
	if m == nil && !vendor.rulesAlwaysWrong(spec.Name) { // the rules alone: what they think nothing of is none
		list = slices.DeleteFunc(list, func(c page.Scored) bool { return c.Score <= 0 })
	}
	if m.scorer(spec.Name) == nil && vendor == nil {
		return list
	}
	if list = vendor.rescore(r, i, list, m); len(list) == 0 {
		return list
	}
	page.SortByScore(list)
	if spec.Role() == doc.RoleTotal && !vendor.prefersExactAmount(spec.Name) {
		r.Choices.Sums.PreferRounded(list)
	}
	list[0].Score = max(list[0].Score, list[0].Unaided) // memory orders, and takes no answer away
	return list
}

// judged gives the candidates of field i with scores by what was learned, as the
// rules have them in order.
func (m *Model) judged(r *Reader, i int) []page.Scored {
	list := slices.Clone(r.Choices.Candidates(i))
	for k := range list {
		list[k].Rule = list[k].Score
	}
	if f := m.scorer(r.Page.Fields[i].Name); f != nil && len(list) > 0 {
		r.visitFeatures(i, func(k int, view []float32, words []uint32) {
			list[k].Score = trees.Sigmoid(f.logOdds(view, words, list[k].Rule))
			list[k].Method = page.ByScorer
		})
	}
	return list
}

func (m *Model) scorer(field string) *Scorer {
	if m == nil {
		return nil
	}
	return m.Scorers[field]
}

// Rules are never certain: a score of 0 is taken for the probability priorLeast, and one of 1 for priorSpan more. The
// trees of every stored model correct exactly this.
const priorLeast, priorSpan = 0.02, 0.9
