package batches

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

// Prefix begins the keys of the batches' objects. Each batch has a folder with its manifest, its file and any editions.
const Prefix = "exports/"

// The following names are part of the data format.
const (
	stateKind    = "export_batch" // the key is the batch number
	manifestName = "manifest-"
	fileName     = "file-"
)

// header is the entry of a batch in the replicated state. It never changes.
type header struct {
	accounting.Batch
	ManifestKey string `json:"manifest_key"`
	FileKey     string `json:"file_key"`
}

// manifest lists the documents of a batch. It outlives their erasure, so it must hold none of their values.
type manifest struct {
	Members  []member         `json:"members"`           // sorted by ID
	Omitted  []omitted        `json:"omitted,omitempty"` // sorted by ID
	Reported []reportedChange `json:"reported,omitempty"`
	// Identities covers the members and the invoices that they replace. If it is nil, supplements hold them.
	Identities *identitySet `json:"identities,omitempty"`
	// TemplateDefinition is the template as it was when the batch was created, if it had one.
	TemplateDefinition *accounting.ExportTemplate `json:"template,omitempty"`
	// Rows has the number of rows of each member in the file of a template. If it is nil, see loadRows.
	Rows []int `json:"rows,omitempty"`
	// Booked is set if the file and the totals have the amounts of bookings.
	Booked bool `json:"booked,omitempty"`
}

// member is a document in a batch.
type member struct {
	ID          doc.ID `json:"id"`
	Revision    uint64 `json:"revision"`
	Fingerprint string `json:"fingerprint"`
}

// omitted is a document that a batch left out.
type omitted struct {
	ID     doc.ID         `json:"id"`
	Reason booking.Reason `json:"reason"`
	Column string         `json:"column,omitempty"` // heading of the template's column that Reason concerns
}

// reportedChange is a change to a document of an earlier batch. Fingerprint identifies the changed values.
type reportedChange struct {
	ID          doc.ID                `json:"id"`
	Batch       int                   `json:"batch"`
	Kind        accounting.ChangeKind `json:"kind"`
	Fingerprint string                `json:"fingerprint,omitempty"`
}

// member returns the entry of a document, and reports whether the batch contains the document.
func (m manifest) member(id doc.ID) (member, bool) {
	i, ok := slices.BinarySearchFunc(m.Members, id, func(m member, id doc.ID) int { return cmp.Compare(m.ID, id) })
	if !ok {
		return member{}, false
	}
	return m.Members[i], true
}

// replaces reports whether the batch left out a document because a correction was booked in its place.
func (m manifest) replaces(id doc.ID) bool {
	i, ok := slices.BinarySearchFunc(m.Omitted, id, func(o omitted, id doc.ID) int { return cmp.Compare(o.ID, id) })
	return ok && m.Omitted[i].Reason == booking.Replaced
}

// replacedIDs returns the documents for which replaces is true.
func (m manifest) replacedIDs() []doc.ID {
	var ids []doc.ID
	for _, o := range m.Omitted {
		if o.Reason == booking.Replaced {
			ids = append(ids, o.ID)
		}
	}
	return ids
}

// storedBatch is a committed batch.
type storedBatch struct {
	header
	manifest
	// lost is the error to report if the manifest is missing or damaged, and nil otherwise.
	lost error
}

// ledger reads the committed batches and caches their immutable parts.
type ledger struct {
	state setting.Store
	store blob.Store

	decoded   sync.Map // header by its encoded form
	manifests sync.Map // manifest by its key
}

// headers returns the headers of all batches, oldest first.
func (l *ledger) headers() ([]header, error) {
	var out []header
	for key, raw := range l.state.List(stateKind) {
		cached, ok := l.decoded.Load(string(raw))
		if !ok {
			var h header
			if err := json.Unmarshal(raw, &h); err != nil {
				return nil, fmt.Errorf("decode export batch %s: %w", key, err)
			}
			cached, _ = l.decoded.LoadOrStore(string(raw), h)
		}
		out = append(out, cached.(header))
	}
	slices.SortFunc(out, func(a, b header) int { return cmp.Compare(a.Number, b.Number) })
	return out, nil
}

// load returns all batches, oldest first.
func (l *ledger) load(ctx context.Context) ([]storedBatch, error) {
	headers, err := l.headers()
	if err != nil {
		return nil, err
	}
	out := make([]storedBatch, len(headers))
	for i, h := range headers {
		if out[i], err = l.withManifest(ctx, h); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// batch returns the batch with the given number. It fails if the manifest is lost. Errors: NotFound, Forbidden.
func (l *ledger) batch(ctx context.Context, number int) (storedBatch, error) {
	headers, err := l.headers()
	if err != nil {
		return storedBatch{}, err
	}
	i := slices.IndexFunc(headers, func(h header) bool { return h.Number == number })
	if i < 0 {
		return storedBatch{}, doc.Errorf(doc.NotFound, "there is no export batch %d", number)
	}
	if err := checkScope(ctx, TypeOf(headers[i].Batch)); err != nil {
		return storedBatch{}, err
	}
	b, err := l.withManifest(ctx, headers[i])
	return b, cmp.Or(err, b.lost)
}

// withManifest returns the batch that h describes. A missing or damaged manifest is no error, but sets lost.
func (l *ledger) withManifest(ctx context.Context, h header) (storedBatch, error) {
	m, err := l.readManifest(ctx, h.ManifestKey)
	if isLost(err) {
		return storedBatch{header: h, lost: doc.Errorf(doc.Conflict, "the document list of export batch %d is missing or damaged: restore it from a backup", h.Number)}, nil
	}
	return storedBatch{header: h, manifest: m}, err
}

// isLost reports whether err means that an object is missing or damaged, rather than unreachable.
func isLost(err error) bool {
	return doc.CodeOf(err) == doc.NotFound || errors.Is(err, blob.ErrDamaged)
}

// readManifest returns the manifest that is stored under key.
func (l *ledger) readManifest(ctx context.Context, key string) (manifest, error) {
	if cached, ok := l.manifests.Load(key); ok {
		return cached.(manifest), nil
	}
	var m manifest
	raw, err := blob.ByteStore{Store: l.store}.Get(ctx, key)
	if err == nil {
		err = json.Unmarshal(raw, &m)
	}
	if err != nil {
		return m, fmt.Errorf("read the document list of an export batch: %w", err)
	}
	l.manifests.Store(key, m)
	return m, nil
}
