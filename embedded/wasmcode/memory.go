package wasmcode

import (
	"bytes"
	"context"

	"github.com/tetratelabs/wazero/experimental"
)

// Memory is the linear memory of one WebAssembly instance. It is reserved once at its maximum size, on Linux
// outside the Go heap, so that growing copies nothing and leaves no garbage. It outlives the instance, until
// Release.
type Memory struct {
	limit uint64
	size  uint64 // of the part that the module may use
	bytes []byte
	// The snapshot consists of the first mapped bytes, which the system restores, and tail, which Reset copies.
	mapped int
	tail   []byte
}

// WithMemory returns a context that makes the wazero runtime allocate WebAssembly memory through this package.
// wrap is called for each module that is instantiated with the context. It receives a new Memory and returns the
// allocator that the module will use, typically a wrapper around that Memory.
func WithMemory(ctx context.Context, wrap func(Memory) experimental.LinearMemory) context.Context {
	return experimental.WithMemoryAllocator(ctx, experimental.MemoryAllocatorFunc(
		func(_, limit uint64) experimental.LinearMemory { return wrap(Memory{limit: limit}) }))
}

// Reallocate implements experimental.LinearMemory. It returns nil if size exceeds the reserved memory.
func (m *Memory) Reallocate(size uint64) []byte {
	if m.bytes == nil {
		m.bytes = reserve(m.limit)
	}
	if size > uint64(len(m.bytes)) {
		return nil
	}
	m.size = size
	return m.bytes[:size:len(m.bytes)]
}

// Free implements experimental.LinearMemory. It does nothing, because code may still be running in a closed
// module.
func (m *Memory) Free() {}

// residentHeap is the size of the memory after the shared part of a snapshot that Reset overwrites instead of returning
// it. Nearly every document uses that much, and clearing it costs less than faulting it in again.
const residentHeap = 6 << 20

// Reset returns the memory's pages to the operating system, but for residentHeap. The addresses stay valid and then
// hold zeros, or the content saved by SaveSnapshot.
func (m *Memory) Reset() {
	if m.bytes == nil {
		return
	}
	end := 0
	if m.mapped > 0 {
		end = min(len(m.bytes), m.mapped+max(residentHeap, len(m.tail)))
	}
	empty(m.bytes[:m.mapped])
	empty(m.bytes[end:])
	resident := m.bytes[m.mapped:end]
	clear(resident[copy(resident, m.tail):])
}

// Recycle zeroes a memory without a snapshot, so that another instance can use it. It reports false, and does nothing,
// if the memory has grown too large to stay resident. No code may be running in the memory.
func (m *Memory) Recycle() bool {
	if m.size > residentHeap {
		return false
	}
	clear(m.bytes[:m.size])
	return true
}

// SaveSnapshot saves the first size bytes of the memory as a snapshot that Reset restores. It reports whether that
// succeeded; not every system supports it.
func (m *Memory) SaveSnapshot(size uint64) bool {
	const page = 64 << 10 // WebAssembly page size, a multiple of the system's
	var zeros [page]byte
	for size > page && bytes.Equal(m.bytes[size-page:size], zeros[:]) {
		size -= page
	}
	if m.mapped = keep(m.bytes[:size]); m.mapped > 0 {
		m.tail = bytes.Clone(m.bytes[m.mapped:size])
	}
	return m.mapped > 0
}

// Bytes returns the whole reserved memory. It returns nil before first use and after Release.
func (m *Memory) Bytes() []byte { return m.bytes }

// Release frees the reserved address range. The memory must not be used afterwards.
func (m *Memory) Release() {
	if m.bytes != nil {
		release(m.bytes)
		m.bytes = nil
	}
}
