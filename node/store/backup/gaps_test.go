package backup

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
)

func TestWrite_DamagedObjectMakesTheBackupIncomplete(t *testing.T) {
	t.Parallel()
	store, dir := open(t)
	put(t, store, "records/a/1-x.json")
	sum, _, _, err := store.Ingest(t.Context(), strings.NewReader("original"), 0)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, blob.OriginalKey(sum)), []byte("0riginal"), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	source := Source{Control: func(w io.Writer) error { _, err := io.WriteString(w, "control"); return err }}
	if err := Write(t.Context(), io.Discard, store, source, time.Time{}); !errors.Is(err, blob.ErrDamaged) {
		t.Errorf("without AllowGaps: %v, want the damage reported", err)
	}
	var file bytes.Buffer
	ctx, _ := blob.AllowGaps(t.Context())
	if err := Write(ctx, &file, store, source, time.Time{}); !errors.Is(err, ErrIncomplete) {
		t.Errorf("with AllowGaps: %v, want ErrIncomplete", err)
	}
	if !strings.Contains(file.String(), `"incomplete":["`+blob.OriginalKey(sum)) {
		t.Error("the end mark does not name the damaged object")
	}
	target, _ := open(t)
	if n, _, err := restoreAll(t.Context(), &file, target); n != 1 || err != nil {
		t.Errorf("restored %d objects, want the intact one: %v", n, err)
	}
}
