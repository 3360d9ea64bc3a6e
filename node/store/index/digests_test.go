package index

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/cache"
)

// digestFixture is an index file whose digests hold the names of finished documents.
type digestFixture struct {
	*testing.T
	path    string
	db      *DB
	derived int // calls of the digester, each of which needs a decoded record
}

func newDigestFixture(t *testing.T, documents int) *digestFixture {
	f := &digestFixture{T: t, path: filepath.Join(t.TempDir(), "cache.db")}
	f.reopen("names1")
	t.Cleanup(func() { f.db.Close() })
	var changes []Change
	for n := range documents {
		changes = append(changes, Change{uint64(n + 1), done(t, record(n), noon)})
	}
	f.check(f.db.Index().ApplyAll(changes))
	return f
}

func (f *digestFixture) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// reopen opens the file with one digester for each name.
func (f *digestFixture) reopen(names ...string) {
	f.Helper()
	if f.db != nil {
		f.check(f.db.Close())
	}
	var digesters []Digester
	for _, name := range names {
		digesters = append(digesters, Digester{Name: name, Digest: func(r doc.Record, previous []byte) []byte {
			if f.derived++; r.State != doc.StateDone {
				return previous
			}
			return []byte("digest of " + r.Name)
		}})
	}
	var err error
	f.db, err = Open(f.path, cache.Options{}, digesters...)
	f.check(err)
}

// read returns all digests with the given name, and fails unless exactly wantDerived of them had to be derived.
func (f *digestFixture) read(name string, wantDerived int) map[doc.ID]string {
	f.Helper()
	all := map[doc.ID]string{}
	f.derived = 0
	for after, more := doc.ID(""), true; more; more = after != "" {
		found, last, err := f.db.Index().Digests(name, after)
		f.check(err)
		for _, d := range found {
			all[d.ID] = string(d.Data)
		}
		after = last
	}
	if f.derived != wantDerived {
		f.Errorf("%d digests were derived, want %d", f.derived, wantDerived)
	}
	return all
}

// change appends the next revision of document n.
func (f *digestFixture) change(n int, state doc.State, name string) {
	f.Helper()
	r, _ := f.db.Index().Get(docID(n))
	r.Revision, r.State, r.Name = r.Revision+1, state, name
	f.check(f.db.Index().Apply(f.db.Index().Applied()+1, r))
}

func TestDigests_NeedNoRecordAfterARestart(t *testing.T) {
	t.Parallel()
	f := newDigestFixture(t, 20)
	f.change(1, doc.StateQueued, "being reprocessed")
	f.reopen("names1")
	if all := f.read("names1", 0); len(all) != 20 || all[docID(1)] != "digest of Scan 1.pdf" {
		t.Errorf("got %q", all)
	}
}

func TestDigests_AreDerivedOnceForANewName(t *testing.T) {
	t.Parallel()
	const documents = 2*maxDerivedPerBatch + 1
	f := newDigestFixture(t, documents)
	f.reopen("names2")
	for _, derived := range []int{documents, 0} {
		if all := f.read("names2", derived); len(all) != documents {
			t.Errorf("got %d digests, want %d", len(all), documents)
		}
	}
}

func TestDigests_FollowChangesByAReleaseWithoutThem(t *testing.T) {
	t.Parallel()
	f := newDigestFixture(t, 20)
	f.reopen()
	f.change(1, doc.StateDone, "renamed")
	f.change(2, doc.StateErased, "")
	f.check(f.db.Update(func(tx *bbolt.Tx) error { // 0.11.0 writes no details, and a disk may flip a bit
		heads := tx.Bucket(bucketHeads)
		r, _, err := getRecord(tx.Bucket(bucketDocs), f.db, docID(1))
		f.check(err)
		f.check(heads.Put([]byte(docID(1)), encodeHead(r)))
		return heads.Put([]byte(docID(3)), bytes.Replace(heads.Get([]byte(docID(3))), []byte("Scan"), []byte("Scam"), 1))
	}))
	if found, _, err := f.db.Index().Select(doc.Query{State: doc.StateDone, Type: "receipt"}, "", 100); err != nil || len(found) != 19 {
		t.Errorf("selected %d documents, want 19: %v", len(found), err)
	}
	f.reopen("names1")
	all := f.read("names1", 2)
	if len(all) != 19 || all[docID(1)] != "digest of renamed" || all[docID(3)] != "digest of Scan 3.pdf" {
		t.Errorf("got %q", all)
	}
}

func TestDigests_AreOverwrittenByAnErasure(t *testing.T) {
	t.Parallel()
	f := newDigestFixture(t, 20)
	for _, want := range []bool{true, false} {
		f.reopen("names1")
		raw, err := os.ReadFile(f.path)
		if f.check(err); bytes.Contains(raw, []byte("digest of Scan 7.pdf")) != want {
			t.Errorf("the file contains the digest: %v, want %v", !want, want)
		}
		f.change(7, doc.StateErased, "")
	}
}

func TestWalk_Until(t *testing.T) {
	t.Parallel()
	f := newDigestFixture(t, 20)
	for _, state := range []doc.State{"", doc.StateDone} {
		var got []doc.ID
		s := listing.Selection{State: state, Since: noon.Add(3 * time.Second), Until: noon.Add(5 * time.Second)}
		f.check(f.db.Index().WithScope(accessscope.Scope{}).Walk(s, func(e listing.Entry) bool { got = append(got, e.ID); return true }))
		if len(got) != 2 || got[0] != docID(4) || got[1] != docID(3) {
			t.Errorf("state %q: got %v, want the documents 4 and 3", state, got)
		}
	}
}

func TestSelectDigests_FollowsTypeAndScopeWithoutDecoding(t *testing.T) {
	t.Parallel()
	const count = maxDerivedPerBatch + 10
	f := newDigestFixture(t, count)
	f.reopen("names1", "added")
	first, _ := f.db.Index().Get(docID(0))
	for _, c := range []struct {
		name, docType string
		scope         accessscope.Scope
		want, decoded int
	}{
		{"missing digests", first.Kind(), accessscope.Scope{}, count, count},
		{"stored digests", first.Kind(), accessscope.Scope{}, count, 0},
		{"another type", "permit", accessscope.Scope{}, 0, 0},
		{"another scope", first.Kind(), accessscope.Scope{Types: []string{"permit"}}, 0, 0},
	} {
		got, before := 0, f.db.RecordsDecoded()
		for after, more := doc.ID(""), true; more; more = after != "" {
			found, last, err := f.db.Index().WithScope(c.scope).SelectDigests(c.docType, "added", after)
			f.check(err)
			got, after = got+len(found), last
		}
		if decoded := int(f.db.RecordsDecoded() - before); got != c.want || decoded != c.decoded {
			t.Errorf("%s: %d digests from %d decoded records, want %d from %d", c.name, got, decoded, c.want, c.decoded)
		}
	}
}
