package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/derive"
)

// updateDerived makes the values that the rules derived follow the model's values. extracted holds the fields before the
// response was merged. An amount that the model read too counts as printed. An imported type has exactly the model's values.
func (m *merger) updateDerived(extracted []doc.Field) {
	if m.isImported() {
		return
	}
	extracted = slices.Clone(extracted)
	for i, f := range extracted {
		if a, ok := m.answers[f.Name]; ok && f.Type == doc.Money && a.Value == f.Value {
			extracted[i] = doc.Field{Name: f.Name, Value: f.Value}
		}
	}
	derive.Update(m.document.Type, extracted, &m.out)
}
