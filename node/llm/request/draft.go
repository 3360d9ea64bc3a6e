package request

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
)

// Limits of a request for a draft.
const (
	maxDraftLines = 200
	maxDraftBytes = 12_000
	draftRoom     = 4_000 // tokens
)

// Draft returns the request for a draft of a document type. It has the description as the user typed it, and the first
// lines of the document, redacted as the policy demands. in.Finder is nil if there is no document. Errors:
// ErrNothingToSend, ErrInjection.
func Draft(ctx context.Context, in Input, description string) (doc.LLMRequest, error) {
	in.Type = doc.Type{Name: in.Type.Name, Schema: []byte("{}")} // like a schema, a draft may ask for any field
	in.Fields = []doc.FieldSpec{{Name: kindField}}
	r := &reader{Input: in, redactor: redact.New(), form: doc.CloudText}
	if in.Finder == nil && (description == "" || !in.Allows(kindField)) {
		return doc.LLMRequest{}, ErrNothingToSend
	}
	if in.Finder != nil {
		if r.selectDraftLines(); len(r.lines) == 0 {
			return doc.LLMRequest{}, ErrNothingToSend
		}
		if hasPromptInjection(in.Finder.Text()) {
			return doc.LLMRequest{}, ErrInjection
		}
	}
	q := prompt.BuildDraft(description, r.sections(ctx, r.lines))
	q.Longest, q.Sending = draftRoom, r.egressRequest()
	return q, nil
}

func (r *reader) selectDraftLines() {
	switch r.form = r.PageDisclosure(); r.form {
	case doc.CloudNever:
		return
	case doc.CloudPage, doc.CloudImage:
		r.form = doc.CloudPage
	default:
		r.mask = newMask(r.Finder, r.Result, r.Type, nil)
	}
	rows, limit := r.Finder.Text().Rows, unlimited
	limit.bytes = maxDraftBytes
	for _, l := range r.render(rows[:min(len(rows), maxDraftLines)]) {
		if isWithinPages := r.Settings.MaxPages <= 0 || l.row.Page < r.Settings.MaxPages; isWithinPages {
			r.lines = append(r.lines, l)
		}
	}
	r.lines = r.lines[:countWithin(r.lines, limit)]
}
