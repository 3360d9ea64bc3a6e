package doctypes

import (
	"slices"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// server holds the services that the handlers of CoreRoutes call.
type server struct {
	ports api.Ports
}

// CoreRoutes returns the API routes that list, store and delete document types, and the pages that show them.
func CoreRoutes(ports api.Ports) []api.Route {
	s := &server{ports: ports}
	return slices.Concat(s.typeRoutes(), s.typePages(), s.approvalRoutes())
}

// typeRoutes returns the API routes that list, get, store and delete document types.
func (s *server) typeRoutes() []api.Route {
	const base = api.Prefix + "/types"
	return []api.Route{
		{Method: "GET", Path: base, Perm: auth.TypesRead, Handle: s.types, Summary: "List document types", Answer: []doc.Type{}},
		{Method: "GET", Path: base + "/:type", Perm: auth.TypesRead, Handle: s.getType, Summary: "Get a document type", Answer: doc.TypeFile{}},
		{
			Method: "PUT", Path: base + "/:type", Perm: auth.TypesWrite, Action: "type.put", Handle: s.putType,
			Summary: "Create or replace a document type", Body: doc.TypeFile{}, Answer: doc.TypeFile{},
		},
		{
			Method: "POST", Path: base + "/:type/diff", Perm: auth.TypesWrite, Action: "type.try", Handle: s.diffType,
			Summary: "Compare a definition with the stored type", Body: doc.TypeFile{}, Answer: doc.TypeDiff{},
		},
		{
			Method: "PUT", Path: base + "/:type/schema", Perm: auth.TypesWrite, Action: "type.put", Handle: s.putSchema,
			Summary: "Create or replace a document type from a JSON Schema", Upload: "application/schema+json", Answer: doc.Type{},
			Query: []api.Query{{
				Name: "detect", About: "The value true has the type detected even if it resembles another type, whose new documents it may then take.",
				Schema: openapi3.NewStringSchema().WithEnum("true", "false"),
			}, {
				Name: "always_ask", About: "Whether to send every document to the LLM. If omitted, the type keeps its setting.",
				Schema: openapi3.NewStringSchema().WithEnum("true", "false"),
			}},
		},
		{Method: "DELETE", Path: base + "/:type", Perm: auth.TypesWrite, Action: "type.delete", Handle: s.deleteType, Summary: "Delete a document type", Status: fiber.StatusNoContent},
	}
}

// types responds with all document types as JSON.
func (s *server) types(c *api.Request) error {
	types, err := s.ports.Types.List(c.Context())
	if err != nil {
		return err
	}
	if types == nil {
		types = []doc.Type{}
	}
	return c.JSON(types)
}

// saveType validates and stores t, and then calls afterwards, which may be nil. If t has changed and the caller may
// reprocess documents, the waiting documents that t may match are reprocessed.
func (s *server) saveType(c *api.Request, t doc.Type, afterwards func() error) error {
	if err := t.Validate(); err != nil {
		return err
	}
	before, err := s.ports.Types.Get(c.Context(), t.Name)
	changed, by := err != nil || before.Revision() != t.Revision(), c.Principal().String()
	if err := s.ports.Types.Put(c.Context(), t, by); err != nil {
		return err
	}
	if afterwards != nil {
		if err := afterwards(); err != nil {
			c.AuditDone() // the type is stored
			return err
		}
	}
	if changed && s.ports.TypeSaved != nil && c.Principal().May(auth.Retry) {
		if _, err := s.ports.TypeSaved(c.Context(), t.Name, by); err != nil {
			c.LogWarning("reprocessing for the saved type", err) // the type is stored, and the documents still wait for review
		}
	}
	return nil
}

// deleteType deletes the document type named in the URL path.
func (s *server) deleteType(c *api.Request) error {
	return s.ports.Types.Delete(c.Context(), c.RawParam("type"), c.Principal().String())
}
