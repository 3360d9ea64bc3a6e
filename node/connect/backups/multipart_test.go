package backups

import (
	"bytes"
	"crypto/sha256"
	"io"
	"math/rand/v2"
	"testing"
	"testing/iotest"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func TestPartSize_ReachesTheLargestObject(t *testing.T) {
	t.Parallel()
	var total int64
	for n := 1; n <= maxParts; n++ {
		total += partSize(n)
	}
	if largest := partSize(maxParts); total < 5<<40 || largest > 5<<30 {
		t.Errorf("the parts hold %d bytes, and the largest %d", total, largest)
	}
}

func TestPut_GrowingParts(t *testing.T) {
	t.Parallel()
	server, ctx := blobtest.StartMinio(t), t.Context()
	cfg := server.Config(t)
	blobtest.PrepareS3(t, cfg)
	s := Schedule{
		Address: "http://" + server.Addr + "/" + cfg.Bucket, Private: []string{"127.0.0.1"},
		AccessKey: cfg.AccessKey, Secret: cfg.SecretKey,
		spool: func() (connect.Spool, error) { return blob.NewSpoolFile(t.TempDir()) },
	}
	opened, err := s.openDestination()
	dest, ok := opened.(bucketDestination)
	if !ok {
		t.Fatal(err)
	}
	dest.partSize = func(n int) int64 { return int64(4+n) << 20 }
	content := make([]byte, 11<<20+1)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content)
	for _, content := range [][]byte{content, content[:11<<20]} { // the second ends with a full part
		if err := dest.put(ctx, "backup", bytes.NewReader(content)); err != nil {
			t.Fatal(err)
		}
		if err := verifyChecksum(ctx, dest, "backup", sha256.Sum256(content)); err != nil {
			t.Errorf("%d bytes: %v", len(content), err)
		}
	}
	if dest.put(ctx, "cut", io.MultiReader(bytes.NewReader(content), iotest.ErrReader(io.ErrUnexpectedEOF))) == nil {
		t.Error("a truncated backup was stored")
	}
	for upload := range dest.c.ListIncompleteUploads(ctx, cfg.Bucket, "cut", true) {
		t.Errorf("the failed upload remains: %+v", upload)
	}
}
