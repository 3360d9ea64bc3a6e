package node

import (
	"fmt"

	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/sys/container"
)

// restoreName keeps the node's previous name if none is configured and the host name is a container ID. Otherwise
// recreating the container would rename the node.
func (n *Node) restoreName() (err error) {
	if n.cfg.Cluster.Name != "" || !container.IsID(n.cfg.Address().DisplayName()) {
		return nil
	}
	if n.cfg.Cluster.Name, err = membership.StoredName(n.cfg.Data, n.id.Node); err != nil {
		return fmt.Errorf("read the node's name: %w", err)
	}
	return nil
}
