// Package kind says which type a document is of: invoice, receipt, one that an admin added.
//
// Shipped types are known by a learned model (classes.json, made by models/classes), others by
// their own keywords and labels. The confidence is calibrated, and a document that is none of
// the types is called Generic instead of being pressed into the nearest.
package kind

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/linear"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// Generic is the name of the type that anything can be.
const Generic = "generic"

// Verdict is what a document was recognised as.
type Verdict struct {
	Type       string  // Generic when no type fits; "" when there is no type to choose
	Confidence float64 // calibrated probability that Type is right, 0..1
	// Closest is the type that fits best among those that are not generic, and
	// Closeness the probability that the document is one: what a person wants to
	// know of a document that is none of them, or only perhaps one.
	Closest   string
	Closeness float64
}

// Sure is the confidence from which a recognised type needs no look. On
// held-back documents of vendors never seen, 99 in 100 types this sure are right;
// docs/benchmarks.md has the figure.
const Sure = 0.9

// Trained says whether a type is one of those that documents taught to recognise. Any other is known by its own words.
func Trained(name string) bool { return slices.Contains(shippedClasses().Names, name) }

// Classify says which of types a reading most likely is. Shipped types are known
// by a learned model, types that an admin added by their own keywords and labels,
// and both are weighed against the document being none of them.
func Classify(reading doc.Reading, types []doc.Type) Verdict {
	return shippedClasses().Classify(reading, types)
}

// Classify is the function of that name with a model other than the shipped one.
func (m *Classes) Classify(reading doc.Reading, types []doc.Type) Verdict {
	known := slices.DeleteFunc(slices.Clone(types), func(t doc.Type) bool { return t.Name == Generic || Files(t) }) // a notice is told by its heading: see PaperOf
	generic := indexOf(types, Generic) >= 0
	switch {
	case len(known) == 0 && generic:
		return Verdict{Type: Generic, Confidence: 1}
	case len(known) == 0:
		return Verdict{}
	}
	reading, _ = layout.Straight(reading)
	s := featuresOf(layout.Of(reading))
	if len(s.rows) == 0 && generic { // nothing was read: nothing speaks for any type
		return Verdict{Type: Generic, Confidence: undecided}
	}
	p, none := m.probabilities(s, known)
	best := slices.Index(p, slices.Max(p))
	v := Verdict{Type: known[best].Name, Confidence: value.Rounded(p[best]), Closest: known[best].Name, Closeness: value.Rounded(p[best])}
	if none >= p[best] && generic {
		v.Type, v.Confidence = Generic, value.Rounded(none)
	}
	if indexOf(known, invoice) >= 0 && v.Type != invoice && s.headedInvoice() {
		v = Verdict{Type: invoice, Confidence: headed, Closest: invoice, Closeness: headed}
	}
	return v
}

const (
	invoice   = "invoice"
	headed    = 0.7 // confidence in it where only the heading says so: too little to need no look
	undecided = 0.5 // confidence in a type for and against which nothing speaks
)

// sheetCells are cells side by side that no till has room for.
const sheetCells = 5

// headedInvoice says whether a sheet is headed as an invoice in another language than English, in which the model learned when
// a receipt is. Tills print such words over their slips too, which have no table of many columns.
func (s *features) headedInvoice() bool {
	return !s.words[invoice] && slices.ContainsFunc(s.rows, func(r *layout.Row) bool { return len(r.Cells) >= sheetCells }) && slices.ContainsFunc(s.rows, func(r *layout.Row) bool {
		return r.Page == s.rows[0].Page && r.Box[3] < s.l.Pages[r.Page].Height/2 && slices.ContainsFunc(r.Cells, func(c layout.Span) bool {
			return locale.Is("invoices", r.TextOf(c))
		})
	})
}

// probabilities gives for each type that the document is one, and that it is none
// of them.
func (m *Classes) probabilities(s *features, types []doc.Type) (p []float64, none float64) {
	matches := m.matches(s, types)
	learned := linear.LogOdds(m.Weights, m.describe(s, matches, types))
	z := append(matches, learned[0]) // a type nobody trained: its own words decide
	for k, name := range m.Names {
		if i := indexOf(types, name); i >= 0 {
			z[i] = learned[k+1]
		} else {
			z = append(z, learned[k+1]) // what the model knows and this node has no type for is none of its types
		}
	}
	all := linear.Softmax(z, m.Temperature)
	for _, v := range all[len(types):] {
		none += v
	}
	return all[:len(types)], none
}

func indexOf(types []doc.Type, name string) int {
	return slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == name })
}
