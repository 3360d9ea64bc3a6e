package training

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

// writeResults writes each document's extraction result to path as JSON lines. Timings are omitted, so that two
// builds with the same results write identical files.
func writeResults(path string, outcomes []eval.Outcome) error {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	for _, x := range outcomes {
		line := struct {
			ID     string      `json:"id"`
			Result *doc.Result `json:"result,omitempty"`
			Error  string      `json:"error,omitempty"`
		}{ID: x.ID}
		if x.Err != nil {
			line.Error = x.Err.Error()
		} else {
			res := x.Result
			res.TimingsMS = nil
			line.Result = &res
		}
		if err := enc.Encode(line); err != nil {
			return fmt.Errorf("write results: %w", err)
		}
	}
	return durable.WriteFile(path, &b)
}
