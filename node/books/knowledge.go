package books

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
)

// State is the replicated control state.
type State interface {
	Get(kind, key string) (value []byte, version uint64, ok bool)
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
	Watch(kind string) (changed <-chan struct{}, stop func())
}

// Objects keeps lists of suppliers.
type Objects interface {
	Put(ctx context.Context, key string, body []byte) error
	Get(ctx context.Context, key string) ([]byte, error)
	Delete(ctx context.Context, key string) error
	// Keys gives the keys that start with prefix.
	Keys(ctx context.Context, prefix string) ([]string, error)
}

// What a site says of itself and its suppliers is two entries of the control state. Lists take
// megabytes: they are objects, which the second entry names.
const (
	stateKind    = "site"
	keyCompanies = "companies"
	keySuppliers = "suppliers"

	mostKept = 5
)

// holding names the lists of suppliers.
type holding struct {
	Kept  []doc.SupplierList `json:"kept,omitempty"`  // the latest first
	Edits string             `json:"edits,omitempty"` // digest of what people changed
	Salt  string             `json:"salt,omitempty"`  // of the hashes of forgotten suppliers
}

func (h holding) used() string {
	for _, l := range h.Kept {
		if l.Used {
			return l.Digest
		}
	}
	return ""
}

// edits is what people changed in lists and in what was learned, by the ID of the supplier.
type edits struct {
	Changed   map[string]site.Supplier `json:"changed,omitempty"`
	Same      map[string]string        `json:"same,omitempty"`      // an ID to that of the supplier that it is
	Forgotten []string                 `json:"forgotten,omitempty"` // hashes of their keys
	NotOurs   []string                 `json:"not_ours,omitempty"`  // names that are not to be proposed as ours again
}

// known holds the organisation's companies and its registered suppliers at one moment. It never changes.
type known struct {
	companies []site.Company
	list      []site.Supplier // as it was imported
	edits     edits
	holding   holding
	source    source

	listed   *index     // list, without the organisation itself and deleted suppliers
	listSite *site.Site // of listed, at the same positions
	edited   *index
	hidden   map[int]bool        // positions in listed that edited replaces
	aliases  map[string]string   // IDs of merged suppliers to the ID that remains
	merged   map[string][]string // the reverse
	site     *site.Site          // for extraction
}

// source identifies what a known was built from.
type source struct {
	companies, suppliers uint64 // versions of the entries in the control state
	history              uint64
}

// idOf gives the ID of a supplier: of what says best who it is.
func idOf(s site.Supplier) string {
	var key string
	switch {
	case s.Number != "":
		key = "number " + s.Number
	case len(s.VAT) > 0:
		key = "vat " + s.VAT[0]
	default:
		key = "name " + nameKey(s.Name)
	}
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:10])
}

// Site gives what this member knows of the site and its suppliers.
func (b *Books) Site() *site.Site { return b.known.Load().site }

// Companies gives the companies that the site is.
func (b *Books) Companies() []site.Company { return b.known.Load().companies }

// Names gives what the companies that the site is are called.
func (b *Books) Names() (out []string) {
	for _, c := range b.Companies() {
		out = append(out, c.Name)
	}
	return out
}

// load brings the suppliers up to date with the control state and the history.
func (b *Books) load(ctx context.Context) error {
	b.loading.Lock()
	defer b.loading.Unlock()
	old := b.known.Load()
	next := known{companies: b.ours, list: old.list, edits: old.edits}
	var complete bool
	next.source.history, complete = b.history.status()
	if raw, version, ok := b.cfg.State.Get(stateKind, keyCompanies); ok {
		next.companies, next.source.companies = nil, version
		if err := json.Unmarshal(raw, &next.companies); err != nil {
			return fmt.Errorf("read who the site is: %w", err)
		}
	}
	var err error
	if next.holding, next.source.suppliers, err = b.holding(); err != nil {
		return err
	}
	if used := next.holding.used(); used != old.holding.used() {
		next.list = nil
		if err := b.object(ctx, used, &next.list); err != nil {
			return err
		}
	}
	if next.holding.Edits != old.holding.Edits {
		next.edits = edits{}
		if err := b.object(ctx, next.holding.Edits, &next.edits); err != nil {
			return err
		}
	}
	if next.source != old.source {
		b.publish(next, old)
	}
	if (complete || b.cfg.List == nil) && !b.loaded.Swap(true) && b.cfg.OnLoaded != nil {
		b.cfg.OnLoaded()
	}
	return nil
}

// publish indexes k and makes it current. It reuses the indexes of old that are still valid.
func (b *Books) publish(k known, old *known) {
	newCompanies := old.listed == nil || k.source.companies != old.source.companies
	if newCompanies {
		b.history.setCompanies(k.companies)
	}
	k.listed, k.listSite = old.listed, old.listSite
	if newCompanies || k.holding.used() != old.holding.used() || !slices.Equal(k.edits.Forgotten, old.edits.Forgotten) {
		k.indexList()
		plain := make([]site.Supplier, len(k.listed.entries))
		for i, e := range k.listed.entries {
			plain[i] = e.Supplier
		}
		k.listSite = site.New(k.companies, plain)
	}
	k.indexEdits()
	b.read(&k, func(d *directory) { k.site = d.siteForReading() })
	b.known.Store(&k)
}

func (b *Books) holding() (h holding, version uint64, err error) {
	raw, version, ok := b.cfg.State.Get(stateKind, keySuppliers)
	if ok {
		if err := json.Unmarshal(raw, &h); err != nil {
			return h, version, fmt.Errorf("read which suppliers there are: %w", err)
		}
	}
	return h, version, nil
}

// forgot says whether somebody had a supplier forgotten.
func (k *known) forgot(s site.Supplier) bool {
	return len(k.edits.Forgotten) > 0 && slices.Contains(k.edits.Forgotten, k.holding.forgotten(s))
}

// Where objects with suppliers stand: those that are used, and lists that somebody looks at before using them.
const (
	objectsPrefix = "suppliers/"
	readPrefix    = "suppliers-read/"
)

// object reads an object with suppliers; "" names an empty one.
func (b *Books) object(ctx context.Context, digest string, into any) error {
	if digest == "" {
		return nil
	}
	return b.objectAt(ctx, objectsPrefix+digest, into)
}

func (b *Books) objectAt(ctx context.Context, key string, into any) error {
	raw, err := b.cfg.Objects.Get(ctx, key)
	if err != nil {
		return fmt.Errorf("read the suppliers: %w", err)
	}
	z, err := gzip.NewReader(bytes.NewReader(raw))
	if err == nil {
		raw, err = io.ReadAll(z)
	}
	if err == nil {
		err = json.Unmarshal(raw, into)
	}
	if err != nil {
		return fmt.Errorf("read the suppliers in %s: %w", key, err)
	}
	return nil
}

// keep writes an object with suppliers and gives its digest.
func (b *Books) keep(ctx context.Context, v any) (string, error) {
	return b.keepAt(ctx, objectsPrefix, v)
}

func (b *Books) keepAt(ctx context.Context, prefix string, v any) (string, error) {
	raw, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("write the suppliers: %w", err)
	}
	var out bytes.Buffer
	z := gzip.NewWriter(&out)
	if _, err := z.Write(raw); err != nil {
		return "", err
	}
	if err := z.Close(); err != nil {
		return "", err
	}
	sum := sha256.Sum256(out.Bytes())
	digest := hex.EncodeToString(sum[:])
	if err := b.cfg.Objects.Put(ctx, prefix+digest, out.Bytes()); err != nil {
		return "", fmt.Errorf("write the suppliers: %w", err)
	}
	return digest, nil
}
