package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// drops is how many objects are dropped, and how often Recto and the server are killed
// meanwhile; make soak NAME=buckets asks for more.
func drops(variable string) (objects, nodeKills, serverKills int) {
	n, err := strconv.Atoi(os.Getenv(variable))
	if err != nil {
		return 60, 2, 1
	}
	return n, 10, 3
}

func TestBucket_OneDocumentAnObjectThroughKills(t *testing.T) {
	t.Parallel()
	dropThroughKills(t, buckettest.NewServer(t), "RECTO_BUCKET_OBJECTS")
}

func TestAzure_OneDocumentAnObjectThroughKills(t *testing.T) {
	t.Parallel()
	dropThroughKills(t, buckettest.NewAzurite(t), "RECTO_AZURE_OBJECTS")
}

// dropThroughKills drops objects into a bucket while Recto and the server are killed again
// and again.
func dropThroughKills(t *testing.T, server buckettest.Store, variable string) {
	t.Helper()
	set, err := json.Marshal(server.CreateBucket("inbox", ""))
	if err != nil {
		t.Fatal(err)
	}
	p := newProcess(t)
	p.start()
	p.ready()
	if code, body, err := p.call(http.MethodPut, "/api/v1/buckets/scans", strings.NewReader(string(set))); err != nil || code != http.StatusOK {
		t.Fatalf("set bucket: %d %s %v", code, body, err)
	}
	objects, nodeKills, serverKills := drops(variable)
	var put atomic.Int64
	dropped := make(chan error, 1)
	go func() { dropped <- dropAll(t.Context(), server, objects, &put) }()
	for i := range nodeKills {
		p.within(deadline.Journey, "more is dropped", func() bool { return int(put.Load()) >= (i+1)*objects/(nodeKills+1) })
		if i*serverKills/nodeKills != (i+1)*serverKills/nodeKills {
			server.Kill()
			server.Start()
		}
		p.kill()
		p.start()
		p.ready()
	}
	if err := <-dropped; err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	p.within(deadline.Bulk, "each object is a document that was read", func() bool {
		done := 0
		for _, s := range p.all() {
			if s.State == doc.StateDone {
				done++
			}
		}
		return done >= objects
	})
	t.Logf("all %d are read %v after the last was dropped", objects, time.Since(began).Round(time.Second))
	var all []doc.Summary
	p.until("the node lists them", func() bool { all = p.all(); return len(all) > 0 }) // a busy one may not answer in time
	names := map[string]int{}
	for _, s := range all {
		names[s.Name]++
	}
	if len(names) != objects || len(all) != objects {
		t.Errorf("%d documents of %d names from %d objects", len(all), len(names), objects)
	}
	p.within(deadline.Journey, "each has its result", func() bool {
		results := 0
		for _, key := range server.Keys("inbox") {
			if strings.HasSuffix(key, ".recto.json") {
				results++
			}
		}
		return results == objects
	})
	p.until("the bucket reports no error", func() bool { // only the next full listing clears the error of a failed one
		var buckets []doc.Bucket
		_, body, err := p.call(http.MethodGet, "/api/v1/buckets", nil)
		return err == nil && json.Unmarshal(body, &buckets) == nil && len(buckets) == 1 && buckets[0].Away == ""
	})
}

// dropAll puts objects there one after the other, and again what a killed server refused.
func dropAll(ctx context.Context, s buckettest.Store, objects int, put *atomic.Int64) error {
	for i := range objects {
		for {
			err := s.TryPut(ctx, "inbox", fmt.Sprintf("day %d/Rechnung+%d.xml", i%7, i), string(invoiceXML(fmt.Sprintf("B-%d", i))))
			if err == nil {
				break
			}
			select {
			case <-ctx.Done():
				return err
			case <-time.After(50 * time.Millisecond):
			}
		}
		put.Add(1)
	}
	return nil
}
