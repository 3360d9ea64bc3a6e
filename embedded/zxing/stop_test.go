package zxing

import (
	"context"
	"errors"
	"flag"
	"image"
	"image/color"
	"image/draw"
	"os"
	"runtime"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/pdfium/brake"
	"github.com/recto-edge/recto/embedded/testenv"
)

var linked = flag.String("linked", "", "write zxing.wasm from this module, as build/build.sh has linked it")

// TestFitBrakes is the last step of build/build.sh.
func TestFitBrakes(t *testing.T) {
	if stopFlagAddr != brake.Address {
		t.Fatalf("the stop flag is at %d, want %d", stopFlagAddr, brake.Address)
	}
	if *linked == "" {
		return
	}
	module, err := os.ReadFile(*linked)
	if err == nil {
		module, _, err = brake.Fit(module)
	}
	if err == nil {
		err = os.WriteFile("zxing.wasm", module, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// endlessImage returns an image on which zxing-cpp never ends its search: a QR code that is turned clockwise.
func endlessImage(t *testing.T) *image.Gray {
	code := load(t, testenv.Data(t, "barcodes", "docs", "qrcode-2-14.png"))
	img := image.NewGray(image.Rect(0, 0, 634, 632))
	draw.Draw(img, img.Rect, image.White, image.Point{}, draw.Src)
	for i, v := range code.Pix {
		img.SetGray(633-99-i/code.Stride, 101+i%code.Stride, color.Gray{Y: v})
	}
	return img
}

func TestEndlessSearchStops(t *testing.T) {
	img, e := endlessImage(t), open(t)
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(200*time.Millisecond, func() {
		runtime.GC() // stops all goroutines until the search yields
		cancel()
	})
	if _, err := e.Read(ctx, img, false); !errors.Is(err, context.Canceled) {
		t.Errorf("with a context that ends: %v", err)
	}
	e.timeout = 200 * time.Millisecond
	if _, err := e.Read(t.Context(), img, false); !errors.Is(err, errTimeout) {
		t.Errorf("with the time limit: %v", err)
	}
	e.timeout = readTimeout
	if codes, err := e.Read(t.Context(), load(t, "testdata/microqr.png"), true); err != nil || len(codes) != 1 {
		t.Errorf("the next image: %v, %v", codes, err)
	}
}
