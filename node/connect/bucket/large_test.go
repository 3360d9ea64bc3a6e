package bucket

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
)

// A bucket with many objects is listed, and no object is read twice. make soak NAME=buckets asks for
// more of them.
func TestBucket_ManyObjectsAreReadOnce(t *testing.T) {
	t.Parallel()
	n, err := strconv.Atoi(os.Getenv("RECTO_BUCKET_LISTED"))
	if err != nil {
		n = 2500 // three pages
	}
	srv, s := buckettest.NewServer(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "")
	var listings atomic.Int64 // requests
	origin := &url.URL{Scheme: "http", Host: srv.Addr}
	between := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("list-type") {
			listings.Add(1)
		}
		httputil.NewSingleHostReverseProxy(origin).ServeHTTP(w, r)
	}))
	t.Cleanup(between.Close)
	set.URL = between.URL + "/inbox/"
	set.Results, set.NoTags = doc.ResultsNone, true
	objects := make(chan minio.SnowballObject)
	go func() {
		defer close(objects)
		for i := range n {
			text := fmt.Sprint(i)
			objects <- minio.SnowballObject{Key: "scans/" + text + ".pdf", Size: int64(len(text)), ModTime: time.Now(), Content: strings.NewReader(text)}
		}
	}()
	if err := srv.PutObjectsSnowball(t.Context(), "inbox", minio.SnowballOptions{}, objects); err != nil {
		t.Fatal(err)
	}
	s.add("scans", set)
	began, m := time.Now(), s.members[0]
	for last := -1; s.count() < n; { // as long as it goes on
		buckettest.WaitUntil(t, "more is taken", func() bool { return s.count() > last })
		last = s.count()
	}
	t.Logf("%d objects taken in %v", n, time.Since(began))
	buckettest.WaitUntil(t, "all are known to be taken", func() bool { b := m.shows("scans"); return b.Objects == n && b.Waiting == 0 })
	looks := 5 // of a second each here, and of a minute else
	if n > 10_000 {
		looks = 20
	}
	asked, used := listings.Load(), processor(t)
	<-time.After(time.Duration(looks) * time.Second)
	asked, used = listings.Load()-asked, processor(t)-used
	t.Logf("%d objects cost %d listing requests and at most %v of processor time in what is %d minutes else", n, asked, used.Round(time.Millisecond), looks)
	if most := int64(looks*(pagesPerInterval+freeListingsPerInterval) + n/pageSize + 1); asked > most {
		t.Errorf("more than %d", most)
	}
	srv.Put("inbox", "scans/zz.pdf", "the last name")
	buckettest.WaitUntil(t, "what comes last is taken", func() bool { return s.taken()["scans/zz.pdf"] == 1 })
	m.mu.Lock()
	w := m.open["scans"]
	m.mu.Unlock()
	w.stop() // and look once, by hand
	took, err := w.scanBucket(t.Context())
	t.Logf("%d objects listed in %v", n, took)
	if err != nil {
		t.Error(err)
	}
	w.src = brokenOff{w.src, n/pageSize/3 + 1}
	if _, err := w.scanBucket(t.Context()); err != nil || w.status.Objects != n+1 || w.status.Waiting != 0 {
		t.Errorf("from a server that breaks off three times: %v, %+v", err, w.status)
	}
	for key, times := range s.taken() {
		if times != 1 {
			t.Errorf("%s was read %d times", key, times)
		}
	}
}

// brokenOff gives some pages of a listing, and then an error.
type brokenOff struct {
	Source
	most int
}

func (b brokenOff) List(ctx context.Context, prefix, after string, fn func([]Object) error) error {
	pages := 0
	return b.Source.List(ctx, prefix, after, func(page []Object) error {
		if pages++; pages > b.most {
			return errors.New("the line is cut")
		}
		return fn(page)
	})
}

// processor is the processor time of this program until now.
func processor(t *testing.T) time.Duration {
	t.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// Where a look costs nothing, a small bucket is looked at more often; a large one never
// costs more requests than ten a minute.
func TestWatcher_LooksAsOftenAsItIsCheap(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		host  string
		pages int
		want  time.Duration
	}{
		{"minio.example:9000", 1, 6 * time.Second},
		{"minio.example:9000", 3, 18 * time.Second},
		{"minio.example:9000", 10, time.Minute},
		{"minio.example:9000", 100, 10 * time.Minute},
		{"s3.eu-central-1.amazonaws.com", 1, time.Minute},
		{"storage.googleapis.com", 1, time.Minute},
		{"site.blob.core.windows.net", 1, time.Minute},
	} {
		w := &watcher{b: &Buckets{cfg: Config{Look: time.Minute}}, addr: address{host: c.host}, pages: c.pages}
		if got := w.nextListingDelay(); got != c.want {
			t.Errorf("%s with %d pages is listed every %v, want %v", c.host, c.pages, got, c.want)
		}
	}
}
