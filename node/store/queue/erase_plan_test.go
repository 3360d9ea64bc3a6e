package queue_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

const expiredText, keptText = "expired-content", "kept-content"

// fillAndExpire appends about 40 documents for each block, and tombstones for those that expire: all of the first
// block, nearly all of the second, three quarters of the third, a tenth of the fourth, and those of the last.
func fillAndExpire(t *testing.T, add func(doc.Record)) (expired, kept []doc.ID) {
	var tombstones []doc.Record
	for n := range 168 {
		r, text := record(n), keptText
		if []bool{true, n%20 != 10, n%4 != 0, n%10 == 0, true}[n/41] {
			text, expired = expiredText, append(expired, r.ID)
			tombstones = append(tombstones, next(t, r, doc.StateErased, "keeping"))
		} else {
			kept = append(kept, r.ID)
		}
		r.Name = fmt.Sprint(text, strings.Repeat(".", 200_000+n*37%1000))
		add(r)
	}
	for _, r := range tombstones {
		add(r)
	}
	return expired, kept
}

// planErasure returns a plan and the number of its deletions that overwrite.
func planErasure(t *testing.T, q *queue.Queue, ids []doc.ID) (plan []queue.Deletion, overwritten int) {
	t.Helper()
	plan, err := q.PlanErasure(long(t), ids)
	if err != nil {
		t.Fatal(err)
	}
	return plan, len(slices.DeleteFunc(slices.Clone(plan), func(d queue.Deletion) bool { return !d.Overwrite }))
}

func execute(t *testing.T, q *queue.Queue, plan []queue.Deletion) {
	t.Helper()
	for _, d := range plan {
		until(t, "the message is deleted", func() bool { return q.Delete(timeout(t), d) == nil })
	}
}

// filesWith returns the files of a running broker that contain text.
func filesWith(dir, text string) (found []string) {
	_ = filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error {
		if raw, _ := os.ReadFile(path); bytes.Contains(raw, []byte(text)) { // the broker removes files meanwhile
			found = append(found, path)
		}
		return nil
	})
	return found
}

// awaitCompaction fails unless the expired content leaves dir with the broker's next compaction.
func awaitCompaction(t *testing.T, dir string) {
	t.Helper()
	for end := time.Now().Add(5 * time.Minute); len(filesWith(dir, expiredText)) > 0; <-time.After(2 * time.Second) {
		if time.Now().After(end) {
			t.Fatalf("expired content remains in %v", filesWith(dir, expiredText))
		}
	}
	if len(filesWith(dir, keptText)) == 0 {
		t.Error("the search does not find the other documents either")
	}
}

func TestPlanErasure_LeavesNoBytesAfterACrash(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	dir, crashed := t.TempDir(), t.TempDir()
	q, _ := open(t, dir, func(cfg *queue.Config) { cfg.Name = "n1" })
	expired, kept := fillAndExpire(t, func(r doc.Record) { appendOK(t, q, r) })
	plan, overwritten := planErasure(t, q, expired)
	if len(plan) != len(expired) || overwritten > len(plan)/4 {
		t.Errorf("%d of %d deletions overwrite, for %d documents", overwritten, len(plan), len(expired))
	}
	execute(t, q, plan[:len(plan)/3])
	if err := os.CopyFS(crashed, os.DirFS(dir)); err != nil { // what a killed broker leaves
		t.Fatal(err)
	}
	execute(t, q, plan[len(plan)/3:])

	restarted, _ := open(t, crashed, func(cfg *queue.Config) { cfg.Name = "n1" })
	plan, _ = planErasure(t, restarted, expired)
	execute(t, restarted, plan)
	for dir, q := range map[string]*queue.Queue{dir: q, crashed: restarted} {
		awaitCompaction(t, dir)
		for _, id := range slices.Concat(expired, kept) {
			if r, _, err := q.Latest(timeout(t), id); err != nil || (r.State == doc.StateErased) == slices.Contains(kept, id) {
				t.Errorf("document %s is %s: %v", id, r.State, err)
			}
		}
	}
}

func TestPlanErasure_NeedsTheBlocksOfEveryReplica(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	c := newCluster(t, "a", "b", "c")
	c.spread("a", 3)
	expired, _ := fillAndExpire(t, func(r doc.Record) { c.append("a", r) })
	until(t, "few deletions overwrite", func() bool { // a replica may lag
		plan, overwritten := planErasure(t, c.queues["a"], expired)
		return overwritten <= len(plan)/4
	})
	if err := c.queues["c"].Close(); err != nil { // like an earlier release, its node no longer responds
		t.Fatal(err)
	}
	if plan, overwritten := planErasure(t, c.queues["a"], expired); overwritten != len(expired) {
		t.Errorf("without one replica's blocks, %d of %d deletions overwrite", overwritten, len(plan))
	}
}
