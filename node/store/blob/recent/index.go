// Package recent maintains an index of recently stored object keys, with one file per day. It lets nightly jobs
// find the new objects without listing a store that has millions.
package recent

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
)

const keptDays = 40

// Index records which object keys were added to a store on each day, so that recent objects can be found without
// listing the whole store. It keeps one file of keys per day. The oldest file is assumed to cover only part of its
// day.
type Index struct {
	Dir string
	FS  durable.FS
	// returns an error for a malformed key
	Valid func(key string) error

	mu   sync.Mutex
	day  string // date of the open file
	file durable.DataFile
	// size of the open file
	end int64
}

// Since returns the sorted keys of all objects stored at or after since, and some stored earlier on that day. If
// the index does not cover the whole period, it returns no keys and complete is false.
func (b *Index) Since(since time.Time) (keys []string, complete bool, err error) {
	days, err := os.ReadDir(b.Dir) // in order
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("read index of recent keys: %w", err)
	}
	from := since.UTC().Format(time.DateOnly)
	if len(days) == 0 || days[0].Name() >= from {
		return nil, false, nil
	}
	found := map[string]bool{}
	for _, day := range days {
		if day.Name() < from {
			continue
		}
		if err := b.readKeys(filepath.Join(b.Dir, day.Name()), func(key string) { found[key] = true }); err != nil {
			return nil, false, fmt.Errorf("read index of recent keys: %w", err)
		}
	}
	return slices.Sorted(maps.Keys(found)), true, nil
}

// readKeys calls fn for each valid key in the daily file at path.
func (b *Index) readKeys(path string, fn func(string)) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		if key := strings.Trim(lines.Text(), "\x00"); b.Valid(key) == nil { // a power cut may leave zeros
			fn(key)
		}
	}
	return lines.Err()
}

// Add appends to today's file the key of an object that is about to be stored. If sync is set, the key is durable
// when Add returns; otherwise it becomes durable with the next sync of the whole file system.
func (b *Index) Add(key string, sync bool) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if today := time.Now().UTC().Format(time.DateOnly); today != b.day {
		if err := b.rotate(today); err != nil {
			return fmt.Errorf("write index of recent keys: %w", err)
		}
	}
	line := []byte(key + "\n")
	_, err := b.file.WriteAt(line, b.end)
	if err == nil && sync {
		err = b.file.SyncData()
	}
	if err != nil {
		return fmt.Errorf("write index of recent keys: %w", err)
	}
	b.end += int64(len(line))
	return nil
}

// rotate opens the file for day and deletes the oldest files beyond keptDays.
func (b *Index) rotate(day string) error {
	dir := b.Dir
	if err := (durable.Store{FS: b.FS}).MkdirAll(dir); err != nil {
		return err
	}
	f, err := b.FS.OpenData(filepath.Join(dir, day))
	if err != nil {
		return err
	}
	info, err := os.Stat(filepath.Join(dir, day))
	if err == nil {
		err = b.FS.SyncDir(dir)
	}
	if err != nil {
		return errors.Join(err, f.Close())
	}
	if b.file != nil {
		err = b.file.Close()
	}
	b.day, b.file, b.end = day, f, info.Size()
	days, readErr := os.ReadDir(dir)
	err = errors.Join(err, readErr)
	for _, old := range days[:max(0, len(days)-keptDays)] {
		err = errors.Join(err, b.FS.Remove(filepath.Join(dir, old.Name())))
	}
	return err
}
