package doctypes

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// putSchema converts the JSON Schema in the body to the type named in the path, stores it and responds with it.
func (s *server) putSchema(c *api.Request) error {
	_, content, err := c.File(jsonschema.MaxSize)
	if err != nil {
		return err
	}
	t, err := jsonschema.Convert(content, c.RawParam("type"))
	if err != nil {
		return err
	}
	all, err := s.ports.Types.List(c.Context())
	if err != nil {
		return err
	}
	t = jsonschema.KeepSettings(t, all)
	if c.Query("detect") != "true" {
		t, _ = jsonschema.ProtectOtherTypes(t, all)
	}
	switch value := c.Query("always_ask"); value {
	case "":
	case "true", "false":
		t.AlwaysAsk = value == "true"
	default:
		return doc.Errorf(doc.Invalid, "always_ask is %q: use true or false", value)
	}
	if err := s.saveType(c, t, nil); err != nil {
		return err
	}
	return c.JSON(t)
}
