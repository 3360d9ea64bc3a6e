package node

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// checkAssignee returns an Invalid error unless name is a role that may review, or a user or an API key that may review
// the document id.
func (n *Node) checkAssignee(ctx context.Context, name string, id doc.ID) error {
	if slices.Contains(auth.Role(name).Permissions(), auth.Review) {
		return nil
	}
	reviewers, err := n.auth.FindReviewers(name)
	if err != nil {
		return err
	}
	if len(reviewers) == 0 {
		return doc.Errorf(doc.Invalid, "%q is no user or role that may review documents: choose another assignee", name)
	}
	for _, p := range reviewers {
		if _, err := n.record.Get(accessscope.NewContext(ctx, n.auth.AccessScope(p)), id); doc.CodeOf(err) != doc.NotFound {
			return err
		}
	}
	return doc.Errorf(doc.Invalid, "the access scope of %q excludes this document: choose another assignee", name)
}
