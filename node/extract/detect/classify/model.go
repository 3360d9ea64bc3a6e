package classify

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"math"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/linear"
)

// Classes is a learned model that tells document types apart: a multinomial
// logistic regression over the shape of the page, the words on it, and how well
// each type's own words fit, whose confidence was calibrated on documents of
// vendors that did not train it.
type Classes struct {
	Names       []string  `json:"names"`       // the types it learned; anything else is judged by Match
	Temperature float64   `json:"temperature"` // by which log-odds are divided; above 1: less sure
	Match       []float64 `json:"match"`       // weights of what a type's own words say, see matchNames
	// Weights of each type of Names against "none of these": first a constant,
	// then the shape, then the matches of Names, then Words.
	Weights [][]float64 `json:"weights"`
	Words   []string    `json:"words"`
}

//go:generate go run ../../../../lab/models/classes -out classes.json

//go:embed classes.json
var classesJSON []byte

// shippedClasses is the model that comes with the program.
var shippedClasses = sync.OnceValue(func() *Classes {
	m, err := Parse(classesJSON)
	if err != nil {
		panic("kind: built-in document type model: " + err.Error()) // a broken build, found by the package's tests
	}
	return m
})

// Parse reads a model and checks that its parts fit together and this
// program; errors are of code Invalid.
func Parse(b []byte) (*Classes, error) {
	var m Classes
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&m); err != nil {
		return nil, doc.Errorf(doc.Invalid, "document type model: %w", err)
	}
	if len(m.Match) != len(matchNames) || len(m.Weights) != len(m.Names) || !(m.Temperature > 0) {
		return nil, doc.Errorf(doc.Invalid, "document type model: incompatible version or truncated file")
	}
	for i, w := range m.Weights {
		if len(w) != m.inputs() {
			return nil, doc.Errorf(doc.Invalid, "document type model: %s has %d weights, want %d", m.Names[i], len(w), m.inputs())
		}
	}
	return &m, nil
}

// inputs is how many numbers describe a document to the model.
func (m *Classes) inputs() int { return 1 + len(shapeNames) + len(m.Names) + len(m.Words) }

// matchScale brings log-odds of matches to the size of the other inputs.
const matchScale = 4

// describe gives the inputs of the model for a document.
func (m *Classes) describe(s *features, matches []float64, types []doc.Type) []float64 {
	x := append(make([]float64, 0, m.inputs()), 1)
	x = append(x, s.shapeFeatures()...)
	for _, name := range m.Names {
		if i := indexOf(types, name); i >= 0 {
			x = append(x, min(max(matches[i]/matchScale, -linear.Cap), linear.Cap))
		} else {
			x = append(x, -1) // a type that this node does not have speaks for nothing
		}
	}
	var known float64
	for _, w := range m.Words {
		known += linear.Flag(s.words[w])
	}
	// A long document has many words, and is not the surer for it.
	for _, w := range m.Words {
		x = append(x, linear.Flag(s.words[w])*(3/math.Sqrt(9+known)))
	}
	return x
}
