package learning

import (
	"slices"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// server holds the services that the handlers of CoreRoutes call.
type server struct {
	ports api.Ports
}

// CoreRoutes returns the API routes for models and accuracy targets.
func CoreRoutes(ports api.Ports) []api.Route {
	s := &server{ports: ports}
	return s.modelRoutes()
}

// modelRoutes returns the API routes for a document type's extraction models and accuracy targets.
func (s *server) modelRoutes() []api.Route {
	const base = api.Prefix + "/types/:type"
	return []api.Route{
		{
			Method: "GET", Path: base + "/models", Perm: auth.TypesRead, Handle: s.models, Answer: doc.ModelList{},
			Summary: "List a document type's models",
		},
		{
			Method: "POST", Path: base + "/train", Perm: auth.TypesWrite, Action: "model.train", Handle: s.train, Status: fiber.StatusAccepted,
			Summary: "Train a model for a document type", Answer: doc.ModelList{},
		},
		{
			Method: "POST", Path: base + "/models/:model/activate", Perm: auth.Learn, Action: "model.activate", Handle: s.activate,
			Summary: "Activate a model", Answer: doc.ModelList{},
		},
		{
			Method: "GET", Path: base + "/targets", Perm: auth.TypesRead, Handle: s.targets, Answer: doc.TargetReport{},
			Summary: "Get a document type's review setting and accuracy targets",
		},
		{
			Method: "PUT", Path: base + "/targets", Perm: auth.Learn, Action: "targets.put", Handle: s.putTargets, Body: doc.Targets{}, Answer: doc.TargetReport{},
			Summary: "Set a document type's review setting or accuracy targets",
		},
	}
}

// models responds with the extraction models of the document type in the URL path, as JSON.
func (s *server) models(c *api.Request) error {
	out, err := s.ports.Models.Models(c.Context(), c.RawParam("type"))
	if err != nil {
		return err
	}
	if !c.Principal().May(auth.Read) { // learned labels are document content; the route checks the access scope
		out.Labels = slices.DeleteFunc(out.Labels, func(l doc.LabelUse) bool { return l.Learned })
	}
	return c.JSON(out)
}

// train starts training an extraction model for the document type in the URL path, and responds with the type's
// models.
func (s *server) train(c *api.Request) error {
	out, err := s.ports.Models.Train(c.Context(), c.RawParam("type"), c.Principal().String())
	if err != nil {
		return err
	}
	return c.JSON(out)
}

// activate makes the model in the URL path the active extraction model of its document type, and responds with the
// type's models.
func (s *server) activate(c *api.Request) error {
	model, err := c.Param("model")
	if err != nil {
		return err
	}
	out, err := s.ports.Models.Activate(c.Context(), c.RawParam("type"), model, c.Principal().String())
	if err != nil {
		return err
	}
	return c.JSON(out)
}

// targets responds with the accuracy targets of the document type in the URL path, as JSON.
func (s *server) targets(c *api.Request) error {
	out, err := s.ports.Models.Targets(c.Context(), c.RawParam("type"))
	if err != nil {
		return err
	}
	return c.JSON(out)
}

// putTargets replaces the accuracy targets of the document type in the URL path with the JSON body, and responds
// with the result.
func (s *server) putTargets(c *api.Request) error {
	out, err := putAuditedTargets(c, s.ports.Models, c.RawParam("type"), *c.Input().(*doc.Targets))
	if err != nil {
		return err
	}
	return c.JSON(out)
}
