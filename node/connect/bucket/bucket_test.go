package bucket

import (
	"crypto/sha256"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
)

// Names as programs give them; an object that ends in a slash is one like any other.
var odd = []string{"a b.pdf", "a+b.pdf", "a%20b.pdf", "100%.pdf", "Müller & Söhne/Rechnung (1).pdf", "deep/er/x.pdf", "=1+1.pdf", "?#&;.pdf", "日本.pdf", "' \".pdf", "folder/"}

func TestBucket_OneDocumentAnObject(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 3)
	set := srv.MakeBucketWithOptions("inbox", "in coming/", minio.MakeBucketOptions{})
	want := map[string]int{}
	for _, k := range odd {
		srv.Put("inbox", "in coming/"+k, "text of "+k)
		want["in coming/"+k] = 1
	}
	srv.Put("inbox", "elsewhere/x.pdf", "not meant")
	srv.Put("inbox", "in coming/empty.pdf", "")
	srv.Put("inbox", "in coming/marker/", "")
	srv.Put("inbox", "in coming/large.pdf", strings.Repeat("x", 1<<20+1))
	srv.Put("inbox", "in coming/copy.pdf", "text of "+odd[0]) // the same bytes: taken, and no second document
	want["in coming/copy.pdf"] = 1
	s.add("scans", set)
	buckettest.WaitUntil(t, "all are taken", func() bool { return maps.Equal(s.taken(), want) })
	buckettest.WaitUntil(t, "all results are written", func() bool { return len(srv.Keys("inbox")) == 2*len(want)+4 })
	for _, k := range sortedKeys(want) {
		var r Result
		if err := json.Unmarshal([]byte(srv.Read("inbox", k+resultSuffix)), &r); err != nil || r.State != doc.StateDone || !r.ID.Valid() {
			t.Errorf("result of %q: %v, %+v", k, err, r)
		}
		buckettest.WaitUntil(t, k+" is tagged", func() bool {
			tags, err := srv.GetObjectTagging(t.Context(), "inbox", k, minio.GetObjectTaggingOptions{})
			return err == nil && tags.Count() > 0
		})
		tags, err := srv.GetObjectTagging(t.Context(), "inbox", k, minio.GetObjectTaggingOptions{})
		if err != nil || tags.ToMap()[tagDocument] != string(r.ID) || tags.ToMap()[tagState] != "done" {
			t.Errorf("tags of %q: %v, %v", k, tags, err)
		}
	}
	for _, m := range s.members {
		buckettest.WaitUntil(t, "each member knows how it is", func() bool {
			b := m.shows("scans")
			return b.Waiting == 0 && b.Refused == 2 && b.Objects == len(want)+2 && strings.Contains(b.Unread[0].Why+b.Unread[1].Why, "empty")
		})
	}
	if got := s.taken(); !maps.Equal(got, want) {
		t.Errorf("taken %v, want %v", got, want)
	}
	if r, ok := s.find("in coming/deep/er/x.pdf"); !ok || r.Name != "x.pdf" || r.Sender != "bucket:scans" {
		t.Errorf("the document says where it came from: %+v", r.Arrival)
	}
	for _, b := range s.members[1].List(t.Context()) {
		if text, err := json.Marshal(b); err != nil || strings.Contains(string(text), buckettest.Secret) {
			t.Errorf("the secret is shown: %s, %v", text, err)
		}
	}
}

func TestBucket_NewContentIsANewDocumentAndALaterResultIsWritten(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 2)
	set := srv.MakeBucketWithOptions("inbox", "", minio.MakeBucketOptions{ObjectLocking: true}) // and so versions
	set.Results = "results"
	srv.Put("inbox", "a.pdf", "first")
	s.add("scans", set)
	buckettest.WaitUntil(t, "the result is written", func() bool { return strings.Contains(srv.Read("inbox", "results/a.pdf.recto.json"), `"done"`) })
	first, _ := s.find("a.pdf")
	first.Revision, first.State = 3, doc.StateReview
	s.change(first)
	buckettest.WaitUntil(t, "a later revision is written", func() bool {
		return strings.Contains(srv.Read("inbox", "results/a.pdf.recto.json"), `"revision": 3`)
	})
	srv.Put("inbox", "a.pdf", "bad second")
	buckettest.WaitUntil(t, "the new content is taken", func() bool { return s.taken()["a.pdf"] == 2 })
	buckettest.WaitUntil(t, "its result replaces the other", func() bool { return strings.Contains(srv.Read("inbox", "results/a.pdf.recto.json"), `"failed"`) })
	s.mu.Lock()
	var second doc.Record
	for _, r := range s.records {
		if r.State == doc.StateFailed {
			second = r
		}
	}
	s.mu.Unlock()
	second.Revision, second.State = 4, doc.StateErased
	s.change(second)
	buckettest.WaitUntil(t, "the result of an erased document goes", func() bool { return srv.Read("inbox", "results/a.pdf.recto.json") == "" })
	if !slices.Contains(srv.Keys("inbox"), "a.pdf") {
		t.Error("the object is gone, which nobody asked for")
	}
}

func TestBucket_MovesAndDeletesOnlyWhatWasRead(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	for _, c := range []struct {
		after string
		want  []string
	}{
		{doc.ObjectMoves, []string{"done/a b.pdf", "in/a b.pdf.recto.json", "in/bad.pdf", "in/bad.pdf.recto.json"}},
		{doc.ObjectDeleted, []string{"in/a b.pdf.recto.json", "in/bad.pdf", "in/bad.pdf.recto.json"}},
	} {
		set := srv.MakeBucketWithOptions(c.after, "in/", minio.MakeBucketOptions{})
		set.After, set.MoveTo = c.after, "done"
		srv.Put(c.after, "in/a b.pdf", c.after)
		srv.Put(c.after, "in/bad.pdf", "bad "+c.after)
		s.add(c.after, set)
		buckettest.WaitUntil(t, "the bucket is as asked", func() bool { return slices.Equal(srv.Keys(c.after), c.want) })
	}
	_, err := s.members[0].Set(t.Context(), "x", doc.BucketSetting{URL: "http://" + srv.Addr + "/move/in/", After: "move", MoveTo: "in"}, "anna")
	if doc.CodeOf(err) != doc.Invalid {
		t.Errorf("moved to where documents are taken from: %v", err)
	}
}

func TestBucket_AwayAndBack(t *testing.T) {
	t.Parallel()
	srv, other, s := buckettest.NewServer(t), buckettest.NewServer(t), newSite(t, 1)
	s.add("one", srv.MakeBucketWithOptions("one", "", minio.MakeBucketOptions{}))
	s.add("two", other.MakeBucketWithOptions("two", "", minio.MakeBucketOptions{}))
	m := s.members[0]
	srv.Kill()
	buckettest.WaitUntil(t, "it is seen", func() bool { return strings.Contains(m.shows("one").Away, "is unreachable") })
	other.Put("two", "b.pdf", "b")
	buckettest.WaitUntil(t, "the other one goes on", func() bool { return s.taken()["b.pdf"] == 1 })
	srv.Start()
	srv.Put("one", "a.pdf", "a")
	buckettest.WaitUntil(t, "it is back", func() bool { return s.taken()["a.pdf"] == 1 && m.shows("one").Away == "" })

	s.mu.Lock()
	s.refuse = doc.Errorf(doc.Full, "not enough room on the disk")
	s.mu.Unlock()
	srv.Put("one", "c.pdf", "c")
	buckettest.WaitUntil(t, "that Recto takes nothing is said", func() bool { return strings.Contains(m.shows("one").Away, "not enough room") })
	s.mu.Lock()
	s.refuse = nil
	s.mu.Unlock()
	buckettest.WaitUntil(t, "it is taken when there is room", func() bool { return s.taken()["c.pdf"] == 1 })
	if err := m.Remove(t.Context(), "one"); err != nil {
		t.Fatal(err)
	}
	buckettest.WaitUntil(t, "it is gone", func() bool { return m.shows("one").Name == "" })
	srv.Put("one", "d.pdf", "d")
	if err := m.ScanNow(t.Context(), "one"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("an event of a bucket that was removed: %v", err)
	}
}

func TestBucket_ADeadMembersShareIsTaken(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 3)
	s.mu.Lock()
	s.members[2].down = true // it does not run, and the others do not know
	s.mu.Unlock()
	s.members[2].Stop()
	s.add("scans", srv.MakeBucketWithOptions("inbox", "", minio.MakeBucketOptions{}))
	for _, k := range odd {
		srv.Put("inbox", k, k)
	}
	buckettest.WaitUntil(t, "all are taken", func() bool { return len(s.taken()) == len(odd) })
}

func TestBucket_SaysWhatTheServerCanDo(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	plain := srv.MakeBucketWithOptions("plain", "x/", minio.MakeBucketOptions{})
	locked := srv.MakeBucketWithOptions("locked", "", minio.MakeBucketOptions{ObjectLocking: true})
	wrong, none := plain, plain
	wrong.Secret = "wrong"
	none.URL = strings.Replace(plain.URL, "/plain/", "/none/", 1)
	for _, c := range []struct {
		set  doc.BucketSetting
		code doc.Code
		want string // abilities, those that are there in capitals
	}{
		{plain, "", "LIST WRITE TAGS DELETE versions locks EVENTS"},
		{locked, "", "LIST WRITE TAGS DELETE VERSIONS LOCKS EVENTS"},
		{wrong, doc.Unavailable, "list"},
		{none, doc.Unavailable, "list"},
		{doc.BucketSetting{URL: "inbox"}, doc.Invalid, ""},
		{doc.BucketSetting{URL: "https://anna:x@s3/inbox"}, doc.Invalid, ""},
	} {
		out, err := s.members[0].Set(t.Context(), "x", c.set, "anna")
		var got []string
		for _, a := range out.Abilities {
			if a.OK {
				a.Name = strings.ToUpper(a.Name)
			}
			got = append(got, a.Name)
		}
		if doc.CodeOf(err) != c.code || strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, %v", c.set.URL, got, err)
		}
		if err != nil && strings.Contains(err.Error(), buckettest.Secret) {
			t.Errorf("%v tells the secret", err)
		}
	}
	// The secret of the same server and key stays when none is given.
	plain.Secret = ""
	if _, err := s.members[0].Set(t.Context(), "x", plain, "anna"); err != nil {
		t.Errorf("changed without its secret: %v", err)
	}
	srv.Kill()
	if _, err := s.members[0].Set(t.Context(), "x", plain, "anna"); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("set while the server is away: %v", err)
	}
	plain.Anyway = true
	if _, err := s.members[0].Set(t.Context(), "x", plain, "anna"); err != nil {
		t.Errorf("set anyway: %v", err)
	}
}

// A paused bucket is left alone, and what came meanwhile is taken afterwards.
func TestBucket_Paused(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	m := s.members[0]
	s.add("scans", srv.MakeBucketWithOptions("inbox", "", minio.MakeBucketOptions{}))
	srv.Put("inbox", "a.pdf", "a")
	buckettest.WaitUntil(t, "the first is taken", func() bool { return s.taken()["a.pdf"] == 1 })
	if err := m.Pause(t.Context(), "scans", true); err != nil {
		t.Fatal(err)
	}
	buckettest.WaitUntil(t, "it is paused", func() bool { return m.shows("scans").Setting.Paused })
	srv.Put("inbox", "b.pdf", "b")
	if err := m.ScanNow(t.Context(), "scans"); err != nil {
		t.Fatal(err)
	}
	if m.shows("scans").String() != "is paused: nothing is imported" || s.taken()["b.pdf"] != 0 {
		t.Errorf("paused, %+v, taken %v", m.shows("scans"), s.taken())
	}
	if err := m.Pause(t.Context(), "scans", false); err != nil {
		t.Fatal(err)
	}
	buckettest.WaitUntil(t, "the second is taken", func() bool { return s.taken()["b.pdf"] == 1 })
	buckettest.WaitUntil(t, "the figures say so", func() bool {
		f := m.Metrics()
		return f["taken"]["scans"] == 2 && f["waiting"]["scans"] == 0 && f["listed_seconds"]["scans"] < 60
	})
}

// A lock is never passed: what is to be deleted leaves its locked version behind.
func TestBucket_ALockedVersionStays(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.MakeBucketWithOptions("vault", "", minio.MakeBucketOptions{ObjectLocking: true})
	set.After = doc.ObjectDeleted
	mode, days, unit := minio.Compliance, uint(1), minio.Days
	if err := srv.SetBucketObjectLockConfig(t.Context(), "vault", &mode, &days, &unit); err != nil {
		t.Fatal(err)
	}
	srv.Put("vault", "a.pdf", "an older content, which nobody wants any more")
	srv.Put("vault", "a.pdf", "a")
	s.add("vault", set)
	buckettest.WaitUntil(t, "it is taken away", func() bool { return s.taken()["a.pdf"] > 0 && !slices.Contains(srv.Keys("vault"), "a.pdf") })
	versions := 0
	for o := range srv.ListObjectsIter(t.Context(), "vault", minio.ListObjectsOptions{Prefix: "a.pdf", WithVersions: true, Recursive: true}) {
		if o.Err != nil {
			t.Fatal(o.Err)
		}
		if o.Key == "a.pdf" && !o.IsDeleteMarker {
			versions++
		}
	}
	if versions != 2 || s.taken()["a.pdf"] != 1 {
		t.Errorf("%d locked versions are left, the object was read %d times", versions, s.taken()["a.pdf"])
	}
}

// The server is told to tell, once it knows whom.
func TestBucket_SetsNotifications(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	m := s.members[0]
	s.add("scans", srv.MakeBucketWithOptions("inbox", "in/", minio.MakeBucketOptions{}))
	if out, err := m.ApplyEvents(t.Context(), "scans"); err != nil || out.Set || !strings.Contains(out.Text, "notify_webhook:recto") {
		t.Errorf("without a target: %+v, %v", out, err)
	}
	told := make(chan string, 100)
	ear := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e struct{ Key string }
		if json.NewDecoder(r.Body).Decode(&e) == nil && e.Key != "" {
			told <- e.Key
		}
	}))
	t.Cleanup(ear.Close)
	srv.Kill()
	srv.Env = []string{"MINIO_NOTIFY_WEBHOOK_ENABLE_recto=on", "MINIO_NOTIFY_WEBHOOK_ENDPOINT_recto=" + ear.URL}
	srv.Start()
	for _, want := range []string{"now notifies", "No change was needed"} {
		if out, err := m.ApplyEvents(t.Context(), "scans"); err != nil || !out.Set || !strings.Contains(out.Text, want) {
			t.Errorf("with a target: %+v, %v", out, err)
		}
	}
	srv.Put("inbox", "elsewhere.pdf", "x")
	srv.Put("inbox", "in/a.pdf", "a")
	if key := <-told; key != "inbox/in/a.pdf" {
		t.Errorf("told of %q", key)
	}
}

func TestBucket_ResultHasNothingOfAnotherSource(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.MakeBucketWithOptions("inbox", "", minio.MakeBucketOptions{})
	first := doc.Record{
		ID: doc.IDFromDigest(sha256.Sum256([]byte("same"))), Name: "SECRET.pdf", Sender: "key:SECRET", Reference: "SECRET", Metadata: `{"a":"SECRET"}`,
		Origin: &doc.Origin{Bucket: "https://SECRET/in"}, Revision: 2, State: doc.StateDone, By: "user:SECRET", Tags: []string{"SECRET"},
		Result: &doc.Result{Type: "receipt", Fields: []doc.Field{{Name: "total", Value: "12.50", Source: doc.FromText}}},
	}
	s.change(first)
	srv.Put("inbox", "mine.pdf", "same")
	s.add("scans", set)
	want := func(revision string, hasValues bool) {
		t.Helper()
		var result string
		buckettest.WaitUntil(t, "the result is written", func() bool {
			result = srv.Read("inbox", "mine.pdf.recto.json")
			return strings.Contains(result, `"revision": `+revision)
		})
		if strings.Contains(result, "SECRET") || !strings.Contains(result, `"name": "mine.pdf"`) || strings.Contains(result, "12.50") != hasValues {
			t.Errorf("the result is %s", result)
		}
	}
	want("2", true)
	first.Revision, first.Review = 3, &doc.Review{By: "user:SECRET"}
	first.Result = &doc.Result{Type: "receipt", Fields: []doc.Field{{Name: "total", Value: "SECRET", Source: doc.FromPerson}}}
	s.change(first)
	want("3", false)
}
