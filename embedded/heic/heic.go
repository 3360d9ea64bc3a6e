// Package heic decodes phone photographs (HEIF files with HEVC images) using libheif and libde265, compiled to
// WebAssembly and run by wazero. It needs neither cgo nor an installed library. OpenAVIF does the same for AVIF
// (HEIF files with AV1 images), using libavif and libaom.
//
// A malicious file can affect only its own decoding: each file runs in a fresh instance with bounded memory, which
// stops when its context ends and is then discarded. The package has no knowledge of documents. libheif and libde265 are
// under the LGPL; README.md explains how to replace them.
package heic

import (
	"bytes"
	"compress/gzip"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"image"
	"io"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
	"github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"

	"github.com/recto-edge/recto/embedded/wasmcode"
)

//go:embed heif.wasm.gz
var packed []byte

const (
	maxPages      = 16384 // 64 KiB memory pages per instance
	stopFlagAddr  = 1016  // setting this word stops the module when it next checks it; see package brake
	outputPadding = 1 << 16
)

// ErrPicture is returned for images that cannot be decoded.
var ErrPicture = errors.New("not a readable heic or avif image")

// Engine holds the compiled decoder. It is safe for concurrent use.
type Engine struct {
	release func() error // frees the machine code
	runtime wazero.Runtime
	module  wazero.CompiledModule
	decode  decodeFunc
	close   sync.Once
	err     error
}

// Open loads the decoder's machine code from cacheDir, a dedicated folder, or compiles it. Compiling takes seconds
// of CPU time, so call Open on first use. Close releases the engine.
func Open(ctx context.Context, cacheDir string) (*Engine, error) {
	return open(ctx, cacheDir, packed, decodeInModule)
}

// decodeFunc decodes file in the module instance m, if allow accepts the image's size.
type decodeFunc func(ctx context.Context, m api.Module, file []byte, allow func(w, h int) error) (image.Image, error)

// open returns an engine that runs decode in the gzip-compressed WebAssembly module.
func open(ctx context.Context, cacheDir string, module []byte, decode decodeFunc) (*Engine, error) {
	z, err := gzip.NewReader(bytes.NewReader(module))
	if err != nil {
		return nil, fmt.Errorf("open heic decoder: %w", err)
	}
	code, err := io.ReadAll(z)
	if err != nil {
		return nil, fmt.Errorf("open heic decoder: %w", err)
	}
	e := &Engine{decode: decode}
	e.release, err = wasmcode.Load(cacheDir, nil, func(rc wazero.RuntimeConfig) error { return e.compile(ctx, rc, code) })
	if err != nil {
		return nil, err
	}
	return e, nil
}

// compile creates the WebAssembly runtime and compiles the decoder module in it.
func (e *Engine) compile(ctx context.Context, rc wazero.RuntimeConfig, code []byte) (err error) {
	r := wazero.NewRuntimeWithConfig(ctx, rc.WithMemoryLimitPages(maxPages))
	defer func() {
		if err != nil {
			err = errors.Join(err, r.Close(context.Background()))
		}
	}()
	if _, err := wasi_snapshot_preview1.Instantiate(ctx, r); err != nil {
		return fmt.Errorf("open heic decoder: %w", err)
	}
	module, err := r.CompileModule(ctx, code)
	if err != nil {
		return fmt.Errorf("compile heic decoder: %w", err)
	}
	e.runtime, e.module = r, module
	return nil
}

// Close releases the compiled code. Decodes in progress fail with an error.
func (e *Engine) Close() error {
	e.close.Do(func() {
		e.err = errors.Join(e.runtime.Close(context.Background()), e.release())
	})
	return e.err
}

// Decode returns the file's primary image, upright, as *image.YCbCr, *image.Gray or *image.NRGBA. It calls allow
// with the image's size before allocating the pixels, and fails if allow returns an error.
func (e *Engine) Decode(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error) {
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("read heic: %w", err)
	}
	var memory *wasmcode.Memory
	moduleCtx := wasmcode.WithMemory(context.WithoutCancel(ctx), func(m wasmcode.Memory) experimental.LinearMemory {
		memory = &m
		return memory
	})
	defer func() {
		if memory != nil {
			memory.Release()
		}
	}()
	m, err := e.runtime.InstantiateModule(moduleCtx, e.module, wazero.NewModuleConfig().WithName("").WithStartFunctions("_initialize"))
	if err != nil {
		return nil, fmt.Errorf("start heic decoder: %w", err)
	}
	defer m.Close(moduleCtx)
	stopped := make(chan struct{})
	unwatch := context.AfterFunc(ctx, func() {
		defer close(stopped)
		if b := memory.Bytes(); len(b) > stopFlagAddr+4 {
			atomic.StoreUint32((*uint32)(unsafe.Pointer(&b[stopFlagAddr])), 1)
		}
	})
	img, err := e.decode(moduleCtx, m, file, allow)
	if !unwatch() {
		<-stopped
		return nil, fmt.Errorf("read heic: %w", context.Cause(ctx))
	}
	return img, err
}

// decodeInModule decodes file in the module instance m: first the image's size, which allow must accept, and then
// its pixels.
func decodeInModule(ctx context.Context, m api.Module, file []byte, allow func(w, h int) error) (image.Image, error) {
	in, err := malloc(ctx, m, len(file))
	if err != nil {
		return nil, err
	}
	if !m.Memory().Write(in, file) {
		return nil, ErrPicture
	}
	infoAddr, err := malloc(ctx, m, 20)
	if err != nil {
		return nil, err
	}
	infoField := func(i uint32) int {
		v, _ := m.Memory().ReadUint32Le(infoAddr + 4*i)
		return int(v)
	}
	decode := func(sizeOnly, to uint32) error {
		at := uint64(infoAddr)
		out, err := m.ExportedFunction("decode").Call(ctx, uint64(in), uint64(len(file)), uint64(sizeOnly), at, at+4, at+8, at+12, at+16, uint64(to))
		if err != nil || out[0] == 0 {
			return errors.Join(ErrPicture, err)
		}
		return nil
	}
	if err := decode(1, 0); err != nil {
		return nil, err
	}
	layout := newPixelLayout(infoField(0), infoField(1), infoField(2), infoField(3))
	if err := allow(layout.w, layout.h); err != nil {
		return nil, err
	}
	to, err := malloc(ctx, m, layout.size()+outputPadding)
	if err != nil {
		return nil, err
	}
	if err := decode(0, to); err != nil {
		return nil, err
	}
	pix, ok := m.Memory().Read(to, uint32(layout.size()))
	if !ok {
		return nil, ErrPicture
	}
	return layout.image(bytes.Clone(pix)), nil
}

// malloc allocates n bytes in the module instance m and returns their address.
func malloc(ctx context.Context, m api.Module, n int) (uint32, error) {
	out, err := m.ExportedFunction("malloc").Call(ctx, uint64(n))
	if err != nil || out[0] == 0 {
		return 0, errors.Join(fmt.Errorf("%w: it needs too much memory", ErrPicture), err)
	}
	return uint32(out[0]), nil
}
