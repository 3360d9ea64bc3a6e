package reader

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// DefaultTarget is the accuracy target for accepted values until an admin changes it: at most 4 errors in 100,
// with 90% confidence. The training documents of the built-in models support no tighter bound for unseen
// suppliers, although fewer values were wrong: 1 in 100 requires 230 suppliers without an error. An organisation's
// own reviews can support a tighter bound.
var DefaultTarget = trust.Target{Precision: 0.96, Delta: 0.1, Apart: true}

// RulesOnly is the model file name that selects no model at all.
const RulesOnly = "none"

// LoadKnowledge returns the extraction models for running outside a server node. By default these are the built-in
// models. file is the optional path of a model file, which replaces the built-in model for the same document type.
// If file is the constant RulesOnly, LoadKnowledge returns no models.
func LoadKnowledge(file string) (extract.Knowledge, error) {
	out := modelSet{}
	if file == RulesOnly {
		return out, nil
	}
	for name, b := range types.Models() {
		out[name] = lazyModel{lesson.ModelDigest(name, b), sync.OnceValue(func() lesson.Knowledge {
			known, err := loadBuiltInModel(name, b)
			if err != nil {
				panic(fmt.Sprintf("reader: the shipped model for %s: %v", name, err)) // a broken build; the package's tests catch it
			}
			return known
		})}
	}
	if file == "" {
		return out, nil
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, doc.Errorf(doc.NotFound, "read model: %w", err)
	}
	m, err := lesson.DecodeModel(b)
	if err != nil {
		return nil, err
	}
	known := lesson.Know(m, nil, DefaultTarget)
	out[m.Type] = lazyModel{m.Digest(), func() lesson.Knowledge { return known }}
	return out, nil
}

// storedCalibration holds a lesson.Fitted for each built-in model, by document type. TestStoredCalibration writes it.
//
//go:embed calibration.json
var storedCalibration []byte

// loadBuiltInModel decodes the model file of a document type, with its stored calibration.
func loadBuiltInModel(typeName string, file []byte) (lesson.Knowledge, error) {
	var fitted map[string]lesson.Fitted
	if err := json.Unmarshal(storedCalibration, &fitted); err != nil {
		return lesson.Knowledge{}, fmt.Errorf("decode the stored calibration: %w", err)
	}
	return fitted[typeName].Load(file, DefaultTarget)
}

// modelSet holds the models by document type name. Each model is loaded when a document first needs it.
type modelSet map[string]lazyModel

// lazyModel is a model's digest and a function that loads the model.
type lazyModel struct {
	digest string
	load   func() lesson.Knowledge
}

// Of returns the extraction model for a document type, loading it on first use, or the zero value if the type has
// none. It implements extract.Knowledge.
func (m modelSet) Of(typeName string) lesson.Knowledge {
	if one, ok := m[typeName]; ok {
		return one.load()
	}
	return lesson.Knowledge{}
}

// MemoryOf returns nil, because a modelSet has no confirmed layouts. Type detection then loads no model.
func (modelSet) MemoryOf(string) *lesson.Memory { return nil }

// Models returns the digest of the extraction model for a document type without loading it, or nil if the type has
// none. It implements extract.Knowledge.
func (m modelSet) Models(typeName string) []string {
	if one, ok := m[typeName]; ok {
		return []string{one.digest}
	}
	return nil
}
