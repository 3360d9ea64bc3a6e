package worker

import (
	"context"
	"crypto/sha256"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// memoryLog is a log that stores the submitted documents.
type memoryLog struct {
	Log
	records map[doc.ID]doc.Record
}

func (l memoryLog) Latest(ctx context.Context, id doc.ID) (doc.Record, uint64, error) {
	if r, ok := l.records[id]; ok {
		return r, 1, nil
	}
	return l.Log.Latest(ctx, id)
}

func (l memoryLog) Submit(_ context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	content, err := io.ReadAll(r)
	id := doc.IDFromDigest(sha256.Sum256(content))
	if _, ok := l.records[id]; !ok {
		l.records[id] = doc.Record{Arrival: doc.Arrival{ID: id, Name: d.Name, Parent: d.Parent}}
	}
	return doc.Receipt{ID: id, State: l.records[id].State}, err
}

func TestReprocessingAddsNoDocumentForAnEarlierPart(t *testing.T) {
	t.Parallel()
	mail := "From: a@example.org\nTo: b@example.org\nMIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n"
	for _, name := range []string{"a", "b"} {
		mail += "--b\nContent-Type: text/plain; name=" + name + ".txt\n\nInvoice " + name + "\nTotal 7.00\n"
	}
	mail += "--b--\n"
	for name, tt := range map[string]struct {
		children      []string // the names of documents with other bytes; "" for an erased one
		added, warned int
	}{
		"same names":            {children: []string{"a.txt.eml", "b.txt.eml"}},
		"erased":                {children: []string{"", "b.txt.eml"}},
		"new part":              {children: []string{"b.txt.eml"}, added: 1},
		"new part, one erased":  {children: []string{""}, warned: 2},
		"another name in place": {children: []string{"c.txt.eml", "b.txt.eml"}, warned: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &surroundings{}
			log := memoryLog{Log: s, records: map[doc.ID]doc.Record{}}
			w, rec := s.open(t), s.keep([]byte(mail))
			w.cfg.Log = log
			for _, name := range tt.children {
				child := doc.Record{Arrival: doc.Arrival{ID: doc.IDFromDigest(sha256.Sum256([]byte(name))), Name: name, Parent: rec.ID}}
				if name == "" {
					child.State, child.UpdatedAt = doc.StateErased, rec.ReceivedAt.Add(time.Hour)
				}
				log.records[child.ID], rec.Children = child, append(rec.Children, child.ID)
			}
			for run := range 2 {
				rec.State = doc.StateReading
				out, done, err := w.extractDocument(t.Context(), rec, false)
				rec, err = w.outcomeRevision(t.Context(), rec, pageEdit{}, out, err, true)
				if done(); err != nil || rec.Result == nil {
					t.Fatal(err, rec.Reason)
				}
				want, warned := len(tt.children)+tt.added, strings.Count(strings.Join(rec.Result.Warnings, "\n"), reasonUnmatched)
				if len(log.records) != want || len(rec.Children) != want || warned != tt.warned {
					t.Errorf("run %d: %d documents, children %v, warnings %q", run, len(log.records), rec.Children, rec.Result.Warnings)
				}
			}
		})
	}
}
