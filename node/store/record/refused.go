package record

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// Rejection describes a revision that a sink rejected while accepting others.
type Rejection struct {
	Sink     string    `json:"sink"`
	ID       doc.ID    `json:"document"`
	Revision uint64    `json:"revision"`
	Reason   string    `json:"reason"`
	Since    time.Time `json:"since"`
	Tries    int       `json:"tries"`

	next time.Time // time of the next retry; a restart retries at once
}

const (
	refusedFile = "refused.json" // in the data directory
	// maxRefusedDocs is how many documents may be set aside. More than that indicates a fault in the sink itself,
	// whatever its health check reports.
	maxRefusedDocs  = 1000
	retryPeriod     = time.Minute
	maxRetryBackoff = 6 * time.Hour // between two attempts
)

// ReadRejections returns the rejected revisions recorded in the data directory dir, whether or not its node is
// running.
func ReadRejections(dir string) ([]Rejection, error) {
	raw, err := os.ReadFile(filepath.Join(dir, refusedFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var list []Rejection
	if err == nil {
		err = json.Unmarshal(raw, &list)
	}
	if err != nil {
		return nil, fmt.Errorf("read refused revisions: %w", err)
	}
	return list, nil
}

// refusedList is the persistent list of rejected revisions, with one entry per sink and document.
type refusedList struct {
	dir  string
	mu   sync.Mutex
	list []Rejection
}

// openRefused loads the list of rejected revisions. If the file is corrupt it returns an empty list and the error;
// a comparison finds the same revisions again.
func openRefused(dir string) (*refusedList, error) {
	list, err := ReadRejections(dir)
	return &refusedList{dir: dir, list: list}, err
}

// indexOf returns the position of the entry for sink and id, or -1. The caller must hold r.mu.
func (r *refusedList) indexOf(sink string, id doc.ID) int {
	return slices.IndexFunc(r.list, func(x Rejection) bool { return x.Sink == sink && x.ID == id })
}

// attempts returns how often a sink has rejected a document since it last accepted it.
func (r *refusedList) attempts(sink string, id doc.ID) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	if i := r.indexOf(sink, id); i >= 0 {
		return r.list[i].Tries
	}
	return 0
}

// add records a rejection and its reason, and schedules a retry with exponential backoff. It fails if the list is
// full.
func (r *refusedList) add(sink string, rec doc.Record, reason error, now time.Time) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := r.indexOf(sink, rec.ID)
	if i < 0 {
		if len(r.list) >= maxRefusedDocs {
			return fmt.Errorf("%s has already rejected %d documents: %w", sink, len(r.list), reason)
		}
		i = len(r.list)
		r.list = append(r.list, Rejection{Sink: sink, ID: rec.ID, Since: now.UTC()})
	}
	x := &r.list[i]
	x.Revision, x.Reason = rec.Revision, reason.Error()
	x.Tries++
	x.next = now.Add(background.RetryDelay(x.Tries, retryPeriod, maxRetryBackoff))
	return r.save()
}

// remove deletes the entry of a document that the sink has accepted.
func (r *refusedList) remove(sink string, id doc.ID) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := r.indexOf(sink, id)
	if i < 0 {
		return nil
	}
	r.list = slices.Delete(r.list, i, i+1)
	return r.save()
}

func (r *refusedList) save() error {
	b, err := json.MarshalIndent(r.list, "", "  ")
	if err == nil {
		err = durable.WriteFile(filepath.Join(r.dir, refusedFile), bytes.NewReader(append(b, '\n')))
	}
	if err != nil {
		return fmt.Errorf("save refused revisions: %w", err)
	}
	return nil
}

// dueForRetry returns the entries of a sink whose retry time has come.
func (r *refusedList) dueForRetry(sink string, now time.Time) []Rejection {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []Rejection
	for _, x := range r.list {
		if x.Sink == sink && !x.next.After(now) {
			out = append(out, x)
		}
	}
	return out
}

// summary returns a sentence that describes a sink's rejected revisions, or "" if there are none.
func (r *refusedList) summary(sink string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := 0
	var last Rejection
	for _, x := range r.list {
		if x.Sink == sink {
			n++
			last = x
		}
	}
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("%d documents were rejected and are being retried; the last is %s, revision %d: %s", n, last.ID, last.Revision, last.Reason)
}

// Rejections returns the rejected revisions of all sinks.
func (l *Log) Rejections() []Rejection {
	l.refused.mu.Lock()
	defer l.refused.mu.Unlock()
	return slices.Clone(l.refused.list)
}

// retryRefused retries the revisions that the sink rejected and that are due. If the sink is switched off, it
// discards them.
func (f *feed) retryRefused(ctx context.Context) {
	ctx, done, on := f.sinkEnabled(ctx)
	defer done()
	for _, x := range f.l.refused.dueForRetry(f.sink.Name(), time.Now()) {
		if !on { // once it is on again, a comparison finds what it lacks
			f.needsComparison.Store(true)
			if err := f.l.refused.remove(x.Sink, x.ID); err != nil {
				f.l.log.Warn("cannot drop a refused revision", "by", x.Sink, "error", err)
			}
			continue
		}
		if err := f.backfill(ctx, x.ID); err != nil {
			if ctx.Err() == nil {
				f.l.log.Warn("cannot retry refused revisions; retrying later", "by", x.Sink, "error", err)
			}
			return
		}
	}
}
