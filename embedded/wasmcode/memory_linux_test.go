package wasmcode

import (
	"bytes"
	"testing"
)

func TestResetLeavesOnlyTheSnapshot(t *testing.T) {
	t.Parallel()
	const snapshot = 3<<20 + 64<<10
	for _, size := range []uint64{4 << 20, 16 << 20} { // less and more than residentHeap
		m := Memory{limit: size}
		t.Cleanup(m.Release)
		b := m.Reallocate(size)
		copy(b, bytes.Repeat([]byte("initial"), snapshot/7))
		want := bytes.Clone(b)
		if !m.SaveSnapshot(size) {
			t.Fatal("no snapshot was saved")
		}
		for range 2 {
			copy(b, bytes.Repeat([]byte{0xff}, len(b)))
			if m.Reset(); !bytes.Equal(b, want) {
				t.Fatalf("a memory of %d bytes differs from its snapshot after Reset", size)
			}
		}
	}
}

func TestRecycleZeroesSmallMemoriesOnly(t *testing.T) {
	t.Parallel()
	m := Memory{limit: 2 * residentHeap}
	t.Cleanup(m.Release)
	m.Reallocate(1 << 20)
	b := m.Reallocate(2 << 20)
	copy(b, bytes.Repeat([]byte{0xff}, len(b)))
	if !m.Recycle() || bytes.IndexByte(m.Bytes(), 0xff) >= 0 {
		t.Error("a small memory was not zeroed")
	}
	if m.Reallocate(2 * residentHeap); m.Recycle() {
		t.Error("a large memory stays resident")
	}
}
