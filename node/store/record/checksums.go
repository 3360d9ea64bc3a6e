package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// The checksum file lets the change feed verify a position whose revision has since been erased or compacted. It holds
// the checksum of each revision that this node has indexed, at the offset of its sequence number, and survives a
// rebuild of the index. It is not synced: an entry that a power failure loses reads as unknownChecksum.
const (
	checksumFile    = "log.checksums"
	checksumSize    = 4
	unknownChecksum = 0
)

// saveChecksums records the checksums of revs, which are in the order of the log.
func (l *Log) saveChecksums(revs []Revision) error {
	f, err := os.OpenFile(filepath.Join(l.cfg.Dir, checksumFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fmt.Errorf("record checksums of revisions: %w", err)
	}
	for i := 0; err == nil && i < len(revs); i++ {
		err = writeChecksum(f, revs[i].Seq, revisionChecksum(revs[i].Record))
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("record checksums of revisions: %w", err)
	}
	return nil
}

// writeChecksum writes one entry. If it replaces another, the log was truncated or replaced and reuses its sequence
// numbers, so the later entries are dropped.
func writeChecksum(f *os.File, seq uint64, checksum uint32) error {
	offset := int64(seq) * checksumSize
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
	_, err := f.ReadAt(entry[:], int64(seq)*checksumSize)
	if errors.Is(err, io.EOF) {
		return unknownChecksum, nil
	}
	return binary.BigEndian.Uint32(entry[:]), err
}

// loadChecksum returns the recorded checksum of the revision at seq, or unknownChecksum.
func (l *Log) loadChecksum(seq uint64) (uint32, error) {
	f, err := os.Open(filepath.Join(l.cfg.Dir, checksumFile))
	if errors.Is(err, fs.ErrNotExist) {
		return unknownChecksum, nil
	}
	if err != nil {
		return 0, fmt.Errorf("read the checksum of a revision: %w", err)
	}
	defer f.Close()
	return readChecksum(f, seq)
}
