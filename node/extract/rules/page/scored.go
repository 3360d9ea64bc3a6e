package page

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Scored is a candidate with its features and score for one field.
type Scored struct {
	Candidate
	Features
	Score    float64
	Lines    []string        // lines of a multi-line address, as read
	Rule     float64         // rule-based score, if a trained model has since rescored it
	Recalled bool            // the vendor's earlier, reviewed documents support this candidate
	Unaided  float64         // score before the vendor's earlier documents were taken into account
	Near     CorrectionLevel // whether it was corrected to a confirmed value
	Unfit    bool            // does not match the field's pattern
	// Method names the extraction method that found the candidate.
	Method string
}

// CorrectionLevel describes how much of a candidate was corrected to a previously confirmed value.
type CorrectionLevel int

// The values of CorrectionLevel.
const (
	NotNear    CorrectionLevel = iota // resembles no confirmed value
	NearInPart                        // some lines are misread lines of a confirmed value
	NearInAll                         // the whole is a misread confirmed value
)

// ByScorer is the extraction method of a value chosen by a trained model.
const ByScorer = "scorer"

// Derived is the extraction method of a value computed from printed values.
const Derived = accept.Derived

// FoundOnPage is the check passed by a value that appears verbatim on its page.
const FoundOnPage = accept.FoundOnPage

// Proven is the check passed by a value that the page itself confirms: its check digits are valid, three printed
// amounts agree, or two independent places agree.
const Proven = accept.Proven

// MinScore is the score below which a candidate is rejected. The weights are tuned against it.
const MinScore = 0.2

// Score returns c scored by the rules as a value of spec, given its features f.
func (r *Page) Score(spec doc.FieldSpec, c Candidate, f Features) Scored {
	s := Scored{Candidate: c, Features: f, Score: ruleScore(spec, c, f), Method: "label"}
	if spec.Pattern != "" && !r.matchesFieldPattern(spec, c.Value) {
		if s.Score, s.Unfit = max(0, s.Score-unfitPenalty), true; !r.isEntry(c, f) {
			s.Score = 0
		}
	}
	if f.Relation == NoLabel {
		s.Method = "layout"
	}
	return s
}

// unfitPenalty lets the pattern of a field choose between values that are labelled equally well.
const unfitPenalty = 0.02

// isEntry reports whether c, which has the features f, is what a document of a user's type prints at the exact label of
// a field. Such a value is returned even if it breaks the field's pattern.
func (r *Page) isEntry(c Candidate, f Features) bool {
	return (f.Relation == RightOf || f.Relation == Below) && f.Label == 1 && f.Edge && f.Between == 0 &&
		types.IsCustom(r.Type) && !locale.Is("empty cells", c.Raw)
}

// matchesFieldPattern reports whether value matches the pattern of spec, or spec has none.
func (r *Page) matchesFieldPattern(spec doc.FieldSpec, value string) bool {
	re := r.patterns[spec.Pattern]
	return re == nil || re.MatchString(value)
}

// LineValue builds a scored candidate value of type ft from text, which was found at the given span of the row rw.
// The candidate's score is the given score scaled by the OCR confidence. OCR errors in names and addresses are
// repaired.
func (r *Page) LineValue(ft doc.FieldType, rw *layout.Row, span layout.Span, text string, score float64) Scored {
	read := text
	if conf := rw.ConfOf(span); layout.SourceOf(r.Layout.Pages[rw.Page]) == doc.FromOCR || conf > 0 && conf < 1 { // or from an image on a page of text
		switch ft {
		case doc.Name:
			read = value.RepairName(text)
		case doc.Address:
			read = value.RepairAddress(text, rw.CertainWords(span))
		}
	}
	c := textAt(rw, span)
	c.Type, c.Raw = ft, text
	c.Value, _ = value.Canonical(ft, read, r.Hints)
	return Scored{Candidate: c, Features: r.FeaturesOf(c), Score: AdjustForOCRConfidence(score, c.Conf), Method: "layout"}
}

// BestPerValue sorts candidates by score, in place, and returns the best for each distinct value. Candidates with a
// zero score are kept only if r.Wide is set.
func (r *Page) BestPerValue(candidates []Scored) []Scored {
	SortByScore(candidates)
	return r.selectBest(candidates)
}

// SortByScore sorts candidates in place, the best first, and keeps the order of equal ones. It sorts their indexes,
// because candidates are large and a stable sort would move each many times.
func SortByScore(candidates []Scored) {
	order := make([]int, len(candidates))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Or(cmp.Compare(candidates[b].Score, candidates[a].Score), a-b) })
	for start := range order {
		for i := start; order[i] != i; { // follows one cycle of the permutation
			next := order[i]
			if order[i] = i; next != start {
				candidates[i], candidates[next] = candidates[next], candidates[i]
				i = next
			}
		}
	}
}

// selectBest is like BestPerValue, but does not move the candidates, which are large.
func (r *Page) selectBest(candidates []Scored) []Scored {
	order := make([]int, 0, len(candidates))
	for i := range candidates {
		if c := &candidates[i]; c.Score > 0 || r.Wide && !c.Unfit {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(candidates[b].Score, candidates[a].Score) })
	seen, best := map[string]bool{}, order[:0]
	for _, i := range order {
		if v := candidates[i].Value; !seen[v] {
			seen[v], best = true, append(best, i)
		}
	}
	out := slices.Grow([]Scored(nil), len(best))
	for _, i := range best {
		out = append(out, candidates[i])
	}
	return out
}

// minExtraScore is the score at which a repeated field gains another value. A surplus value and a missing value
// are equally noticeable.
const minExtraScore = 0.5

// SelectValues selects the values of a field from its candidates, which ranked lists best first. It returns one list
// per selected value: the value itself, followed by its alternatives.
//
// A field normally has a single value. If spec defines a repeated field, every distinct candidate that scores at
// least minExtraScore is selected too, and the values are in page order.
func SelectValues(spec doc.FieldSpec, ranked []Scored) [][]Scored {
	if !spec.Repeated {
		return [][]Scored{ranked}
	}
	var chosen, rest []Scored
	form := func(c Scored) string { return value.CompareForm(spec.Type, c.Value) }
	for k, c := range ranked {
		if k > 0 && c.Score < minExtraScore {
			rest = append(rest, c)
			continue
		}
		same := slices.IndexFunc(chosen, func(o Scored) bool {
			return isSameOrPrefix(form(c), form(o)) || o.Row == c.Row && o.At.Overlaps(c.At)
		})
		switch {
		case same < 0:
			chosen = append(chosen, c)
		case strings.HasPrefix(form(c), form(chosen[same])+" "):
			chosen[same] = c // prefer the full name
		}
	}
	slices.SortStableFunc(chosen, func(a, b Scored) int { return cmp.Or(a.Row-b.Row, a.At.From-b.At.From) })
	out := make([][]Scored, len(chosen))
	for i, c := range chosen {
		out[i] = append([]Scored{c}, rest...)
	}
	return out
}

// isSameOrPrefix reports whether a and b are equal, or one extends the other by whole words ("PALM" and "PALM
// INC").
func isSameOrPrefix(a, b string) bool {
	return a == b || strings.HasPrefix(a, b+" ") || strings.HasPrefix(b, a+" ")
}

// IsSpellCorrected reports whether the value of a name, address or text was spell-corrected and so differs from the
// printed text.
func IsSpellCorrected(c Scored) bool {
	switch c.Type {
	case doc.Name, doc.Address, doc.Text:
		return value.Squash(value.Compact(c.Value)) != value.Squash(value.Compact(c.Raw))
	}
	return false
}

// FeaturesOf returns the features of c that do not depend on a label.
func (r *Page) FeaturesOf(c Candidate) Features {
	p := r.Layout.Pages[c.Page]
	f := Features{
		PageIndex: c.Page, Pages: len(r.Layout.Pages), WordConf: c.Conf, Cents: c.Decimals, HasSign: c.Currency != "",
		Repeats: len(r.Places(c.Type, c.Value)), First: r.first[c.Type] == c.Row, Last: r.last[c.Type] == c.Row,
	}
	if w, h := r.PageSize(p); w > 0 && h > 0 {
		f.X = float64(c.Box[0]+c.Box[2]) / 2 / float64(w)
		f.Y = float64(c.Box[1]+c.Box[3]) / 2 / float64(h)
	}
	f.Height = float64(c.Box.H()) / float64(r.Layout.Heights[c.Page])
	if n, ok := value.Minor(c.Value); ok && c.Type == doc.Money {
		f.Largest = value.Abs(n) >= r.Largest
		f.Rounded, f.Tender, f.Settled = r.rounded[n], r.Tender[n], r.account.classifyAmount(n)
		f.OnEntry = r.account.rows[c.Row]
	}
	if c.Type == doc.Date {
		f.BesideID, f.Entry = r.followsDocumentNumber(c), r.account.days[c.Value]
		f.Dated, f.Clock = f.Y < maxDateLineY && r.IsOnDateLine(c), clockPattern.MatchString(r.Layout.Rows[c.Row].Text)
	}
	return f
}

// maxDateLineY is the lowest position of a letter's date line, as a fraction of the page height. A place and date
// further down belong to a signature.
const maxDateLineY = 0.6

// clockPattern matches text that may be a time of day.
var clockPattern = pattern.New(`\d\s?[:.]\s?\d{2}`)

// LabelFeatures returns the scoring features of the candidate c as the value of the label m. rel is whether c is to the
// right of or below the label, and between is the number of other candidates between the two.
func (r *Page) LabelFeatures(m LabelMatch, c Candidate, rel Relation, between int) Features {
	f := r.FeaturesOf(c)
	f.Relation, f.Label, f.LabelLen, f.Edge, f.Between = rel, m.Sim, len(m.Form), m.Edge, between
	f.LabelForm = m.Form
	f.Strength = 1 - float64(m.Rank)/float64(max(m.Of, 1))
	if s, ok := r.strength[r.Fields[m.Field].Name][m.Form]; ok {
		f.Strength = s
	}
	if c.Type != doc.Money && c.Type != doc.Date {
		f.Strength = weight.OrderAside + (1-weight.OrderAside)*f.Strength
	}
	lb := m.Row.BoxOf(m.At)
	h := float64(max(r.Layout.Heights[c.Page], 1))
	if rel == RightOf {
		f.Edge = f.Edge || c.At.From == m.At.To
		f.Gap = float64(max(0, c.Box[0]-lb[2])) / h
	} else {
		f.Gap = float64(max(0, c.Box[1]-lb[3])) / h
	}
	return f
}
