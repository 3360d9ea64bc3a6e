package egress

import (
	"errors"

	"github.com/recto-edge/recto/node/doc"
)

// ErrErased is the cause of the refusal to send an erased document.
var ErrErased = errors.New("the LLM request was not sent, because the document is erased")

// checkNotErased returns a Forbidden error if the document id, which may be empty, has been erased.
func (g *Gate) checkNotErased(id doc.ID) error {
	if id == "" || g.cfg.Gone == nil || !g.cfg.Gone(id) {
		return nil
	}
	return &doc.Error{Code: doc.Forbidden, Detail: doc.DetailCloudPolicy, Message: ErrErased.Error(), Err: ErrErased}
}
