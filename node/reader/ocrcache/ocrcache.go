// Package ocrcache lets tests share OCR results between processes and runs, so that each image is recognised once.
//
// The cache cannot hide a regression. Files are still decoded and rendered, because an entry's key is the pixels that
// reach the OCR engine, with the engine's settings. The name of the folder, which packaging/ocr-cache.sh chooses, covers
// the engine's code, its models and the processor.
package ocrcache

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"image"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sync/atomic"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/embedded/onnx"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// FolderVariable is the environment variable that names the cache's folder.
const FolderVariable = "RECTO_OCR_CACHE"

var enabled atomic.Bool

// Enable makes New use the folder that FolderVariable names, if any, for the rest of the process. Only tests and the
// replay of labelled documents may call it: the entries are not encrypted, and no erasure finds them.
func Enable() { enabled.Store(true) }

// Engine is an [ocr.Engine] that takes its results from the cache, if that is enabled.
type Engine struct {
	*ocr.Engine
	dir      string // empty: nothing is cached
	settings string
}

// New is like [ocr.New]. runtime is the configuration with which the networks of cfg run.
func New(cfg ocr.Config, runtime onnx.Config) *Engine {
	e := &Engine{Engine: ocr.New(cfg)}
	if !enabled.Load() || slices.ContainsFunc(cfg.Languages, needsTesseract) { // no key covers Tesseract
		return e
	}
	cfg.Detector, cfg.Recogniser, cfg.Han, cfg.External, runtime.CacheDir = nil, nil, nil, nil, ""
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %#v %#v", e.Digests(), cfg, runtime))
	e.dir, e.settings = os.Getenv(FolderVariable), hex.EncodeToString(sum[:])
	return e
}

func needsTesseract(code string) bool {
	language, _ := alphabet.Lookup(code)
	return language.Tesseract != ""
}

// Read is like [ocr.Engine.Read].
func (e *Engine) Read(ctx context.Context, img image.Image) (words []doc.Word, rotation int, err error) {
	page, err := loadOrRecognise(ctx, e, "words", img, func() (p ocr.Page, err error) {
		p.Words, p.Rotation, err = e.Engine.Read(ctx, img)
		return p, err
	})
	return page.Words, page.Rotation, err
}

// ReadPage is like [ocr.Engine.ReadPage].
func (e *Engine) ReadPage(ctx context.Context, img image.Image) (ocr.Page, error) {
	return loadOrRecognise(ctx, e, "page", img, func() (ocr.Page, error) { return e.Engine.ReadPage(ctx, img) })
}

// ReadRegion is like [ocr.Engine.ReadRegion].
func (e *Engine) ReadRegion(ctx context.Context, img image.Image, upright bool) ([]doc.Word, error) {
	return loadOrRecognise(ctx, e, fmt.Sprint("region ", upright), img, func() ([]doc.Word, error) {
		return e.Engine.ReadRegion(ctx, img, upright)
	})
}

// loadOrRecognise returns the stored result of the operation on img, or else calls recognise and stores its result.
func loadOrRecognise[T any](ctx context.Context, e *Engine, operation string, img image.Image, recognise func() (T, error)) (T, error) {
	if e.dir == "" || ctx.Err() != nil {
		return recognise()
	}
	key := sha256.New()
	fmt.Fprintln(key, e.settings, operation)
	if !writePixels(key, img) {
		return recognise()
	}
	path := filepath.Join(e.dir, hex.EncodeToString(key.Sum(nil)))
	var stored T
	if raw, err := os.ReadFile(path); err == nil && json.Unmarshal(raw, &stored) == nil {
		return stored, nil
	}
	result, err := recognise()
	if err != nil {
		return result, err
	}
	var decoded T
	raw, err := json.Marshal(result)
	if err == nil && json.Unmarshal(raw, &decoded) == nil && reflect.DeepEqual(decoded, result) { // JSON has lost nothing
		_ = durable.WriteFile(path, bytes.NewReader(raw)) // after a failure, the image is only recognised again
	}
	return result, nil
}

// writePixels writes the type, bounds and pixels of img to w, and reports whether it supports that type of image.
func writePixels(w io.Writer, img image.Image) bool {
	var planes [][]byte
	switch m := img.(type) {
	case *image.Gray:
		planes = splitRows(m.Pix, m.Stride, m.Rect.Dx(), m.Rect.Dy())
	case *image.RGBA:
		planes = splitRows(m.Pix, m.Stride, 4*m.Rect.Dx(), m.Rect.Dy())
	case *image.NRGBA:
		planes = splitRows(m.Pix, m.Stride, 4*m.Rect.Dx(), m.Rect.Dy())
	case *image.YCbCr:
		planes = [][]byte{fmt.Appendln(nil, m.SubsampleRatio, m.YStride, m.CStride, len(m.Y), len(m.Cb)), m.Y, m.Cb, m.Cr}
	default:
		return false
	}
	fmt.Fprintf(w, "%T %v\n", img, img.Bounds())
	for _, plane := range planes {
		_, _ = w.Write(plane) // w is a hash
	}
	return true
}

// splitRows returns the first width bytes of each row of pix.
func splitRows(pix []byte, stride, width, height int) (rows [][]byte) {
	for y := range height {
		rows = append(rows, pix[y*stride:][:width])
	}
	return rows
}
