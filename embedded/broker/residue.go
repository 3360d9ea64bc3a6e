package broker

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/recto-edge/recto/embedded/durable"
)

// maxEraseTime limits how long EraseResidue rewrites blocks while the server is stopped.
const maxEraseTime = 10 * time.Second

// Residue lists deleted messages whose content is still in this node's replica of a stream. A replica that catches up
// from a snapshot leaves residue: the server applies the missed deletions without overwriting, and no request can
// reach the messages afterwards.
type Residue struct {
	stream string
	blocks map[string]map[recordID]bool // by path
}

// IsEmpty reports whether there is nothing to erase.
func (r Residue) IsEmpty() bool { return len(r.blocks) == 0 }

// recordID identifies a record, even if a recreated stream reuses the sequence number.
type recordID struct{ seq, checksum uint64 }

func identifyRecord(record []byte) recordID {
	order := binary.LittleEndian
	return recordID{order.Uint64(record[sequenceOffset:]), order.Uint64(record[len(record)-checksumSize:])}
}

// FindResidue reads this node's replica of a stream and returns its residue. A message counts as deleted only if the
// Raft snapshot lists it, and the server has exactly as many messages as remain. FindResidue can therefore fail while
// messages are being deleted, and should then be retried.
func (b *Broker) FindResidue(ctx context.Context, stream string) (Residue, error) {
	if server.VERSION != checkedVersion {
		return Residue{}, fmt.Errorf("the blocks of nats-server %s are unknown", server.VERSION)
	}
	if err := b.Health(); err != nil {
		return Residue{}, err
	}
	before, err := b.describeReplica(stream)
	if err != nil || before.RaftGroup == "" {
		return Residue{}, err
	}
	deleted, err := readDeletions(b.cfg.Dir, before.RaftGroup)
	if err != nil || deleted.isEmpty() {
		return Residue{}, err
	}
	residue, remaining, err := b.scanBlocks(ctx, stream, before.State.LastSeq, deleted)
	if err != nil || residue.IsEmpty() {
		return Residue{}, err
	}
	after, err := b.describeReplica(stream)
	if err != nil {
		return Residue{}, err
	}
	if after.RaftGroup != before.RaftGroup || remaining != before.State.Msgs {
		return Residue{}, fmt.Errorf("stream %s differs from its snapshot: found %d of %d messages", stream, remaining, before.State.Msgs)
	}
	return residue, nil
}

// describeReplica returns the state of this node's replica of a stream, or the zero value if the node has no replica.
func (b *Broker) describeReplica(stream string) (server.StreamDetail, error) {
	run, err := b.current()
	if err != nil {
		return server.StreamDetail{}, err
	}
	info, err := run.server.Jsz(&server.JSzOptions{Accounts: true, Streams: true, RaftGroups: true})
	if err != nil {
		return server.StreamDetail{}, err
	}
	for _, details := range info.AccountDetails {
		for _, replica := range details.Streams {
			if replica.Name == stream {
				return replica, nil
			}
		}
	}
	return server.StreamDetail{}, nil
}

// scanBlocks returns the deleted messages in a stream's files up to the sequence number last, and counts the others.
func (b *Broker) scanBlocks(ctx context.Context, stream string, last uint64, deleted *deletions) (r Residue, remaining uint64, err error) {
	paths, err := durable.Glob(b.blockDir(stream), "*.blk")
	if err != nil {
		return Residue{}, 0, err
	}
	r = Residue{stream, map[string]map[recordID]bool{}}
	for _, path := range paths {
		block, err := os.ReadFile(path)
		if err := errors.Join(err, context.Cause(ctx)); err != nil {
			return Residue{}, 0, err
		}
		found := map[recordID]bool{}
		for _, record := range splitRecords(block) {
			switch id := identifyRecord(record); {
			case id.seq == 0, id.seq&(erasedBit|tombstoneBit) != 0, id.seq > last:
			case deleted.contains(id.seq):
				found[id] = true
			default:
				remaining++
			}
		}
		if len(found) > 0 {
			r.blocks[path] = found
		}
	}
	return r, remaining, nil
}

// EraseResidue stops the server, overwrites the residue, and starts the server again, even if overwriting failed.
// It leaves the blocks that do not fit into maxEraseTime, so call FindResidue again afterwards.
func (b *Broker) EraseResidue(ctx context.Context, r Residue) (err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed {
		return ErrClosed
	}
	b.run.stop()
	b.run = nil
	deadline := time.Now().Add(maxEraseTime)
	for path, records := range r.blocks {
		if err = eraseRecords(r.stream, path, records); err != nil || time.Now().After(deadline) {
			break
		}
	}
	return errors.Join(err, b.start(ctx))
}

// eraseRecords atomically replaces a block file of a stopped server with a copy in which the records are erased.
func eraseRecords(stream, path string, records map[recordID]bool) error {
	block, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) { // compacted since the scan
		return nil
	}
	if err != nil {
		return err
	}
	for _, record := range splitRecords(block) {
		if !records[identifyRecord(record)] {
			continue
		}
		if err := eraseRecord(record, stream+"-"+strings.TrimSuffix(filepath.Base(path), ".blk")); err != nil {
			return err
		}
	}
	return durable.WriteFile(path, bytes.NewReader(block))
}
