package training

import (
	"context"
	"sync"

	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// sameVendorCases picks, for each labelled document, n other documents from the same supplier. The result is keyed
// by document ID. It takes the supplier's next n documents, wrapping around, so that each is picked equally often.
// vendor returns a document's supplier. Suppliers with n documents or fewer are left out.
func sameVendorCases(cases []eval.Case, n int, vendor func(eval.Case) string) map[string][]eval.Case {
	vendors := map[string][]eval.Case{}
	for _, c := range cases {
		if v := vendor(c); v != "" {
			vendors[v] = append(vendors[v], c)
		}
	}
	out := map[string][]eval.Case{}
	for _, cs := range vendors {
		for i, c := range cs {
			for k := 1; k <= n && n < len(cs); k++ {
				out[c.ID] = append(out[c.ID], cs[(i+k)%len(cs)])
			}
		}
	}
	return out
}

// readerWithMemory returns an extraction function for measuring how much earlier reviews help. The function
// extracts a labelled document as if a user had already confirmed other documents from the same supplier.
// confirmed maps each document's ID to those other documents.
func (m *exampleBuilder) readerWithMemory(r *reader.Reader, in extract.Input, confirmed map[string][]eval.Case) eval.Read {
	var mu sync.Mutex
	memoryFor := func(ctx context.Context, c eval.Case) (*lesson.Memory, error) {
		mu.Lock()
		defer mu.Unlock()
		lessons, err := m.buildExamples(ctx, confirmed[c.ID], nil)
		return lesson.NewMemory(m.docType, lessons), err
	}
	return func(ctx context.Context, c eval.Case) (eval.Answer, error) {
		memory, err := memoryFor(ctx, c)
		if err != nil {
			return eval.Answer{}, err
		}
		with := in
		k := in.Knowledge.Of(m.docType.Name)
		k.Memory = memory
		with.Knowledge = extract.Known{m.docType.Name: k}
		return labelledReader(r, with)(ctx, c)
	}
}
