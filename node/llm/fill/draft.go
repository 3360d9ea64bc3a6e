package fill

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/request"
)

// Draft is a model's draft of a document type.
type Draft struct {
	prompt.Draft
	Model    string
	Redacted bool // text of the document was withheld
}

// Draft has a model draft a document type from a description and from d, whose Words is nil if there is no document. If
// no model may see the document, only the description is sent. Responses are not cached.
func (a *Filler) Draft(ctx context.Context, d Document, description string) (Draft, error) {
	maySend := d.Words != nil && !d.WithoutModel
	d.WithoutModel = false // the description may still be sent
	c, err := a.newSession(d)
	switch {
	case err != nil:
		return Draft{}, err
	case len(c.providers()) == 0:
		return Draft{}, doc.Errorf(doc.Invalid, "no language model is enabled: set one up, or add the fields yourself")
	case maySend && c.loadWords(ctx):
		if draft, err := c.draft(ctx, description); !errors.Is(err, request.ErrNothingToSend) {
			return draft, err
		}
	}
	c.finder = nil
	draft, err := c.draft(ctx, description)
	if errors.Is(err, request.ErrNothingToSend) {
		err = doc.Errorf(doc.Invalid,
			"the privacy rules do not allow this request, or the document has no text: check the rules, or add the fields yourself")
	}
	draft.Redacted = d.Words != nil
	return draft, err
}

// draft asks the models that the policy allows until one answers, and otherwise returns the first failure.
func (c *session) draft(ctx context.Context, description string) (Draft, error) {
	var failure error
	for _, p := range c.providers() {
		in := c.input(p)
		in.Why = "draft of a document type"
		q, err := request.Draft(ctx, in, description)
		if errors.Is(err, request.ErrInjection) {
			return Draft{}, doc.Errorf(doc.Invalid,
				"the document was not sent, because it contains instructions for a language model: choose another document")
		} else if err != nil {
			continue
		}
		draft := Draft{Model: p.Model, Redacted: len(q.Sending.Redacted) > 0}
		response, err := c.cfg.Model.Send(ctx, p, q)
		if err == nil {
			err = json.Unmarshal([]byte(response.Text), &draft.Draft)
		}
		if err == nil {
			return draft, nil
		}
		c.cfg.Logger.Warn("cannot draft a document type", "provider", p.Name, "error", err)
		if failure == nil {
			failure = doc.Errorf(doc.Invalid, "%s could not draft the fields: %s", p.Model, userMessage(err))
		}
	}
	return Draft{}, cmp.Or(failure, request.ErrNothingToSend)
}
