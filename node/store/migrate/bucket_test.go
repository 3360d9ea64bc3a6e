package migrate

import (
	"os"
	"path/filepath"
	"testing"
)

func TestMayClaimBucket_OnlyWithoutARecordedStore(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "store.json")
	before := MayClaimBucket(path)
	if err := os.WriteFile(path, []byte("damaged"), 0o600); err != nil {
		t.Fatal(err)
	}
	if after := MayClaimBucket(path); !before || after {
		t.Errorf("got %t without the file, and %t with it", before, after)
	}
}
