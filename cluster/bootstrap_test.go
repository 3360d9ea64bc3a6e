package cluster

import (
	"errors"
	"testing"
)

func TestFirstStartResumesAfterACrashDuringBootstrap(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s, err := openDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.SetUint64(keyCurrentTerm, 1), s.close()); err != nil {
		t.Fatal(err)
	}
	c, err := Open(t.Context(), Config{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.Propose(t.Context(), Command{Op: OpPut, Kind: "user", Key: "anna"})
	if err := errors.Join(err, c.Close()); err != nil {
		t.Fatal(err)
	}
}
