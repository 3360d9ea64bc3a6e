package filing

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/filename"
)

// The ledger lies at the destination, so it always describes the files beside it, whichever node is the leader and
// whichever backup was restored. No file name of a document starts with a dot, and no file of the ledger has an extension
// for which a receiver would collect it.
//
//	.recto/marker            the owner; it is missing if the share is not mounted
//	.recto/documents/AB/ID   the entry of a document
//	.recto/names/AB/HASH     the ID of the document that has a name, even if its files were collected
//	.recto/work/ID-ROLE      a file before it is published, or after it was recalled
const (
	ledgerFolder = ".recto"
	markerName   = ledgerFolder + "/marker"
	probePrefix  = "test-"
	// maxEntryBytes limits what is read of a file in the ledger.
	maxEntryBytes = 1 << 20
)

// The roles of a document's work files.
const (
	newPDF    = "pdf"
	newResult = "result"
	newNotice = "notice"
	oldPDF    = "old-pdf"
	oldResult = "old-result"
)

// phase is the state of a document's files. It is saved before the work that it names begins.
type phase string

const (
	unfiled    phase = ""
	staging    phase = "staging"    // the work files may be incomplete; nothing is published
	publishing phase = "publishing" // a missing work file has been published, even if the receiver has taken it since
	filed      phase = "filed"
	recalling  phase = "recalling" // a file that is neither in place nor a work file was collected
)

// entry records what was filed for one document. That of an erased document has only Revision and UpdatedAt.
type entry struct {
	Revision  uint64    `json:"revision"`
	UpdatedAt time.Time `json:"updated_at"`
	Phase     phase     `json:"phase,omitempty"`
	version
	// Stem is the path of the files without an extension: Name, with a number if Name was taken.
	Stem string `json:"stem,omitempty"`
	// Extension is that of the PDF, or of the original that takes its place.
	Extension string `json:"extension,omitempty"`
	// PDF and Result are the checksums of the files. A file with another checksum is not Recto's, and is never touched.
	PDF    string `json:"pdf,omitempty"`
	Result string `json:"result,omitempty"`
	// Collected holds the checksums of the PDFs that the receiver has, or whose results it has.
	Collected []string `json:"collected,omitempty"`
	// Notices lists the paths of the document's notices. HasNewNotice is set until the last one is published.
	Notices      []string `json:"notices,omitempty"`
	HasNewNotice bool     `json:"has_new_notice,omitempty"`
	// IsUntidy is set until the work files are deleted and the stem Vacated, if any, is released.
	IsUntidy bool   `json:"is_untidy,omitempty"`
	Vacated  string `json:"vacated,omitempty"`
}

// version holds what the files of a document depend on.
type version struct {
	Type   string `json:"type,omitempty"`
	Name   string `json:"name,omitempty"`   // from the pattern, without an extension
	Pages  string `json:"pages,omitempty"`  // a digest
	Values string `json:"values,omitempty"` // a digest
}

// ledger reads and writes the ledger in a store.
type ledger struct{ store }

func entryName(id doc.ID) string { return fmt.Sprintf("%s/documents/%.2s/%s", ledgerFolder, id, id) }

func workName(id doc.ID, role string) string {
	return fmt.Sprintf("%s/work/%s-%s", ledgerFolder, id, role)
}

// claimName is equal for stems that differ only in case, as their files are on Windows and macOS.
func claimName(stem string) string {
	sum := digest([]byte(filename.Fold(stem)))
	return fmt.Sprintf("%s/names/%.2s/%s", ledgerFolder, sum, sum)
}

func digest(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

func contentOf(b []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(b), 0, int64(len(b)))
}

func checksumOf(r io.Reader) (string, error) {
	hash := sha256.New()
	_, err := io.Copy(hash, r)
	return hex.EncodeToString(hash.Sum(nil)), err
}

func (l ledger) read(ctx context.Context, name string) ([]byte, error) {
	file, err := l.open(ctx, name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return io.ReadAll(io.LimitReader(file, maxEntryBytes))
}

// holds reports whether the named file exists and has the given checksum.
func (l ledger) holds(ctx context.Context, name, checksum string) (bool, error) {
	file, err := l.open(ctx, name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	defer func() { _ = file.Close() }()
	found, err := checksumOf(file)
	return found == checksum, err
}

// load returns the entry of a document, or the zero entry if it was never filed.
func (l ledger) load(ctx context.Context, id doc.ID) (e entry, err error) {
	raw, err := l.read(ctx, entryName(id))
	if errors.Is(err, fs.ErrNotExist) {
		return e, nil
	}
	if err == nil && json.Unmarshal(raw, &e) != nil {
		err = doc.NewCause("ledger_damaged", "the file %[1]s is damaged", "delete it and the document's files, which are then written again", entryName(id))
	}
	return e, err
}

func (l ledger) save(ctx context.Context, id doc.ID, e entry) error {
	raw, err := json.Marshal(e)
	if err != nil {
		return err
	}
	return l.write(ctx, entryName(id), contentOf(raw))
}

// claimant returns the document that has the stem, or "".
func (l ledger) claimant(ctx context.Context, stem string) (doc.ID, error) {
	id, err := l.read(ctx, claimName(stem))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return doc.ID(id), err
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
	stems := slices.Compact([]string{preferred, name})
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

// release gives up a document's claim to a stem, and deletes the folders that are left empty.
func (l ledger) release(ctx context.Context, id doc.ID, stem string) error {
	l.prune(stem)
	if claimant, err := l.claimant(ctx, stem); err != nil || claimant != id {
		return err
	}
	return l.remove(ctx, claimName(stem))
}

// probe writes and deletes a small file.
func (l ledger) probe(ctx context.Context) error {
	name := ledgerFolder + "/" + probePrefix + rand.Text()
	if err := l.write(ctx, name, contentOf([]byte("test"))); err != nil {
		return err
	}
	return l.remove(ctx, name)
}
