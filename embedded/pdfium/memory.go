package pdfium

import (
	"context"
	"sync/atomic"
	"unsafe"

	"github.com/tetratelabs/wazero/experimental"

	"github.com/recto-edge/recto/embedded/pdfium/brake"
	"github.com/recto-edge/recto/embedded/wasmcode"
)

// withMemory makes instances that the pool creates take their memory from here.
//
// It stays where it is, and so does the brake. When wazero lets go of it its pages
// are given back to the system at once, but the addresses stay valid until the
// instance is gone for good: should anything still run in a module that is
// already closed, it reads zeros and ends, instead of ending the process.
func (e *Engine) withMemory(ctx context.Context) context.Context {
	return wasmcode.WithMemory(ctx, func(m wasmcode.Memory) experimental.LinearMemory {
		e.made = &mapping{m}
		return e.made
	})
}

// mapping is the memory of one instance.
type mapping struct{ wasmcode.Memory }

// Free implements experimental.LinearMemory.
func (m *mapping) Free() { m.Reset() }

// brake stops the module that runs in this memory, within 2^20 loop iterations. It
// may be called while the module runs, but not after release.
func (m *mapping) brake() {
	if b := m.Bytes(); len(b) > brake.Address+4 {
		atomic.StoreUint32((*uint32)(unsafe.Pointer(&b[brake.Address])), 1)
	}
}

// release gives the addresses back. Nothing may use the memory any more.
func (m *mapping) release() {
	if m != nil {
		m.Release()
	}
}
