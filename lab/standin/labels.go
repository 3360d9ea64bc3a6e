package main

import (
	"path/filepath"

	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// loadLabels reads the ground truth of a folder, using the field names of the built-in types.
func loadLabels(dir string) (llmtest.Labels, error) {
	cases, err := eval.Load(dir)
	if err != nil {
		return nil, err
	}
	out := llmtest.Labels{}
	for _, c := range cases {
		out[filepath.Base(dir)+"/"+c.ID] = labelsOfCase(c)
	}
	return out, nil
}

// labelsOfCase returns the single-valued ground truth of c, keyed by the field names of the built-in types.
func labelsOfCase(c eval.Case) map[string]string {
	labels := map[string]string{}
	for name, raw := range c.Labels {
		values, ok := eval.Values(raw)
		if !ok || len(values) > 1 {
			continue // tables and repeated fields are never sent to an LLM
		}
		for _, t := range types.Shipped() {
			if spec, ok := t.Meant(name); ok {
				labels[spec.Name] = append(values, "")[0]
			}
		}
	}
	return labels
}
