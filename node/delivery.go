package node

import (
	"context"
	"fmt"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/store/record"
)

const (
	// pathUndelivered is the route on which the leader asks another node about a deliveryQuery. It must not change.
	pathUndelivered = "/undelivered"
	// deliveryTimeout limits the queries about one document.
	deliveryTimeout = 30 * time.Second
	// batchesDestination names the export batches in the retention status.
	batchesDestination = "export batches"
)

// deliveryQuery asks a node whether its connection of one kind has yet to deliver a revision.
type deliveryQuery struct {
	Kind     string          `json:"kind"`
	Document doc.ID          `json:"document"`
	At       record.Position `json:"at"` // of the revision
}

// undelivered returns a destination that has not received the revision r, such as "webhook erp", or "" if all have. If
// a destination cannot be queried, undelivered returns it with the error.
func (n *Node) undelivered(ctx context.Context, r doc.Record) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	at, err := n.record.PositionOf(ctx, r.ID)
	if err != nil {
		return "", err
	}
	for _, k := range n.kinds {
		if _, ok := k.Connection.(connect.Destination); !ok {
			continue
		}
		q := deliveryQuery{Kind: k.Name, Document: r.ID, At: at}
		system, err := n.answerDeliveryQuery(ctx, q)
		if system != "" {
			return k.Name + " " + system, err
		}
		if err != nil {
			return "", err
		}
		if _, onEveryNode := k.Connection.(connect.Follower); onEveryNode && len(k.Statuses(ctx)) > 0 {
			if destination, err := n.undeliveredElsewhere(ctx, q); destination != "" {
				return destination, err
			}
		}
	}
	if sink, err := n.record.LaggingSink(ctx, r); sink != "" {
		return sink, err
	}
	if awaited, err := n.batches.Awaits(ctx, r); awaited || err != nil {
		return batchesDestination, err
	}
	return "", nil
}

// undeliveredElsewhere sends q to all other nodes, and returns the first destination that one of them still has to
// serve. A node that does not respond may be the only one that owes a delivery.
func (n *Node) undeliveredElsewhere(ctx context.Context, q deliveryQuery) (string, error) {
	for _, m := range n.members.Control().Members() {
		if m.ID == n.id.Node || m.State == cluster.Removed {
			continue
		}
		var system string
		if err := n.members.Post(ctx, m.ID, pathUndelivered, q, 1<<10, &system); err != nil {
			return q.Kind, fmt.Errorf("ask the node %s about its deliveries: %w", m.ID, err)
		}
		if system != "" {
			return q.Kind + " " + system, nil
		}
	}
	return "", nil
}

// answerDeliveryQuery returns the system to which this node has yet to deliver the revision that q names, or "".
func (n *Node) answerDeliveryQuery(ctx context.Context, q deliveryQuery) (string, error) {
	if err := n.record.Wait(ctx, q.At.Seq); err != nil {
		return "", err
	}
	r, err := n.record.Get(ctx, q.Document)
	if err == nil {
		err = n.record.WaitIndexed(ctx, r.ID, r.Revision) // until the connections have been notified of r
	}
	if err != nil {
		return "", err
	}
	for _, k := range n.kinds {
		if destination, ok := k.Connection.(connect.Destination); ok && k.Name == q.Kind {
			return destination.Undelivered(ctx, r, q.At)
		}
	}
	return "", nil
}

// registerDeliveryHandler lets the leader ask this node about its deliveries.
func (n *Node) registerDeliveryHandler() {
	n.members.Handle("POST "+pathUndelivered, membership.Answering(n.answerDeliveryQuery))
}

// reportRetained adds to the reason of a tombstone what the connected systems keep of the erased document.
func (n *Node) reportRetained(ctx context.Context, tombstone *doc.Record) {
	for _, k := range n.kinds {
		retainer, ok := k.Connection.(connect.Retainer)
		if !ok {
			continue
		}
		if reason := retainer.Retained(ctx, *tombstone); tombstone.Reason == nil {
			tombstone.Reason = reason
		} else if reason != nil {
			tombstone.Reason.Message += "; " + reason.Message
			if until := tombstone.Reason.Until; until != nil && (reason.Until == nil || reason.Until.After(*until)) {
				tombstone.Reason.Until = reason.Until
			}
		}
	}
}

// pendingReason returns one reason why the erasure of a document is not complete, or nil. It does not block.
func (n *Node) pendingReason(id doc.ID) *doc.Error {
	reason := n.record.PendingReason(id)
	for _, k := range n.kinds {
		if tracker, ok := k.Connection.(connect.ErasureTracker); ok && reason == nil {
			reason = tracker.PendingReason(id)
		}
	}
	return reason
}

// incompleteErasures returns the erased documents of which the store or a connected system keeps something, and until
// when. The time is zero if it is unknown.
func (n *Node) incompleteErasures(ctx context.Context) (map[doc.ID]time.Time, error) {
	all, err := n.record.IncompleteErasures(ctx)
	for _, k := range n.kinds {
		if tracker, ok := k.Connection.(connect.ErasureTracker); ok && err == nil {
			var found map[doc.ID]time.Time
			found, err = tracker.IncompleteErasures(ctx)
			for id, until := range found {
				connect.NoteIncomplete(all, id, until)
			}
		}
	}
	return all, err
}
