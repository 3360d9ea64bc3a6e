package e2e_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func TestFiling_ErasureReportsALockedBucket(t *testing.T) {
	t.Parallel()
	p, server := newProcess(t), blobtest.StartMinio(t)
	bucket := server.LockedBucket(t)
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/types/referral/schema", filedReferralSchema, http.StatusOK, nil)
	p.command(bucket.SecretKey, "connect", "filing", "add", "s3", "http://"+server.Addr+"/"+bucket.Bucket, "--type", "referral", "--name", filedReferralPattern,
		"--access-key", bucket.AccessKey, "--secret", "-", "--private", "127.0.0.1")
	id := p.review(p.deliver("scan.pdf", "referral", filedReferralPDF(1)).ID, referralApproval("P-1", "R-1")).ID
	p.until("the document is filed", func() bool {
		var keys []string
		for _, v := range server.Versions(t, bucket.Bucket) {
			keys = append(keys, v.Key)
		}
		return slices.Contains(keys, "P-1/R-1.json")
	})
	var tombstone doc.Record
	p.ask(http.MethodDelete, "/api/v1/documents/"+string(id)+"?related=keep", "", http.StatusOK, &tombstone)
	if tombstone.Reason == nil || !strings.Contains(tombstone.Reason.Message, "filing s3") {
		t.Fatalf("the erasure has the reason %v", tombstone.Reason)
	}
	p.until("the document shows the lock", func() bool { return p.record(id).Reason != nil })
	p.until("the proof shows the end of the lock", func() bool {
		_, proof, _ := p.call(http.MethodGet, "/api/v1/retention/erased", nil)
		rows := strings.Fields(string(proof))
		until, _ := time.Parse(time.RFC3339, string(proof[strings.LastIndex(string(proof), ",")+1:len(proof)-1]))
		return strings.HasSuffix(rows[0], "remains_until") && time.Until(until) > 29*24*time.Hour
	})
}

func TestFiling_ErasureReportsAPausedFiling(t *testing.T) {
	t.Parallel()
	p, dir := newProcess(t), t.TempDir()
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/types/referral/schema", filedReferralSchema, http.StatusOK, nil)
	for name, flags := range map[string][]string{"dms": {dir, "--type", "referral"}, "other": {t.TempDir(), "--type", "invoice"}} {
		p.command("", append([]string{"connect", "filing", "add", name}, flags...)...)
	}
	id := p.review(p.deliver("scan.pdf", "referral", filedReferralPDF(1)).ID, referralApproval("P-1", "R-1")).ID
	p.until("the document is filed", func() bool { return len(filedNames(dir)) == 2 })
	p.command("", "connect", "filing", "pause", "dms")
	p.command("", "connect", "filing", "pause", "other")
	var tombstone doc.Record
	p.ask(http.MethodDelete, "/api/v1/documents/"+string(id), "", http.StatusOK, &tombstone)
	if r := tombstone.Reason; r == nil || !strings.Contains(r.Message, "filing dms") || strings.Contains(r.Message, "filing other") {
		t.Errorf("the erasure has the reason %v", r)
	}
	isIncomplete := func() bool {
		_, proof, _ := p.call(http.MethodGet, "/api/v1/retention/erased", nil)
		return strings.HasSuffix(string(proof), ",unknown\n")
	}
	if !isIncomplete() {
		t.Error("the proof shows the erasure as complete")
	}
	p.command("", "connect", "filing", "resume", "dms")
	p.until("the erasure is complete", func() bool { return len(filedNames(dir)) == 0 && !isIncomplete() })
}
