package bucket

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
)

// Servers that cannot be had here stand behind a real one: what differs from it is answered as
// they do.

// between gives a server that passes everything on to addr, but for what answer takes over. It
// may change the answers of the other.
func between(t *testing.T, addr string, answer func(w http.ResponseWriter, r *http.Request) bool, change func(*http.Response) error) string {
	t.Helper()
	next := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: addr})
	next.ModifyResponse = change
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if answer == nil || !answer(w, r) {
			next.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(func() { // who listens for new objects keeps a request open
		_ = srv.Listener.Close()
		srv.CloseClientConnections()
		srv.Close()
	})
	return strings.TrimPrefix(srv.URL, "http://")
}

// refuse answers with an error as S3 writes it.
func refuse(w http.ResponseWriter, status int, code, message string) bool {
	w.Header().Set("Content-Type", "application/xml")
	w.Header().Set("X-Amz-Request-Id", "4442587FB7D0A2F9")
	w.WriteHeader(status)
	fmt.Fprintf(w, `<?xml version="1.0" encoding="UTF-8"?><Error><Code>%s</Code><Message>%s</Message><RequestId>4442587FB7D0A2F9</RequestId></Error>`, code, message)
	return true
}

// Accounts of Azure with a hierarchical namespace know no tags and say so with 400
// InvalidQueryParameterValue (azure-sdk-for-net#39388).
func TestBucket_AnAccountWithoutTagsGetsAllResults(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewAzurite(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "in/")
	set.After, set.MoveTo = doc.ObjectMoves, "done/"
	var written atomic.Int64
	set.URL = strings.Replace(set.URL, srv.Addr, between(t, srv.Addr, func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, resultSuffix) && !strings.Contains(r.URL.Path, "recto-test") {
			written.Add(1)
		}
		if r.URL.Query().Get("comp") != "tags" {
			return false
		}
		w.Header().Set("Content-Type", "application/xml")
		w.Header().Set("X-Ms-Error-Code", "InvalidQueryParameterValue")
		w.WriteHeader(http.StatusBadRequest)
		fmt.Fprint(w, `<?xml version="1.0" encoding="utf-8"?><Error><Code>InvalidQueryParameterValue</Code><Message>Value for one of the query parameters specified in the request URI is invalid.</Message><QueryParameterName>comp</QueryParameterName><QueryParameterValue>tags</QueryParameterValue></Error>`)
		return true
	}, nil), 1)
	var want []string
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		if err := srv.TryPut(t.Context(), "inbox", "in/"+name+".pdf", name); err != nil {
			t.Fatal(err)
		}
		want = append(want, "done/"+name+".pdf", "in/"+name+".pdf"+resultSuffix)
	}
	slices.Sort(want)
	s.add("scans", set)
	buckettest.WaitUntil(t, "all are moved and have results", func() bool { return slices.Equal(srv.Keys("inbox"), want) })
	if n := written.Load(); n != 5 {
		t.Errorf("5 results were written in %d requests", n)
	}
	buckettest.WaitUntil(t, "it says that there are no tags", func() bool {
		return slices.ContainsFunc(s.members[0].shows("scans").Notes, func(n string) bool { return strings.HasPrefix(n, notTagged) })
	})
}

// Garage names no request in its errors, and an object that somebody removed is gone.
func TestBucket_AnObjectThatIsGoneStopsNoOther(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "in/")
	set.After, set.MoveTo = doc.ObjectMoves, "done/"
	ids := regexp.MustCompile(`<(RequestId|HostId)>[^<]*</(RequestId|HostId)>`)
	set.URL = strings.Replace(set.URL, srv.Addr, between(t, srv.Addr, func(_ http.ResponseWriter, r *http.Request) bool {
		if r.Method == http.MethodPut && strings.HasSuffix(r.URL.Path, "in/b.pdf"+resultSuffix) { // its owner is faster
			if err := srv.RemoveObject(r.Context(), "inbox", "in/b.pdf", minio.RemoveObjectOptions{}); err != nil {
				t.Error(err)
			}
		}
		return false
	}, func(r *http.Response) error {
		maps.DeleteFunc(r.Header, func(name string, _ []string) bool {
			return strings.HasPrefix(name, "X-Amz-") || strings.HasPrefix(name, "X-Minio-")
		})
		if r.StatusCode < http.StatusBadRequest {
			return nil
		}
		if r.Header.Set("Content-Type", "application/xml"); r.Request.Method == http.MethodHead {
			return nil
		}
		body, err := io.ReadAll(r.Body)
		if err != nil {
			return err
		}
		body = ids.ReplaceAll(body, nil)
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
		r.Header.Set("Content-Length", fmt.Sprint(len(body)))
		return nil
	}), 1)
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		srv.Put("inbox", "in/"+name+".pdf", name)
	}
	s.add("scans", set)
	want := []string{"done/a.pdf", "done/c.pdf", "done/d.pdf", "done/e.pdf"}
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		want = append(want, "in/"+name+".pdf"+resultSuffix)
	}
	buckettest.WaitUntil(t, "the others are moved", func() bool { return slices.Equal(srv.Keys("inbox"), want) })
	buckettest.WaitUntil(t, "nothing is wrong", func() bool { b := s.members[0].shows("scans"); return len(b.Notes) == 0 && b.Away == "" })
}

// Whatever is wrong with some objects, those behind them get their results, and they get theirs
// when it is mended.
func TestBucket_ResultsThatCannotBeWrittenStopNoOther(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "")
	var mended atomic.Bool
	set.URL = strings.Replace(set.URL, srv.Addr, between(t, srv.Addr, func(w http.ResponseWriter, r *http.Request) bool {
		if mended.Load() || r.Method != http.MethodPut || !strings.Contains(r.URL.Path, "/a") {
			return false
		}
		return refuse(w, http.StatusBadRequest, "KMS.DisabledException", "The request was rejected because the specified KMS key is disabled.")
	}, nil), 1)
	for i := range 2 * maxConsecutiveFailures {
		srv.Put("inbox", fmt.Sprintf("a%02d.pdf", i), fmt.Sprint(i))
	}
	srv.Put("inbox", "b.pdf", "b")
	s.add("scans", set)
	buckettest.WaitUntil(t, "the last one has its result", func() bool { return srv.Read("inbox", "b.pdf"+resultSuffix) != "" })
	buckettest.WaitUntil(t, "it says why others have none", func() bool {
		return slices.ContainsFunc(s.members[0].shows("scans").Notes, func(n string) bool {
			return strings.HasPrefix(n, notWritten) && strings.Contains(n, "KMS key is disabled")
		})
	})
	mended.Store(true)
	buckettest.WaitUntil(t, "all have results", func() bool { return len(srv.Keys("inbox")) == 2*(2*maxConsecutiveFailures+1) })
	buckettest.WaitUntil(t, "nothing is wrong any more", func() bool { return len(s.members[0].shows("scans").Notes) == 0 })
}

// Objects in an archive class are listed like others, and cannot be read until they are restored.
func TestBucket_ArchivedObjectsStopNoOther(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "")
	set.URL = strings.Replace(set.URL, srv.Addr, between(t, srv.Addr, func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodGet || !strings.Contains(r.URL.Path, "/cold") {
			return false
		}
		return refuse(w, http.StatusForbidden, "InvalidObjectState", "The operation is not valid for the object's storage class")
	}, nil), 1)
	set.Anyway = true // the trial reads the first object
	for i := range 2 * maxConsecutiveFailures {
		srv.Put("inbox", fmt.Sprintf("cold%02d.pdf", i), fmt.Sprint(i))
	}
	srv.Put("inbox", "warm.pdf", "warm")
	s.add("scans", set)
	buckettest.WaitUntil(t, "what can be read is taken", func() bool { return s.taken()["warm.pdf"] == 1 })
	buckettest.WaitUntil(t, "it says what to do", func() bool {
		b := s.members[0].shows("scans")
		return b.Stuck > 0 && len(b.Unread) > 0 && strings.Contains(b.Unread[0].Why, "restore it")
	})
}

// Ceph's gateway answers whatever it does not know with a listing.
func TestBucket_AListingIsNoEvent(t *testing.T) {
	t.Parallel()
	srv := buckettest.NewServer(t)
	set := srv.CreateBucket("inbox", "")
	srv.Put("inbox", "a.pdf", "a")
	set.URL = strings.Replace(set.URL, srv.Addr, between(t, srv.Addr, func(w http.ResponseWriter, r *http.Request) bool {
		if !r.URL.Query().Has("events") {
			return false
		}
		w.Header().Set("Content-Type", "application/xml")
		fmt.Fprint(w, `<?xml version="1.0" encoding="UTF-8"?><ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Name>inbox</Name><Prefix></Prefix><MaxKeys>1000</MaxKeys><IsTruncated>false</IsTruncated><Contents><Key>a.pdf</Key><Size>1</Size></Contents></ListBucketResult>`)
		return true
	}, nil), 1)
	src, _, err := newSource(set)
	if err != nil {
		t.Fatal(err)
	}
	if err := src.Listen(t.Context(), func(string) {}); !errors.Is(err, errUnsupported) {
		t.Errorf("got %v: it is asked again soon, and the bucket is listed each time", err)
	}
}

// What moves keeps its tags and its kind, its later states are told there, and after it was
// erased nothing in the bucket names the document.
func TestBucket_TagsFollowTheObject(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	for _, after := range []string{doc.ObjectStays, doc.ObjectMoves} {
		set := srv.MakeBucketWithOptions(after, "in/", minio.MakeBucketOptions{ObjectLocking: true}) // and so versions
		set.After, set.MoveTo = after, "done/"
		opts := minio.PutObjectOptions{ContentType: "application/pdf", UserTags: map[string]string{"owner": "anna"}}
		if _, err := srv.PutObject(t.Context(), after, "in/a.pdf", strings.NewReader(after), int64(len(after)), opts); err != nil {
			t.Fatal(err)
		}
		s.add(after, set)
		at := map[string]string{doc.ObjectStays: "in/a.pdf", doc.ObjectMoves: "done/a.pdf"}[after]
		tagsOf := func(key, version string) map[string]string {
			got, err := srv.GetObjectTagging(t.Context(), after, key, minio.GetObjectTaggingOptions{VersionID: version})
			if err != nil {
				return map[string]string{}
			}
			return got.ToMap()
		}
		buckettest.WaitUntil(t, "it is tagged where it is now", func() bool { return tagsOf(at, "")[tagState] == "done" && tagsOf(at, "")["owner"] == "anna" })
		if o, err := srv.StatObject(t.Context(), after, at, minio.StatObjectOptions{}); err != nil || o.ContentType != "application/pdf" {
			t.Errorf("%s: %+v, %v", after, o, err)
		}
		r, ok := s.findIn(after)
		if !ok {
			t.Fatal("there is no document")
		}
		r.Revision, r.State = 3, doc.StateReview
		s.change(r)
		buckettest.WaitUntil(t, "a later state is told", func() bool { return tagsOf(at, "")[tagState] == "review" })
		r.Revision, r.State = 4, doc.StateErased
		s.change(r)
		buckettest.WaitUntil(t, "the result goes", func() bool { return srv.Read(after, "in/a.pdf"+resultSuffix) == "" })
		buckettest.WaitUntil(t, "its tags go", func() bool { return maps.Equal(tagsOf(at, ""), map[string]string{"owner": "anna"}) })
		for o := range srv.ListObjectsIter(t.Context(), after, minio.ListObjectsOptions{Prefix: "in/a.pdf", WithVersions: true, Recursive: true}) {
			if o.Key != "in/a.pdf" || o.IsDeleteMarker {
				continue
			}
			buckettest.WaitUntil(t, "those of its versions, too", func() bool { return tagsOf(o.Key, o.VersionID)[tagDocument] == "" })
		}
	}
}

func TestBucket_OnlyWhatMatches(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "in/")
	for _, key := range []string{"a.pdf", "B.PDF", "deep/c.tif", "notes.txt", "setup.exe", "keep/out.jpg", "keep/deeper/no.jpg"} {
		srv.Put("inbox", "in/"+key, key)
	}
	srv.Put("inbox", "in/empty.pdf", "")
	set.Only = "*.pdf, *.tif,keep/*.jpg"
	s.add("scans", set)
	want := map[string]int{"in/a.pdf": 1, "in/B.PDF": 1, "in/deep/c.tif": 1, "in/keep/out.jpg": 1}
	buckettest.WaitUntil(t, "those that match are taken", func() bool { return maps.Equal(s.taken(), want) })
	buckettest.WaitUntil(t, "others are not counted, and an empty one is no trouble", func() bool {
		b := s.members[0].shows("scans")
		return b.Objects == len(want)+1 && b.Waiting == 0 && b.Refused == 1 && b.Stuck == 0
	})
	set.Only = "[a.pdf"
	if _, err := s.members[0].Set(t.Context(), "scans", set, "anna"); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a pattern that is none: %v", err)
	}
}
