package record

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// A record names only the first delivery of its bytes. Each later delivery from another source is an object below
// sourcesPrefix, so that it creates no revision and no reader of the record sees it.
const sourcesPrefix = "sources/"

// delivery is how a file or a part of a file has arrived.
type delivery struct {
	Channel string `json:"channel"`
	Sender  string `json:"sender,omitempty"`
	Parent  doc.ID `json:"parent,omitempty"`
}

func sourcesPrefixOf(id doc.ID) string { return sourcesPrefix + string(id) + "/" }

// storeLaterDelivery records that d has delivered the bytes of the document id again.
func (l *Log) storeLaterDelivery(ctx context.Context, id doc.ID, d doc.Delivery) error {
	body, err := json.Marshal(delivery{d.Channel, d.Sender, d.Parent})
	if err == nil {
		store := blob.ByteStore{Store: l.DerivedStore(func(string) doc.ID { return id })}
		err = store.Put(ctx, fmt.Sprintf("%s%x.json", sourcesPrefixOf(id), sha256.Sum256(body)), body)
	}
	if err != nil {
		return fmt.Errorf("store the source of a repeated upload: %w", err)
	}
	return nil
}

// loadLaterDeliveries returns what storeLaterDelivery has stored for a document.
func (l *Log) loadLaterDeliveries(ctx context.Context, id doc.ID) ([]delivery, error) {
	store := blob.ByteStore{Store: l.cfg.Store}
	keys, err := store.Keys(ctx, sourcesPrefixOf(id))
	if err != nil {
		return nil, err
	}
	all := make([]delivery, len(keys))
	for i, key := range keys {
		body, err := store.Get(ctx, key)
		if err == nil {
			err = json.Unmarshal(body, &all[i])
		}
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// DeleteSources deletes the later deliveries of an erased document.
func DeleteSources(ctx context.Context, store blob.Store, id doc.ID) error {
	keys, err := blob.ByteStore{Store: store}.Keys(ctx, sourcesPrefixOf(id))
	for _, key := range keys {
		err = errors.Join(err, store.Delete(ctx, key))
	}
	return err
}

// Sources returns every delivery of the document a, of the files that contained it, and of the files whose pages it has.
// A file that is not stored also has the deliveries of a stored document with the same bytes. After an error, the
// result is incomplete.
func (l *Log) Sources(ctx context.Context, a doc.Arrival) ([]doc.DocumentSource, error) {
	w := sourceWalk{log: l}
	stored, isStored := l.index().Get(a.ID)
	if isStored {
		w.addDocument(ctx, stored.Arrival, nil, "")
	}
	if !isStored || stored.Channel != a.Channel || stored.Sender != a.Sender {
		w.addDocument(ctx, a, nil, "")
	}
	return w.found, w.err
}

// sourceWalk collects the deliveries of a document, from the document up to the files that were uploaded.
type sourceWalk struct {
	log   *Log
	path  []doc.ID // edits of pages can make a document its own ancestor
	found []doc.DocumentSource
	err   error
}

// addDocument adds the deliveries of a. channels and sender are those of the parts that have led to a.
func (w *sourceWalk) addDocument(ctx context.Context, a doc.Arrival, channels []string, sender string) {
	w.path = append(w.path, a.ID)
	defer func() { w.path = w.path[:len(w.path)-1] }()
	all := []delivery{{a.Channel, a.Sender, a.Parent}}
	if a.Assembly != nil {
		for _, page := range a.Assembly.Sources {
			if d := (delivery{a.Channel, a.Sender, page.Document}); page.Document != "" && !slices.Contains(all, d) {
				all = append(all, d)
			}
		}
	}
	if a.ID.Valid() {
		later, err := w.log.loadLaterDeliveries(ctx, a.ID)
		all, w.err = append(all, later...), errors.Join(w.err, err)
	}
	for _, d := range all {
		if d.Sender == "" { // as in a tombstone
			d.Sender = sender
		}
		through := append(slices.Clip(channels), d.Channel)
		if parent, ok := w.log.index().Get(d.Parent); ok && !slices.Contains(w.path, d.Parent) {
			w.addDocument(ctx, parent.Arrival, through, d.Sender)
		} else {
			w.found = append(w.found, append(slices.Clip(through), d.Sender))
		}
	}
}
