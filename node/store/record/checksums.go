package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/node/store/queue"
)

// The checksum file lets the change feed verify a position whose revision has since been erased or compacted. It holds
// the checksum of each revision that this node has indexed, at the offset of its sequence number, and survives a
// rebuild of the index. It is not synced: an entry that a power failure loses reads as unknownChecksum.
const (
	checksumFile    = "log.checksums"
	checksumSize    = 4
	unknownChecksum = 0
)

// checksumPath returns the file that holds the checksum at seq. A recreated log skips queue.RecreationGap sequence
// numbers, so each such range has its own file. A single file would grow by 4 GiB with every recreation.
func (l *Log) checksumPath(seq uint64) string {
	path := filepath.Join(l.cfg.Dir, checksumFile)
	if n := seq / queue.RecreationGap; n > 0 {
		return fmt.Sprintf("%s.%d", path, n)
	}
	return path
}

// checksumOffset returns the position of the checksum at seq within its file.
func checksumOffset(seq uint64) int64 { return int64(seq%queue.RecreationGap) * checksumSize }

// saveChecksums records the checksums of revs, which are in the order of the log.
func (l *Log) saveChecksums(revs []Revision) error {
	for len(revs) > 0 {
		n := 1
		for n < len(revs) && revs[n].Seq/queue.RecreationGap == revs[0].Seq/queue.RecreationGap {
			n++
		}
		if err := writeChecksums(l.checksumPath(revs[0].Seq), revs[:n]); err != nil {
			return fmt.Errorf("record checksums of revisions: %w", err)
		}
		revs = revs[n:]
	}
	return nil
}

func writeChecksums(path string, revs []Revision) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return err
	}
	for i := 0; err == nil && i < len(revs); i++ {
		err = writeChecksum(f, revs[i].Seq, revisionChecksum(revs[i].Record))
	}
	return errors.Join(err, f.Close())
}

// writeChecksum writes one entry. If it replaces another, the log was truncated or replaced and reuses its sequence
// numbers, so the later entries are dropped.
func writeChecksum(f *os.File, seq uint64, checksum uint32) error {
	offset := checksumOffset(seq)
	old, err := readChecksum(f, seq)
	if err != nil || old == checksum {
		return err
	}
	if old != unknownChecksum {
		if err := f.Truncate(offset); err != nil {
			return err
		}
	}
	_, err = f.WriteAt(binary.BigEndian.AppendUint32(nil, checksum), offset)
	return err
}

func readChecksum(f *os.File, seq uint64) (uint32, error) {
	var entry [checksumSize]byte
	_, err := f.ReadAt(entry[:], checksumOffset(seq))
	if errors.Is(err, io.EOF) {
		return unknownChecksum, nil
	}
	return binary.BigEndian.Uint32(entry[:]), err
}

// loadChecksum returns the recorded checksum of the revision at seq, or unknownChecksum.
func (l *Log) loadChecksum(seq uint64) (uint32, error) {
	f, err := os.Open(l.checksumPath(seq))
	if errors.Is(err, fs.ErrNotExist) {
		return unknownChecksum, nil
	}
	if err != nil {
		return 0, fmt.Errorf("read the checksum of a revision: %w", err)
	}
	defer f.Close()
	return readChecksum(f, seq)
}
