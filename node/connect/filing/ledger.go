package filing

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/store/migrate/filingentry"
)

// The ledger lies at the destination, so it always describes the files beside it, whichever node is the leader and
// whichever backup was restored. No file name of a document starts with a dot, and no file of the ledger has an extension
// for which a receiver would collect it. See node/connect/DESIGN.md.
const (
	ledgerFolder   = ".recto"
	markerName     = ledgerFolder + "/marker"   // the owner; it is missing if the share is not mounted
	termFolder     = ledgerFolder + "/terms"    // N: the highest number belongs to the leader
	entryFolder    = ledgerFolder + "/entries"  // AB/ID/N: the versions of a document's entry
	claimFolder    = ledgerFolder + "/names"    // AB/HASH: the ID of the document that has a name, even if its files were collected
	attemptFolder  = ledgerFolder + "/attempts" // ID-TERM: a visit that has not ended
	retainedFolder = ledgerFolder + "/retained" // ID-TIME: an erased document of which a bucket keeps versions
	probePrefix    = "test-"
	// maxEntryBytes limits what is read of a file in the ledger.
	maxEntryBytes = 16 << 20
)

var (
	errSuperseded = doc.NewCause("superseded", "another node has taken over the filing", "")
	errConflict   = doc.NewCause("entry_changed", "another node has changed the same document's files", "")
)

// ledger reads and writes the ledger in a store.
type ledger struct{ store }

func isLedgerPath(name string) bool {
	return name == ledgerFolder || strings.HasPrefix(name, ledgerFolder+"/")
}

func versionFolder(id doc.ID) string { return fmt.Sprintf("%s/%.2s/%s", entryFolder, id, id) }

func numberedName(dir string, n uint64) string { return path.Join(dir, strconv.FormatUint(n, 10)) }

// parseNumbers returns the names that are numbers, in ascending order.
func parseNumbers(names []string) (numbers []uint64) {
	for _, name := range names {
		if n, err := strconv.ParseUint(name, 10, 64); err == nil {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return numbers
}

// listNumbers returns the highest number in dir, or 0, and the other numbers.
func (l ledger) listNumbers(ctx context.Context, dir string) (highest uint64, others []uint64, err error) {
	names, err := l.list(ctx, dir)
	numbers := parseNumbers(names)
	if len(numbers) == 0 {
		return 0, nil, err
	}
	return numbers[len(numbers)-1], numbers[:len(numbers)-1], err
}

func (l ledger) read(ctx context.Context, name string) ([]byte, error) {
	content, err := l.open(ctx, name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = content.Close() }()
	return io.ReadAll(io.LimitReader(content, maxEntryBytes))
}

// delete removes files of the ledger, whatever they hold.
func (l ledger) delete(ctx context.Context, names ...string) error {
	for _, name := range names {
		if _, err := l.remove(ctx, file{Name: name}); err != nil {
			return err
		}
	}
	return nil
}

// replace gives a file of the ledger a new content. An interruption may leave no file.
func (l ledger) replace(ctx context.Context, name string, content []byte) error {
	if err := l.delete(ctx, name); err != nil {
		return err
	}
	return l.create(ctx, name, content)
}

// beginTerm returns a number that is higher than that of every earlier leader.
func (l ledger) beginTerm(ctx context.Context) (uint64, error) {
	last, older, err := l.listNumbers(ctx, termFolder)
	if err == nil {
		err = l.create(ctx, numberedName(termFolder, last+1), nil)
	}
	if errors.Is(err, fs.ErrExist) {
		return 0, errSuperseded
	}
	for _, n := range older {
		err = cmp.Or(err, l.delete(ctx, numberedName(termFolder, n)))
	}
	return last + 1, err
}

// checkTerm returns errSuperseded unless term is the latest. If it succeeds, every later leader sees all that was written before.
func (l ledger) checkTerm(ctx context.Context, term uint64) error {
	last, _, err := l.listNumbers(ctx, termFolder)
	if err == nil && last != term {
		return errSuperseded
	}
	return err
}

// load returns the latest version of a document's entry with its number, which is 0 if there is none, and the numbers of the
// older versions.
func (l ledger) load(ctx context.Context, id doc.ID) (e entry, number uint64, older []uint64, err error) {
	if number, older, err = l.listNumbers(ctx, versionFolder(id)); number == 0 || err != nil {
		return e, 0, nil, err
	}
	raw, err := l.read(ctx, numberedName(versionFolder(id), number))
	if errors.Is(err, fs.ErrNotExist) {
		err = errConflict
	} else if err == nil && json.Unmarshal(raw, &e) != nil {
		err = damagedError(numberedName(versionFolder(id), number))
	}
	return e, number, older, err
}

func damagedError(name string) error {
	return doc.NewCause("ledger_damaged", "the file %[1]s is damaged", "delete it and the document's files, which are then written again", name)
}

// shards returns the first two characters of the IDs that have entries, in order.
func (l ledger) shards(ctx context.Context) ([]string, error) { return l.listEntries(ctx, "") }

// listEntries returns the IDs in a shard, in order.
func (l ledger) listEntries(ctx context.Context, shard string) ([]string, error) {
	versioned, err := l.list(ctx, path.Join(entryFolder, shard))
	if err != nil {
		return nil, err
	}
	single, err := l.list(ctx, path.Join(filingentry.Folder, shard))
	return slices.Compact(slices.Sorted(slices.Values(append(versioned, single...)))), err
}

// claimName is equal for stems that differ only in case, as their files are on Windows and macOS.
func claimName(stem string) string {
	sum := digest([]byte(filename.Fold(stem)))
	return fmt.Sprintf("%s/%.2s/%s", claimFolder, sum, sum)
}

// claimant returns the document that has the stem, or "".
func (l ledger) claimant(ctx context.Context, stem string) (doc.ID, error) {
	id, err := l.read(ctx, claimName(stem))
	return doc.ID(id), ignore(err, fs.ErrNotExist)
}

// claim reserves a stem for a document. Errors: fs.ErrExist.
func (l ledger) claim(ctx context.Context, id doc.ID, stem string) error {
	claimant, err := l.claimant(ctx, stem)
	if err != nil || claimant == id {
		return err
	}
	return l.create(ctx, claimName(stem), []byte(id))
}

// isFree reports whether neither another document nor another program's file has the stem.
func (l ledger) isFree(ctx context.Context, id doc.ID, stem string) (bool, error) {
	if other, err := l.claimant(ctx, stem); err != nil || other != "" && other != id {
		return false, err
	}
	for _, extension := range []string{pdfExtension, xmlExtension, resultExtension} {
		if isTaken, err := l.exists(ctx, stem+extension); isTaken || err != nil {
			return false, err
		}
	}
	return true, nil
}

// maxNumber is the highest number that is added to a name. The ID follows, so a poor pattern does not slow filing down.
const maxNumber = 20

// chooseStem returns a free stem for a document: preferred, name, "name (2)" and so on.
func (l ledger) chooseStem(ctx context.Context, id doc.ID, name, preferred string) (string, error) {
	stems := slices.Compact([]string{cmp.Or(preferred, name), name})
	for n := 2; n <= maxNumber; n++ {
		stems = append(stems, fmt.Sprintf("%s (%d)", name, n))
	}
	for _, stem := range append(stems, fmt.Sprintf("%s (%s)", name, id)) {
		if isFree, err := l.isFree(ctx, id, stem); isFree || err != nil {
			return stem, err
		}
	}
	return "", fs.ErrExist
}
