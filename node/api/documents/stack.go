package documents

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/stack"
)

// summariseStack returns what became of file, or nil if file is no stack. It also returns nil unless the caller has sent
// the file, or may read all of it.
func (s *server) summariseStack(c *api.Request, file doc.Record) (*stack.Summary, error) {
	if caller := c.Principal(); !stack.IsStack(file) || !caller.May(auth.Read) && file.Sender != caller.String() {
		return nil, nil
	}
	get := func(id doc.ID) (doc.Record, error) { return s.ports.Documents.Get(c.Context(), id) }
	file, err := get(file.ID)
	if doc.CodeOf(err) == doc.NotFound {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	documents, err := stack.Documents(file, get)
	types, _ := s.ports.Types.List(c.Context()) // without them, the names serve as titles
	return new(stack.Summarise(documents, stack.Titles(types, c.LabelTranslator("")))), err
}
