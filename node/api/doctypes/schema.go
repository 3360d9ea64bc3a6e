package doctypes

import (
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typeimport"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// putSchema converts the JSON Schema in the body to the type named in the path, stores it and responds with it.
func (s *server) putSchema(c *api.Request) error {
	_, content, err := c.File(jsonschema.MaxSize)
	if err != nil {
		return err
	}
	o := typeimport.Options{Name: strings.Clone(c.RawParam("type")), Detect: c.Query("detect") == "true"}
	switch value := c.Query("always_ask"); value {
	case "":
	case "true", "false":
		o.AlwaysAsk = new(value == "true")
	default:
		return doc.Errorf(doc.Invalid, "always_ask is %q: use true or false", value)
	}
	all, err := s.ports.Types.List(c.Context())
	if err != nil {
		return err
	}
	imported, err := typeimport.ParseSchema(content, all, o)
	if err != nil {
		return err
	}
	p, err := s.saveFile(c, imported.File)
	if err != nil {
		return err
	}
	return c.JSON(p.saved)
}
