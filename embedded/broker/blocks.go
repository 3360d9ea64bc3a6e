package broker

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/recto-edge/recto/embedded/durable"
)

// checkedVersion is the nats-server whose block format and compaction the erasure of batches relies on. Before changing
// it, compare the record layout, removeMsgFromBlock, eraseMsg, syncBlocks and compaction in the server's filestore.go, and
// the encoding of snapshots in its raft.go and store.go.
const checkedVersion = "2.15.4"

// BlockStarts returns the first sequence number of each block file in this node's replica of a stream, in ascending
// order. It only reads the files, and fails on anything unexpected.
func (b *Broker) BlockStarts(stream string) ([]uint64, error) {
	if server.VERSION != checkedVersion {
		return nil, fmt.Errorf("the blocks of nats-server %s are unknown", server.VERSION)
	}
	paths, err := durable.Glob(b.blockDir(stream), "*.blk")
	if err != nil {
		return nil, fmt.Errorf("list the blocks of %s: %w", stream, err)
	}
	var starts []uint64
	for _, path := range paths {
		switch seq, err := readFirstSequence(path); {
		case errors.Is(err, io.EOF), errors.Is(err, fs.ErrNotExist): // the block has no message left
		case err != nil:
			return nil, fmt.Errorf("read block %s: %w", path, err)
		default:
			starts = append(starts, seq)
		}
	}
	slices.Sort(starts)
	return starts, nil
}

func (b *Broker) blockDir(stream string) string {
	return filepath.Join(b.cfg.Dir, "jetstream", account, "streams", stream, "msgs")
}

// readFirstSequence returns the sequence number of the first message in a block file, or io.EOF if it has none.
func readFirstSequence(path string) (uint64, error) {
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	for r := bufio.NewReader(f); ; {
		header, err := r.Peek(headerSize)
		if err != nil && len(header) > 0 {
			return 0, io.ErrUnexpectedEOF
		}
		if err != nil {
			return 0, err
		}
		size := int(binary.LittleEndian.Uint32(header) &^ hasHeadersBit)
		if size < headerSize+checksumSize {
			return 0, errors.New("a record is too short")
		}
		if seq := binary.LittleEndian.Uint64(header[sequenceOffset:]); seq != 0 && seq&(tombstoneBit|erasedBit) == 0 {
			return seq, nil
		}
		if _, err := r.Discard(size); err != nil {
			return 0, io.ErrUnexpectedEOF
		}
	}
}
