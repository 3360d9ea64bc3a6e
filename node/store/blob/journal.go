package blob

import (
	"fmt"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/node/store/blob/syncs"
)

const journalDir = ".journal"

// EnableGroupCommit makes concurrent writes of small objects share their fsyncs through a write-ahead journal.
// Call FlushJournal periodically and before the process exits.
func (s *Files) EnableGroupCommit() error {
	if err := s.shared.Open(s.journalConfig()); err != nil {
		return fmt.Errorf("open blob store: %w", FileError(err))
	}
	return nil
}

// journalConfig returns the configuration of the store's group commit journal.
func (s *Files) journalConfig() syncs.Config {
	return syncs.Config{
		Dir: filepath.Join(s.root, journalDir), Temp: s.Temp(), FS: s.fsys, Path: s.path,
		Came: func(key string) error { return s.lately.Add(key, false) },
		Wanted: func(key string, of time.Time) (bool, error) {
			erased, err := s.ErasedAt(key)
			return CheckKey(key) == nil && erased < of.Unix(), err
		},
	}
}

// FlushJournal makes the objects in the journal durable at their final paths.
func (s *Files) FlushJournal() error {
	if err := s.shared.Flush(); err != nil {
		return fmt.Errorf("flush journal: %w", FileError(err))
	}
	return nil
}
