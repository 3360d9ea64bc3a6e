package broker_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/nats-io/nats.go/jetstream"
)

// A plain deletion leaves on the disk exactly what a kill in the middle of a secure deletion does: a tombstone
// at the end of the stream, and the message's content.
func TestOpenFinishesAnInterruptedErasure(t *testing.T) {
	for name, padding := range map[string]int{"in the last block": 10, "in an earlier block": 3 << 20} {
		t.Run(name, func(t *testing.T) {
			const messages, deleted = 5, 2
			ctx, dir := t.Context(), t.TempDir()
			content := func(seq uint64) []byte { return fmt.Appendf(nil, "content-%d-%s", seq, make([]byte, padding)) }
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			msgs := filepath.Join(dir, "jetstream", "RECTO", "streams", "S", "msgs")
			onDisk := func(seq uint64) (found bool) {
				paths, err := filepath.Glob(filepath.Join(msgs, "*.blk*"))
				must(err)
				for _, path := range paths {
					block, err := os.ReadFile(path)
					must(err)
					found = found || bytes.Contains(block, content(seq))
				}
				return found
			}

			b := open(t, dir)
			js := connect(t, b)
			stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "S", Subjects: []string{"s.>"}})
			must(err)
			for seq := uint64(1); seq <= messages; seq++ {
				_, err := js.Publish(ctx, "s.x", content(seq), jetstream.WithMsgID(fmt.Sprint(seq)))
				must(err)
			}
			must(stream.DeleteMsg(ctx, deleted))
			js.Conn().Close()
			b.Close()
			if !onDisk(deleted) {
				t.Fatal("the deleted message is not on the disk, so the test shows nothing")
			}
			must(os.WriteFile(filepath.Join(msgs, "1.blk.tmp"), content(deleted), 0o600))
			must(os.Remove(filepath.Join(msgs, "index.db"))) // after a kill the server verifies every checksum

			stream, err = connect(t, open(t, dir)).Stream(ctx, "S")
			must(err)
			if onDisk(deleted) {
				t.Error("the content of the deleted message is still on the disk")
			}
			for seq := uint64(1); seq <= messages; seq++ {
				got, err := stream.GetMsg(ctx, seq)
				if seq == deleted && !errors.Is(err, jetstream.ErrMsgNotFound) || seq != deleted && (err != nil || !bytes.Equal(got.Data, content(seq))) {
					t.Errorf("message %d: error %v; want only message %d missing, and the others unchanged", seq, err, deleted)
				}
			}
		})
	}
}
