package documents

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// previewErasure responds with the other documents that contain pages of the document in the URL path.
func (s *server) previewErasure(c *api.Request) error {
	preview, err := s.ports.PreviewErasure(c.Context(), c.DocumentID())
	if err != nil {
		return err
	}
	return c.JSON(preview)
}

// erase erases the document in the URL path and responds with the record that remains. If other documents contain its
// pages, the request must state whether to keep them.
func (s *server) erase(c *api.Request) error {
	ctx, id, choice := c.Context(), c.DocumentID(), doc.RelatedChoice(c.Query("related"))
	before, _ := s.ports.Documents.Get(ctx, id) // Erase reports any error
	isErased := before.State == doc.StateErased
	related, lookupErr := s.findRelated(c, choice) // first, because the tombstone loses most links
	switch {
	case choice == doc.KeepRelated, choice == "" && isErased, related.Blocked != nil: // Erase reports what blocks it
	case lookupErr != nil:
		return lookupErr
	case choice == doc.EraseRelated:
		return s.eraseWithRelated(c, related)
	case related.HasRelated():
		return choiceError(related)
	}
	rec, err := s.ports.Reviews.Erase(ctx, id, c.Principal().String())
	if c.AuditIfChanged(!isErased, err) != nil {
		return err
	}
	if lookupErr != nil {
		c.LogWarning("related documents", lookupErr)
		rec.Reason = cmp.Or(rec.Reason, &doc.Error{
			Code: doc.Unavailable, Message: "other documents may contain its pages, which could not be checked: erase it again",
		})
	}
	if rec.Reason != nil { // some of its data remains
		c.SetAuditDetail(rec.Reason.Message)
	}
	return c.JSON(withRemaining(rec, related))
}

// findRelated returns the related documents of the document in the URL path, unless the request has no use for them.
func (s *server) findRelated(c *api.Request, choice doc.RelatedChoice) (doc.ErasurePreview, error) {
	isListed, err := strconv.ParseBool(c.Query("list_related"))
	switch {
	case s.ports.ListRelated == nil, choice == doc.KeepRelated && err == nil && !isListed:
		return doc.ErasurePreview{}, nil
	case choice == doc.KeepRelated:
		return s.ports.ListRelated(c.Context(), c.DocumentID())
	}
	return s.ports.PreviewErasure(c.Context(), c.DocumentID())
}

// eraseWithRelated erases the document in the URL path and the documents that contain its pages, each with its own
// checks and audit event. The response lists those that remain.
func (s *server) eraseWithRelated(c *api.Request, related doc.ErasurePreview) error {
	var own doc.Record
	var ownErr error
	for _, id := range related.ErasureOrder(c.DocumentID()) {
		var rec doc.Record
		err := c.ChangeDocument(id, func() (err error) {
			c.SetAuditDetail("")
			if rec, err = s.ports.Reviews.Erase(c.Context(), id, c.Principal().String()); err == nil && rec.Reason != nil {
				c.SetAuditDetail(rec.Reason.Message)
			}
			return err
		})
		switch {
		case id == c.DocumentID():
			own, ownErr = rec, err
		case err == nil:
			related.SharesPagesWith = slices.DeleteFunc(related.SharesPagesWith, func(d doc.RelatedDocument) bool { return d.ID == id })
		}
		if err != nil && doc.CodeOf(err) != doc.Conflict { // a Conflict, such as a legal hold, concerns one document
			return err
		}
	}
	if ownErr != nil {
		return ownErr
	}
	return c.JSON(withRemaining(own, related))
}

// withRemaining returns the tombstone with the IDs of the related documents.
func withRemaining(tombstone doc.Record, related doc.ErasurePreview) doc.Record {
	tombstone.SharesPagesWithHidden = related.SharesPagesWithHidden
	for _, d := range related.SharesPagesWith {
		tombstone.SharesPagesWith = append(tombstone.SharesPagesWith, d.ID)
	}
	for _, d := range related.Duplicates {
		tombstone.RemainingDuplicates = append(tombstone.RemainingDuplicates, d.ID)
	}
	return tombstone
}

// choiceError returns the refusal of an erasure that would leave the related documents behind.
func choiceError(related doc.ErasurePreview) error {
	const maxNamed = 10
	var names []string
	all := slices.Concat(related.SharesPagesWith, related.Duplicates)
	for _, d := range all[:min(len(all), maxNamed)] {
		names = append(names, string(d.ID))
	}
	if more := len(all) - len(names) + related.SharesPagesWithHidden; more > 0 {
		names = append(names, fmt.Sprintf("%d not named", more))
	}
	return &doc.Error{Code: doc.Conflict, Detail: doc.DetailRelatedDocuments, Message: fmt.Sprintf(
		"the document was not erased, because other documents contain its pages (%s): add related=erase or related=keep", strings.Join(names, ", "))}
}
