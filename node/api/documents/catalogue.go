package documents

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// catalogue is the document types by name, for titles and choices.
type catalogue struct {
	list   []doc.Type
	byName map[string]doc.Type
}

// catalogue gives all types; a person who may not see them, or a node that does
// not have them right now, still gets a page.
func (s *server) catalogue(c *api.Request) catalogue {
	k := catalogue{byName: map[string]doc.Type{}}
	if !c.Principal().May(auth.TypesRead) {
		return k
	}
	k.list, _ = s.ports.Types.List(c.Context()) // without: names instead of titles
	for _, t := range k.list {
		k.byName[t.Name] = t
	}
	return k
}

// title is what people call a type.
func (k catalogue) title(name string) string {
	if t, ok := k.byName[name]; ok && t.Title != "" {
		return t.Title
	}
	return api.Readable(name)
}

func (k catalogue) options(selected string) []ui.Option {
	var out []ui.Option
	for _, t := range k.list {
		out = append(out, ui.Option{Value: t.Name, Text: k.title(t.Name), Selected: t.Name == selected})
	}
	return out
}
