package record

import (
	"context"
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/cache"
)

// Intake records are stored by day, so finding those of one document would mean listing them all. The intake sweeper
// lists each record anyway, and this node notes its key under the document's ID.
//
// Most documents have one record, named after the time of their arrival. A further record is written when a file
// arrives again at a node whose index lacks the document. Only the nodes that hold such a record may know of it, so
// each of them deletes it after an erasure.

// The following names are stored in the cache file.
const (
	intakeNotes = "intake"
	noteSwept   = "swept" // the day up to which all keys are noted
	noteKey     = "key/"  // followed by a document ID and the key of one of its intake records
	noteDue     = "due/"  // followed by the ID of an erased document whose intake records this node must delete
)

// maxIntakeKeys is the number of notes that are read at a time.
const maxIntakeKeys = 1000

func (l *Log) intakeNotes() *cache.Namespace { return l.cfg.Cache.Namespace(intakeNotes) }

// sweepMarks stores how far the intake sweeper has come. It implements intake.Marks.
type sweepMarks struct{ l *Log }

// Swept returns the day up to which all intake records are both in the log and noted. The index's mark can be ahead of the
// other one, and resetting the index clears only the index's mark.
func (m sweepMarks) Swept() string {
	noted, err := m.l.intakeNotes().Get(noteSwept)
	if err != nil {
		return ""
	}
	return min(m.l.index().Swept(), string(noted[0]))
}

// SetSwept implements intake.Marks.
func (m sweepMarks) SetSwept(day string) error {
	return errors.Join(m.l.index().SetSwept(day), m.l.intakeNotes().Put(map[string][]byte{noteSwept: []byte(day)}))
}

// noteIntakeKeys notes the keys of intake records that the sweeper has listed, and schedules the deletion of those
// that belong to erased documents.
func (l *Log) noteIntakeKeys(keys []string) error {
	l.applying.Lock() // a concurrent tombstone must either be seen here, or see these notes
	defer l.applying.Unlock()
	notes, names := map[string][]byte{}, make([]string, len(keys))
	for i, key := range keys {
		id, _, _ := strings.Cut(path.Base(key), "-")
		names[i] = noteKey + id + key
		if head, _ := l.index().Head(doc.ID(id)); head.State != doc.StateErased {
			continue
		}
		if _, pending := l.pending.get(doc.ID(id)); !pending { // otherwise the bucket retains the record
			notes[noteDue+id] = []byte{1}
		}
	}
	noted, err := l.intakeNotes().Get(names...)
	if err != nil {
		return err
	}
	for i, name := range names {
		if noted[i] == nil {
			notes[name] = []byte{1}
		}
	}
	if len(notes) == 0 {
		return nil
	}
	return l.intakeNotes().Put(notes)
}

// notedIntakeKeys returns the noted keys of a document's intake records.
func (l *Log) notedIntakeKeys(id doc.ID) (keys []string, err error) {
	prefix := noteKey + string(id)
	for after := ""; ; {
		names, err := l.intakeNotes().KeysAfter(prefix, after, maxIntakeKeys)
		for _, name := range names {
			keys, after = append(keys, strings.TrimPrefix(name, prefix)), name
		}
		if err != nil || len(names) < maxIntakeKeys {
			return keys, err
		}
	}
}

// isFirstIntakeKey reports whether key belongs to the intake record from which the document r was created.
func isFirstIntakeKey(key string, r doc.Record) bool {
	return strings.HasPrefix(path.Base(key), string(r.ID)+"-"+strconv.FormatInt(r.ReceivedAt.UnixNano(), 10))
}

// intakeKeys returns the keys of a document's intake records. If the sweeper has not noted its first record yet,
// intakeKeys lists the days around its arrival.
func (l *Log) intakeKeys(ctx context.Context, r doc.Record) ([]string, error) {
	keys, err := l.notedIntakeKeys(r.ID)
	if err == nil && slices.ContainsFunc(keys, func(key string) bool { return isFirstIntakeKey(key, r) }) {
		return keys, nil
	}
	var errs []error // without the notes' error: a new cache file is swept from the beginning
	for _, prefix := range arrivalPrefixes(r.ID, r.ReceivedAt) {
		errs = append(errs, blob.WalkKeys(ctx, l.cfg.Store, prefix, func(key string) error {
			keys = append(keys, key)
			return nil
		}))
	}
	return keys, errors.Join(errs...)
}

// scheduleRepeatedIntakes schedules the deletion of the further intake records of an erased document, if this node
// has noted any. The caller must hold l.applying.
func (l *Log) scheduleRepeatedIntakes(tombstone doc.Record) error {
	keys, err := l.notedIntakeKeys(tombstone.ID)
	if err != nil || !slices.ContainsFunc(keys, func(key string) bool { return !isFirstIntakeKey(key, tombstone) }) {
		return err
	}
	return l.intakeNotes().Put(map[string][]byte{noteDue + string(tombstone.ID): {1}})
}

// deleteDueIntakes deletes the intake records whose deletion is scheduled.
func (l *Log) deleteDueIntakes(ctx context.Context) error {
	due, err := l.intakeNotes().KeysAfter(noteDue, "", maxIntakeKeys)
	for _, name := range due {
		tombstone, erased := l.Tombstone(doc.ID(strings.TrimPrefix(name, noteDue)))
		if !erased { // not indexed yet
			continue
		}
		if _, err := l.purgeStore(ctx, tombstone); err != nil {
			return err
		}
		err = errors.Join(err, l.intakeNotes().Put(map[string][]byte{name: nil}))
	}
	return err
}
