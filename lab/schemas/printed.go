package main

import (
	_ "embed"
	"encoding/json"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
)

// printedLabelsJSON holds the labels printed on some DocuBench documents, by document and field, because the
// schemas use other words. An LLM that had seen the ground truth wrote them, so figures measured with them are
// optimistic compared with unseen documents.
//
//go:embed docubench.json
var printedLabelsJSON []byte

// fieldOverride holds the labels, hint and type that someone looking at the document would specify for a field.
type fieldOverride struct {
	Labels  []string                 `json:"labels"`
	Hint    string                   `json:"hint"`
	Type    doc.FieldType            `json:"type"`
	Columns map[string]fieldOverride `json:"columns"`
}

// applyPrintedLabels updates fs with the labels printed on document id, where they were recorded.
func applyPrintedLabels(id string, fs []doc.FieldSpec) error {
	var all map[string]map[string]fieldOverride
	if err := json.Unmarshal(printedLabelsJSON, &all); err != nil {
		return fmt.Errorf("read printed labels: %w", err)
	}
	applyOverrides(all[id], fs)
	return nil
}

// applyOverrides copies the labels, hints and types in known to the fields of the same name, including table
// columns.
func applyOverrides(known map[string]fieldOverride, fs []doc.FieldSpec) {
	for i := range fs {
		c, ok := known[fs[i].Name]
		if !ok {
			continue
		}
		applyOverrides(c.Columns, fs[i].Columns)
		fs[i].Hint = c.Hint
		if len(c.Labels) > 0 {
			fs[i].Labels = c.Labels
		}
		if c.Type != "" {
			fs[i].Type = c.Type
		}
	}
}
