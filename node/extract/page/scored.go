package page

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Scored is a candidate with what a scorer said about it for one field.
type Scored struct {
	Candidate
	Features
	Score    float64
	Lines    []string // of an address of several, each as it is read
	Rule     float64  // what the rules said, where something learned has scored since
	Recalled bool     // memory of the vendor speaks for it
	Unaided  float64  // the score before memory of the vendor was asked
	Near     Nearness // it is read as a value that was confirmed before
	Unfit    bool     // does not have the form that the field demands
	Method   string
}

// Nearness says how a reading comes near to what was confirmed.
type Nearness int

// How near a reading comes.
const (
	NotNear    Nearness = iota // nothing like it was confirmed
	NearInPart                 // lines of it are lines of a confirmed value misread
	NearInAll                  // it is a confirmed value misread
)

// ByScorer is the method of what something learned has chosen.
const ByScorer = "scorer"

// Derived is the method of a value that is worked out of what is printed.
const Derived = "derived"

// FoundOnPage is the check that a value was found again on its page, letter by
// letter.
const FoundOnPage = "found-on-page"

// Proven is the check that a value needs no other proof: its check digits hold, three printed amounts agree, or two
// kinds of places on the page say the same.
const Proven = "proven"

// MinScore is the score under which a candidate is no answer at all. The weights are set against it.
const MinScore = 0.2

// Score scores c for spec.
func (r *Page) Score(spec doc.FieldSpec, c Candidate, f Features) Scored {
	s := Scored{Candidate: c, Features: f, Score: ruleScore(spec, c, f), Method: "label"}
	if spec.Pattern != "" && !r.fits(spec, c.Value) {
		s.Score, s.Unfit = 0, true
	}
	if f.Relation == NoLabel {
		s.Method = "layout"
	}
	return s
}

// fits says whether a value has the form that the field demands.
func (r *Page) fits(spec doc.FieldSpec, value string) bool {
	re := r.patterns[spec.Pattern]
	return re == nil || re.MatchString(value)
}

// LineValue makes a scored candidate of part of a row.
func (r *Page) LineValue(ft doc.FieldType, rw *layout.Row, at layout.Span, text string, score float64) Scored {
	read := text
	if layout.SourceOf(r.Layout.Pages[rw.Page]) == doc.FromOCR {
		switch ft {
		case doc.Name:
			read = value.RepairName(text)
		case doc.Address:
			read = value.RepairAddress(text, rw.CertainWords(at))
		}
	}
	c := textAt(rw, at)
	c.Type, c.Raw = ft, text
	c.Value, _ = value.Canonical(ft, read, r.Hints)
	return Scored{Candidate: c, Features: r.FeaturesOf(c), Score: AsRead(score, c.Conf), Method: "layout"}
}

// BestOfEach ranks candidates by score, each value once; what the rules think
// nothing of stays only for a scorer that learned.
func (r *Page) BestOfEach(in []Scored) []Scored {
	slices.SortStableFunc(in, func(a, b Scored) int { return cmp.Compare(b.Score, a.Score) })
	var out []Scored
	seen := map[string]bool{}
	for _, c := range in {
		if (c.Score > 0 || r.Wide && !c.Unfit) && !seen[c.Value] {
			seen[c.Value] = true
			out = append(out, c)
		}
	}
	return out
}

// minExtraScore is from which score on a repeated field has another value: one too many is seen, and so
// is one that is missing.
const minExtraScore = 0.5

// EachValue gives the candidates of each value of a field, the chosen one first. A repeated field has,
// besides the likeliest, all that are likelier than not and stand elsewhere, in the order of their places.
func EachValue(spec doc.FieldSpec, ranked []Scored) [][]Scored {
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
			return shortFor(form(c), form(o)) || o.Row == c.Row && o.At.Overlaps(c.At)
		})
		switch {
		case same < 0:
			chosen = append(chosen, c)
		case strings.HasPrefix(form(c), form(chosen[same])+" "):
			chosen[same] = c // the name in full
		}
	}
	slices.SortStableFunc(chosen, func(a, b Scored) int { return cmp.Or(a.Row-b.Row, a.At.From-b.At.From) })
	out := make([][]Scored, len(chosen))
	for i, c := range chosen {
		out[i] = append([]Scored{c}, rest...)
	}
	return out
}

// shortFor says whether two values name one thing: they are the same, or one goes on where the other
// ends ("PALM" and "PALM INC").
func shortFor(a, b string) bool {
	return a == b || strings.HasPrefix(a, b+" ") || strings.HasPrefix(b, a+" ")
}

// Respelled says whether a name or address was read as words of the lexicon, so
// that its value is not, letter by letter, what stands on the page.
func Respelled(c Scored) bool {
	switch c.Type {
	case doc.Name, doc.Address, doc.Text:
		return value.Squash(value.Compact(c.Value)) != value.Squash(value.Compact(c.Raw))
	}
	return false
}

// FeaturesOf gives the features of c that need no label.
func (r *Page) FeaturesOf(c Candidate) Features {
	p := r.Layout.Pages[c.Page]
	f := Features{
		PageIndex: c.Page, Pages: len(r.Layout.Pages), WordConf: c.Conf, Cents: c.Decimals, HasSign: c.Currency != "",
		Repeats: len(r.Places(c.Type, c.Value)), First: r.first[c.Type] == c.Row, Last: r.last[c.Type] == c.Row,
	}
	if w, h := r.Extent(p); w > 0 && h > 0 {
		f.X = float64(c.Box[0]+c.Box[2]) / 2 / float64(w)
		f.Y = float64(c.Box[1]+c.Box[3]) / 2 / float64(h)
	}
	f.Height = float64(c.Box.H()) / float64(r.Layout.Heights[c.Page])
	if n, ok := value.Minor(c.Value); ok && c.Type == doc.Money {
		f.Largest = value.Abs(n) >= r.Largest
		f.Rounded, f.Tender, f.Settled = r.rounded[n], r.Tender[n], r.account.says(n)
		f.OnEntry = r.account.rows[c.Row]
	}
	if c.Type == doc.Date {
		f.BesideID, f.Entry = r.besideID(c), r.account.days[c.Value]
		f.Dated, f.Clock = f.Y < datedAbove && r.Placed(c), clock.MatchString(r.Layout.Rows[c.Row].Text)
	}
	return f
}

// datedAbove is how far down its page a letter is dated at most: a place and a day further down are those of a signature.
const datedAbove = 0.6

// clock is what may be a time of day.
var clock = pattern.New(`\d\s?[:.]\s?\d{2}`)

// Labelled gives the features of c as the value of the label at m.
func (r *Page) Labelled(m LabelMatch, c Candidate, rel Relation, between int) Features {
	f := r.FeaturesOf(c)
	f.Relation, f.Label, f.LabelLen, f.Edge, f.Between = rel, m.Sim, len(m.Form), m.Edge, between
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
