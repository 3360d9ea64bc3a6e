package review

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// maxNamedParts is the number of documents that the refusal to reject their container names.
const maxNamedParts = 5

// checkPartsDecided returns a Conflict if r is a container, and a document within it still counts. Rejecting r would
// suggest that this document is not paid.
func (s *Service) checkPartsDecided(ctx context.Context, r doc.Record) error {
	if !lifecycle.IsContainer(r) {
		return nil
	}
	var open []string
	for queue, seen := slices.Clone(r.Children), map[doc.ID]bool{}; len(queue) > 0; queue = queue[1:] {
		id := queue[0]
		if seen[id] {
			continue
		}
		seen[id] = true
		part, err := s.Records.Get(ctx, id) // an access scope includes a container only with all its parts
		switch {
		case doc.CodeOf(err) == doc.NotFound, err == nil && lifecycle.CountsInTotals(part): // NotFound: not indexed yet
			open = append(open, string(id))
		case err != nil:
			return err
		case part.ReplacedBy != "":
			continue // it was joined with a document of another file
		}
		queue = append(queue, part.Children...)
	}
	if len(open) == 0 {
		return nil
	}
	return doc.Errorf(doc.Conflict, "this file cannot be rejected, because documents in it would stay valid (%d): reject them first, beginning with %s",
		len(open), strings.Join(open[:min(len(open), maxNamedParts)], ", "))
}
