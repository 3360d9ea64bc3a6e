package batches

import (
	"cmp"
	"context"
	"encoding/json"
	"hash/maphash"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// fakeDocuments is an in-memory document index.
type fakeDocuments struct {
	mu      sync.Mutex
	records []doc.Record // sorted by ID
	earlier map[doc.ID][]doc.Record
	gets    int // calls of Get
}

func (d *fakeDocuments) find(id doc.ID) (int, bool) {
	return slices.BinarySearchFunc(d.records, id, func(r doc.Record, id doc.ID) int { return cmp.Compare(r.ID, id) })
}

func (d *fakeDocuments) put(records ...doc.Record) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, r := range records {
		if i, ok := d.find(r.ID); ok {
			r.Revision = max(r.Revision, d.records[i].Revision+1)
			d.earlier[r.ID] = append(d.earlier[r.ID], d.records[i])
			if d.records[i] = r; r.State == doc.StateErased {
				delete(d.earlier, r.ID)
			}
		} else {
			d.records = slices.Insert(d.records, i, r)
		}
	}
}

func (d *fakeDocuments) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.gets++
	if i, ok := d.find(id); ok && accessscope.FromContext(ctx).CoversType(d.records[i].Kind()) {
		return d.records[i], nil
	}
	return doc.Record{}, doc.Errorf(doc.NotFound, "no document")
}

func (d *fakeDocuments) Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error) {
	latest, err := d.Get(ctx, id)
	d.mu.Lock()
	defer d.mu.Unlock()
	return append(slices.Clone(d.earlier[id]), latest), err
}

func (d *fakeDocuments) Select(_ context.Context, q doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	start, exact := d.find(after)
	if exact {
		start++
	}
	for _, r := range d.records[start:min(start+limit, len(d.records))] {
		if last = r.ID; (q.Type == "" || q.Type == r.Kind()) && (q.State == "" || q.State == r.State) && q.Match(r.Result.Facts()) {
			found = append(found, r)
		}
	}
	return found, last, nil
}

func (d *fakeDocuments) SelectExcept(ctx context.Context, q doc.Query, after doc.ID, limit int, isKnown func(doc.ID) bool) (
	found []doc.Record, known []doc.ID, last doc.ID, err error,
) {
	all, last, err := d.Select(ctx, q, after, limit)
	for _, r := range all {
		if isKnown(r.ID) {
			known = append(known, r.ID)
		} else {
			found = append(found, r)
		}
	}
	return found, known, last, err
}

func (d *fakeDocuments) Stamps(_ context.Context, ids []doc.ID) ([]uint64, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	stamps := make([]uint64, len(ids))
	for i, id := range ids {
		if at, ok := d.find(id); ok {
			encoded, err := json.Marshal(d.records[at])
			if err != nil {
				return nil, err
			}
			stamps[i] = maphash.Bytes(basisSeed, encoded)
		}
	}
	return stamps, nil
}

type fakeTypes struct{}

func (fakeTypes) Get(_ context.Context, name string) (doc.Type, error) {
	return doc.Type{Name: name, Fields: []doc.FieldSpec{{Name: "invoice_number", Type: doc.Text}, {Name: "gross_total", Type: doc.Money}}}, nil
}

// invoice returns a done invoice whose number is "No-" and its ID. Each of fields is "name=value".
func invoice(id doc.ID, gross string, fields ...string) doc.Record {
	r := doc.Record{Arrival: doc.Arrival{ID: id}, Revision: 2, State: doc.StateDone, Result: &doc.Result{Type: doc.TypeBooked}}
	for _, pair := range append(fields, "invoice_number=No-"+string(id), "gross_total="+gross, "seller_name=Kranich", "invoice_date=2026-11-09", "currency=EUR") {
		if name, value, _ := strings.Cut(pair, "="); r.Result.Field(name) == nil {
			r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Value: value})
		}
	}
	return r
}

func inState(r doc.Record, state doc.State) doc.Record {
	if r.State = state; state == doc.StateErased {
		r.Result = nil
	}
	return r
}

// fixture is a Service with its dependencies.
type fixture struct {
	*Service
	t     testing.TB
	docs  *fakeDocuments
	state *settingtest.Memory
}

func newFixture(t testing.TB, records ...doc.Record) fixture {
	t.Helper()
	store, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	f := fixture{t: t, docs: &fakeDocuments{earlier: map[doc.ID][]doc.Record{}}, state: settingtest.New()}
	f.docs.put(records...)
	f.Service = New(Config{State: f.state, Store: store, Documents: f.docs, Types: fakeTypes{}, CatchUp: func(context.Context) error { return nil }})
	return f
}

// otherNode returns a fixture that shares the stored data of f, but not its memory.
func (f fixture) otherNode() fixture {
	f.Service = New(f.cfg)
	return f
}

var newCSV = accounting.BatchRequest{Format: doc.ExportCSV}

func (f fixture) create(req accounting.BatchRequest) accounting.BatchDetails {
	f.t.Helper()
	b, err := f.Create(f.t.Context(), doc.Query{}, req, "user:anna")
	if err != nil {
		f.t.Fatal(err)
	}
	return b
}

func (f fixture) preview() accounting.BatchPreview {
	f.t.Helper()
	p, err := f.Preview(f.t.Context(), doc.Query{}, newCSV)
	if err != nil {
		f.t.Fatal(err)
	}
	return p
}

func (f fixture) file(ctx context.Context, number int) (string, error) {
	_, file, err := f.Open(ctx, number)
	if err != nil {
		return "", err
	}
	content, err := io.ReadAll(file)
	return string(content), cmp.Or(err, file.Close())
}

// objects returns the keys of the stored objects that contain text.
func (f fixture) objects(text string) (found []string) {
	f.t.Helper()
	store := blob.ByteStore{Store: f.cfg.Store}
	keys, err := store.Keys(f.t.Context(), Prefix)
	if err != nil {
		f.t.Fatal(err)
	}
	for _, key := range keys {
		content, err := store.Get(f.t.Context(), key)
		if err != nil {
			f.t.Fatal(err)
		}
		if strings.Contains(string(content), text) {
			found = append(found, key)
		}
	}
	return found
}

// summarise lists invoices as "ID", omissions as "ID:reason" and changes as "ID!kind".
func summarise(invoices []accounting.Invoice, omitted []accounting.Omission, changes []accounting.Change) string {
	var words []string
	for _, i := range invoices {
		words = append(words, string(i.ID))
	}
	for _, o := range omitted {
		words = append(words, string(o.ID)+":"+o.Reason)
	}
	for _, c := range changes {
		words = append(words, string(c.ID)+"!"+string(c.Kind))
	}
	return strings.Join(words, " ")
}

func (f fixture) expectPreview(want string) {
	f.t.Helper()
	if p := f.preview(); summarise(p.Invoices, p.Omitted, p.Changes) != want {
		f.t.Errorf("the preview is %q, want %q", summarise(p.Invoices, p.Omitted, p.Changes), want)
	}
}
