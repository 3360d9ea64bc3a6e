package index

import (
	"errors"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

func TestReferrers(t *testing.T) {
	t.Parallel()
	db := openTest(t)
	x := db.Index()
	file, mail, part, joined := record(1), record(2), record(3), record(4)
	mail.Children, part.Parent = []doc.ID{file.ID}, file.ID
	joined.Channel, joined.Assembly = "batch", &doc.Assembly{Sources: []doc.PageRef{{Document: file.ID, Page: 1}, {Document: file.ID, Page: 2}}}
	if err := x.ApplyAll([]Change{{1, file}, {2, mail}, {3, part}, {4, joined}}); err != nil {
		t.Fatal(err)
	}
	check := func(when string, want ...doc.ID) {
		t.Helper()
		slices.Sort(want)
		if got, err := x.Referrers(file.ID); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: got %v, %v; want %v", when, got, err, want)
		}
	}
	check("as applied", mail.ID, part.ID, joined.ID)

	err := db.Update(func(tx *bbolt.Tx) error { // as 0.14.0 leaves the file
		kids := tx.Bucket(bucketKids)
		return errors.Join(kids.Delete([]byte(file.ID+mail.ID)), kids.Delete([]byte(file.ID+joined.ID)), markForeign(tx))
	})
	if err = errors.Join(err, db.Update(beginRebuild), rebuildBatches(db, 2)); err != nil {
		t.Fatal(err)
	}
	check("after an upgrade", mail.ID, part.ID, joined.ID)

	mail.Revision, mail.Children = 2, nil
	if err := x.Apply(5, mail); err != nil {
		t.Fatal(err)
	}
	check("without the child", part.ID, joined.ID)
}
