package service

import (
	"context"
	"crypto/sha256"
	"errors"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/typedraft"
)

const maxDraftDescription = 4000 // characters

// draftTimeout is how long the page for a new document type waits for a model. A CPU needs one or two minutes for
// a page.
const draftTimeout = 3 * time.Minute

// errDraftTimeout is the cancellation cause when draftTimeout expires. It marks the timeout as not being a failure
// of the model.
var errDraftTimeout = errors.New("timed out waiting for the model")

// DraftType has a model draft a document type from a user's description, from the document d, or from both. Without a
// document, d has only a type and a channel for the policy. The request is logged and charged, but its body is not retained.
func (s *Service) DraftType(ctx context.Context, d fill.Document, description string) (typedraft.Draft, error) {
	switch description = strings.TrimSpace(description); {
	case utf8.RuneCountInString(description) > maxDraftDescription:
		return typedraft.Draft{}, doc.Errorf(doc.Invalid, "the description has more than %d characters: shorten it", maxDraftDescription)
	case d.Words == nil && description == "":
		return typedraft.Draft{}, doc.Errorf(doc.Invalid, "there is nothing to draft from: choose a document, or describe the fields")
	case d.Words == nil: // the egress log identifies all content by its digest
		d.Record.ID = doc.IDFromDigest(sha256.Sum256([]byte(description)))
	}
	ctx, cancel := context.WithTimeoutCause(egress.WithoutBodies(ctx), draftTimeout, errDraftTimeout)
	defer cancel()
	answer, err := s.filler.Draft(ctx, d, description)
	if err != nil {
		return typedraft.Draft{}, err
	}
	t, err := typedraft.FromModel(answer.Draft)
	return typedraft.Draft{Type: t, Model: answer.Model, Redacted: answer.Redacted}, err
}
