package documents

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
)

// reviewRoutes returns the API routes that review a document, compare models on it, and erase it.
func (s *server) reviewRoutes() []api.Route {
	const base = api.Prefix + "/documents/:id"
	return []api.Route{
		{
			Method: "POST", Path: base + "/review", Perm: auth.Review, Action: "document.review", Handle: s.review,
			Summary: "Correct or approve a document", Body: doc.Correction{}, Answer: doc.Record{}, Query: []api.Query{api.ViewParameter()},
			Params: []openapi.Parameter{{
				Name: fiber.HeaderIfMatch, In: openapi3.ParameterInHeader, Schema: openapi3.NewStringSchema().WithMaxLength(32),
				About: "Revision that was reviewed, as an alternative to revision in the body. The request fails with 409 if a newer one exists.",
			}},
		},
		{
			Method: "POST", Path: base + "/compare", Perm: auth.Review, Action: "document.compare", Handle: s.compare,
			Summary: "Compare models on a document", Body: CompareRequest{}, Answer: doc.Comparison{},
		},
		{
			Method: "DELETE", Path: base, Perm: auth.Erase, Action: "document.erase", Handle: s.erase,
			Summary: "Erase a document", Answer: doc.Record{},
			Query: []api.Query{{
				Name: "list_related", Schema: openapi3.NewBoolSchema(),
				About: "If false, the response does not list the related documents. That is faster if you erase many parts of one file.",
			}},
		},
		{
			Method: "GET", Path: base + "/erasure", Perm: auth.Erase, Handle: s.previewErasure,
			Summary: "Preview the erasure of a document", Answer: doc.ErasurePreview{},
		},
	}
}

// review applies the corrections or approval in the JSON body to the document in the URL path, and responds with
// the updated record. The If-Match header may name the revision that was reviewed.
func (s *server) review(c *api.Request) error {
	in := c.Input().(*doc.Correction)
	if tag := strings.Trim(strings.TrimPrefix(c.Header(fiber.HeaderIfMatch), "W/"), `" `); tag != "" {
		n, err := strconv.ParseUint(tag, 10, 64)
		if err != nil || in.Revision != 0 && in.Revision != n {
			return doc.Errorf(doc.Invalid, "If-Match: use the number of the revision you reviewed; it must match the revision in the body, if there is one")
		}
		in.Revision = n
	}
	rec, err := s.ports.Reviews.Review(review.WithAudit(c.Context(), c.ReopenDocument), c.DocumentID(), *in, c.Principal().String())
	if err != nil {
		return err
	}
	c.SetAuditDetail(strings.TrimSpace(listReviewedFields(in) + " " + review.AuditOverrulings(rec)))
	c.SetHeader(fiber.HeaderETag, strconv.Quote(strconv.FormatUint(rec.Revision, 10)))
	return respondInView(c, rec)
}

// listReviewedFields returns the names of the fields and tables that a correction sets, without their values.
// It also names the statement that the last page is not needed.
func listReviewedFields(in *doc.Correction) string {
	names := slices.Collect(maps.Keys(in.Fields))
	names = slices.AppendSeq(names, maps.Keys(in.Values))
	names = slices.AppendSeq(names, maps.Keys(in.Rows))
	slices.Sort(names)
	if in.LastPageNotNeeded {
		names = append(names, review.AuditLastPage)
	}
	return strings.Join(names, " ")
}

// CompareRequest is the body of POST /documents/{id}/compare.
type CompareRequest struct {
	Models []string `json:"models"` // digests, "live", "shipped" or "rules"
}

// compare compares the extraction models listed in the JSON body on the document in the URL path, and responds
// with the comparison.
func (s *server) compare(c *api.Request) error {
	out, err := s.ports.Reviews.Compare(c.Context(), c.DocumentID(), c.Input().(*CompareRequest).Models)
	if err != nil {
		return err
	}
	return c.JSON(out)
}

// previewErasure responds with the other documents that contain pages of the document in the URL path.
func (s *server) previewErasure(c *api.Request) error {
	preview, err := s.ports.PreviewErasure(c.Context(), c.DocumentID())
	if err != nil {
		return err
	}
	return c.JSON(preview)
}

// erase erases the document in the URL path and responds with the record that remains.
func (s *server) erase(c *api.Request) error {
	var related doc.ErasurePreview
	var lookupErr error
	if isWanted, err := strconv.ParseBool(c.Query("list_related")); (isWanted || err != nil) && s.ports.ListRelated != nil {
		related, lookupErr = s.ports.ListRelated(c.Context(), c.DocumentID()) // first, because the tombstone loses most links
	}
	before, _ := s.ports.Documents.Get(c.Context(), c.DocumentID()) // Erase reports any error
	rec, err := s.ports.Reviews.Erase(c.Context(), c.DocumentID(), c.Principal().String())
	if c.AuditIfChanged(before.State != doc.StateErased, err) != nil {
		return err
	}
	rec.SharesPagesWithHidden = related.SharesPagesWithHidden
	for _, d := range related.SharesPagesWith {
		rec.SharesPagesWith = append(rec.SharesPagesWith, d.ID)
	}
	for _, d := range related.Duplicates {
		rec.RemainingDuplicates = append(rec.RemainingDuplicates, d.ID)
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
	return c.JSON(rec)
}
