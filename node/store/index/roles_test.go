package index

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/migrate"
)

// removeRoles rewrites the rows as 0.15.0 wrote them: without roles, and with the document mislisted as erased.
func removeRoles(tx *bbolt.Tx, records []doc.Record, mislisted doc.ID) (err error) {
	t := newIndexTx(tx, nil)
	for _, rec := range records {
		key := rowKey(rec)
		r, decodeErr := decodeRow(t.rows.Get(key))
		if decodeErr != nil {
			return decodeErr
		}
		r.summary = regexp.MustCompile(`,"role":"\w+"`).ReplaceAll(r.summary, nil)
		r.summary = bytes.Replace(r.summary, []byte(`"status":"replaced"`), []byte(`"status":"rejected"`), 1)
		if rec.ID == mislisted {
			r.state = erasedState
			err = errors.Join(err, t.byState.Delete(stateKey(rec, key)), t.byState.Put(append([]byte{erasedState}, key...), nil))
		}
		err = errors.Join(err, t.rows.Put(key, r.encode()))
	}
	counts := tx.Bucket(bucketCounts)
	return errors.Join(err, counts.Delete(keyReplaced), putUint(counts, []byte("serased"), 2), markForeign(tx))
}

func TestRoles_AlsoAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	var all []doc.Record
	for n := range 6 {
		all = append(all, done(t, record(n), noon))
	}
	plain, mail, replaced, early, failed, erased := &all[0], &all[1], &all[2], &all[3], &all[4], &all[5]
	mail.Children, mail.Result.Pages = []doc.ID{plain.ID}, 0
	replaced.State, replaced.Replaced = doc.StateFailed, true
	early.State, early.Reason = doc.StateFailed, doc.Rejection{Code: doc.RejectedResplit}.Reason("split again")
	stored, err := json.Marshal(early)
	if err == nil {
		*early, err = migrate.DecodeRevision(stored)
	}
	if err != nil {
		t.Fatal(err)
	}
	failed.State, erased.State, erased.Result = doc.StateFailed, doc.StateErased, nil

	check := func(x *Index, wantMislisted int) {
		t.Helper()
		for q, want := range map[doc.Query][]doc.ID{
			{State: doc.StateErased}: {erased.ID}, {State: doc.StateFailed}: {failed.ID}, {Role: doc.AsContainer}: {mail.ID},
			{Role: doc.AsReplaced}: {replaced.ID, early.ID}, {Role: doc.AsDocument}: {plain.ID, failed.ID},
		} {
			list, err := x.List(q)
			got := ids(list)
			slices.Sort(got)
			if slices.Sort(want); err != nil || !slices.Equal(got, want) || list.Matched != len(want) || q.Role != "" && list.Documents[0].Role != q.Role {
				t.Errorf("state %q, role %q: got %+v, %v; want %v", q.State, q.Role, list, err, want)
			}
		}
		want := map[doc.State]int{doc.StateDone: 2, doc.StateFailed: 1, doc.StateErased: 1, doc.State(listing.Replaced): 2}
		if o, err := x.Overview(noon); err != nil || !maps.Equal(o.ByState, want) || o.Total != len(all) {
			t.Errorf("the overview is %+v, %v", o, err)
		}
		if n, _, err := x.Mislisted(); err != nil || n != wantMislisted {
			t.Errorf("%d documents were mislisted, want %d: %v", n, wantMislisted, err)
		}
	}
	path := filepath.Join(t.TempDir(), "cache.db")
	for start := range 3 {
		d, err := Open(path, cache.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if start == 0 {
			applyRecords(t, d.Index(), all)
			check(d.Index(), 0)
			err = d.Update(func(tx *bbolt.Tx) error { return removeRoles(tx, all, replaced.ID) })
		} else {
			check(d.Index(), 1)
		}
		if err := errors.Join(err, d.Close()); err != nil {
			t.Fatal(err)
		}
	}
}
