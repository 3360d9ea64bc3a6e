package queue

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/nats-io/nats.go"

	"github.com/recto-edge/recto/node/doc"
)

// To overwrite one message, the broker rewrites its whole block of up to 8 MB. A plain deletion is cheap, but its bytes
// stay until the block is compacted. Every two minutes, the broker compacts the blocks that are less than half full,
// except the last one.
//
// A plain deletion is therefore enough while the messages that are yet to be deleted from a block are larger than those
// that stay: whenever the block was last compacted, it ends up less than half full. All other messages are overwritten.

// Deletion is one step of the erasure of many documents.
type Deletion struct {
	// Overwrite is false if the broker's compaction will remove the message's bytes.
	Overwrite bool

	id   doc.ID
	seq  uint64
	size int
}

// PlanErasure returns the deletions that remove all revisions of erased documents, except their tombstones. Only one
// plan may be executed at a time, and only in its order. After an interruption, the documents must be planned again.
func (q *Queue) PlanErasure(ctx context.Context, ids []doc.ID) ([]Deletion, error) {
	var all []Deletion
	for _, id := range ids {
		deletions, err := q.ErasedRevisions(ctx, id)
		if err != nil {
			return nil, err
		}
		all = append(all, deletions...)
	}
	if len(all) == 0 {
		return nil, nil
	}
	replicas, err := q.measureReplicas(ctx, all)
	if err != nil { // for example, a node is stopped
		q.log.Info("cannot inspect all replicas of the log; overwriting each expired revision", "error", err)
		return all, nil
	}
	return orderDeletions(all, replicas), nil
}

// ErasedRevisions returns a Deletion for each revision that the log still has before a document's tombstone.
func (q *Queue) ErasedRevisions(ctx context.Context, id doc.ID) (deletions []Deletion, err error) {
	latest, seq, err := q.Latest(ctx, id)
	if doc.CodeOf(err) == doc.NotFound {
		return nil, nil
	}
	if err != nil || latest.State != doc.StateErased {
		return nil, err
	}
	err = q.forEachBefore(ctx, id, seq, func(e entry) error {
		deletions = append(deletions, Deletion{Overwrite: true, id: id, seq: e.seq, size: e.storedSize})
		return nil
	})
	return deletions, err
}

// Delete executes one step of a plan. It succeeds if the message is already gone.
func (q *Queue) Delete(ctx context.Context, d Deletion) error {
	if err := q.deleteMessage(ctx, d.id, deleteRequest{Seq: d.seq, KeepBytes: !d.Overwrite}); err != nil {
		return fmt.Errorf("erase %s from the log: %w", d.id, err)
	}
	return nil
}

// replicaBlocks describes the blocks of one replica. Their boundaries differ between replicas.
type replicaBlocks struct {
	starts []uint64 // the first sequence number of each block
	// surplus holds, by block, the bytes to delete minus the bytes that stay. The last block has no entry.
	surplus map[int]int
}

// blockOf returns the position in r.starts of the block that holds seq, or -1.
func (r replicaBlocks) blockOf(seq uint64) int {
	next, _ := slices.BinarySearch(r.starts, seq+1)
	return next - 1
}

// orderDeletions returns first the deletions that need not overwrite, and then the others. It leaves the largest
// messages to be overwritten, because the fewest of those match the size of the messages that stay.
func orderDeletions(all []Deletion, replicas []replicaBlocks) []Deletion {
	slices.SortFunc(all, func(a, b Deletion) int { return cmp.Compare(a.size, b.size) })
	var plain, overwritten []Deletion
	for _, d := range all {
		d.Overwrite = slices.ContainsFunc(replicas, func(r replicaBlocks) bool {
			return r.surplus[r.blockOf(d.seq)] < d.size
		})
		if d.Overwrite {
			overwritten = append(overwritten, d)
			continue
		}
		plain = append(plain, d)
		for _, r := range replicas {
			r.surplus[r.blockOf(d.seq)] -= d.size
		}
	}
	newestFirst := func(a, b Deletion) int { return cmp.Compare(b.seq, a.seq) } // so that the broker loads a block once
	slices.SortFunc(plain, newestFirst)
	slices.SortFunc(overwritten, newestFirst)
	return append(plain, overwritten...)
}

// measureReplicas returns the blocks of all replicas, with the surplus of those from which messages are deleted.
func (q *Queue) measureReplicas(ctx context.Context, deletions []Deletion) (replicas []replicaBlocks, err error) {
	state, err := q.state(ctx)
	if err != nil {
		return nil, err
	}
	nodes := []string{state.Cluster.Leader}
	for _, r := range state.Cluster.Replicas {
		nodes = append(nodes, r.Name)
	}
	for _, node := range nodes {
		var response blocksResponse
		limited, cancel := context.WithTimeout(ctx, q.cfg.Timeout)
		err := ask(limited, q.nc, subjectBlocks+node, struct{}{}, &response)
		cancel()
		if err != nil {
			return nil, fmt.Errorf("request the blocks of node %s: %w", node, err)
		}
		replica, err := q.measureBlocks(ctx, response.Starts, deletions)
		if err != nil {
			return nil, err
		}
		replicas = append(replicas, replica)
	}
	return replicas, nil
}

// measureBlocks computes the surplus of one replica's blocks. It stops reading a block once that has no surplus.
func (q *Queue) measureBlocks(ctx context.Context, starts []uint64, deletions []Deletion) (replicaBlocks, error) {
	r, deleted := replicaBlocks{starts, map[int]int{}}, map[uint64]bool{}
	for _, d := range deletions {
		if block := r.blockOf(d.seq); block >= 0 && block < len(starts)-1 {
			r.surplus[block] += d.size
		}
		deleted[d.seq] = true
	}
	for block := range r.surplus {
		for seq, end := starts[block], starts[block+1]; seq < end && r.surplus[block] > 0; seq++ {
			if deleted[seq] {
				continue
			}
			e, err := q.get(ctx, logStream, getRequest{Seq: seq, Next: allSubjects})
			if errors.Is(err, errNone) { // the log's last message is never deleted
				err = unavailable(errStale)
			}
			if err != nil {
				return r, err
			}
			if seq = e.seq; seq < end && !deleted[seq] {
				r.surplus[block] -= e.storedSize
			}
		}
	}
	return r, nil
}

// blocksResponse is a node's response on subjectBlocks. Without Starts, every message is overwritten.
type blocksResponse struct {
	Starts []uint64 `json:"starts"`
}

// blockLister is a Broker that holds a replica of the current log.
type blockLister interface {
	// BlockStarts returns the first sequence number of each block of a stream, in ascending order.
	BlockStarts(stream string) ([]uint64, error)
}

// serveBlocks responds with the blocks of this node's replica.
func (q *Queue) serveBlocks(replica blockLister, request *nats.Msg) {
	starts, readErr := replica.BlockStarts(logStream)
	body, err := json.Marshal(blocksResponse{starts})
	if err := errors.Join(readErr, err, request.Respond(body)); err != nil {
		q.log.Warn("cannot report the blocks of the log", "error", err)
	}
}
