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

// The search of zxing-cpp 3.1.1 never ended on this QR code, which is turned clockwise.
func TestTurnedQRCodeIsRead(t *testing.T) {
	code := load(t, testenv.Data(t, "barcodes", "docs", "qrcode-2-14.png"))
	img := image.NewGray(image.Rect(0, 0, 634, 632))
	draw.Draw(img, img.Rect, image.White, image.Point{}, draw.Src)
	for i, v := range code.Pix {
		img.SetGray(633-99-i/code.Stride, 101+i%code.Stride, color.Gray{Y: v})
	}
	if codes, err := open(t).Read(t.Context(), img, false); err != nil || len(codes) != 1 {
		t.Errorf("got %v, %v; want one code", codes, err)
	}
}

// slowImage returns an image whose search takes many seconds: a grid of the finder patterns of QR codes.
func slowImage() *image.Gray {
	const size = 4000
	img := image.NewGray(image.Rect(0, 0, size, size))
	for i := range img.Pix {
		x, y := i%size/2%8-3, i/size/2%8-3 // in modules, from the centre of a pattern
		if ring := max(x, -x, y, -y); ring == 2 || ring == 4 {
			img.Pix[i] = 255
		}
	}
	return img
}

func TestLongSearchStops(t *testing.T) {
	img, e := slowImage(), open(t)
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(200*time.Millisecond, func() {
		runtime.GC() // stops all goroutines until the search yields
		cancel()
	})
	if _, err := e.Read(ctx, img, true); !errors.Is(err, context.Canceled) {
		t.Errorf("with a context that ends: %v", err)
	}
	e.timeout = 200 * time.Millisecond
	if _, err := e.Read(t.Context(), img, true); !errors.Is(err, errTimeout) {
		t.Errorf("with the time limit: %v", err)
	}
	e.timeout = readTimeout
	if codes, err := e.Read(t.Context(), load(t, "testdata/microqr.png"), true); err != nil || len(codes) != 1 {
		t.Errorf("the next image: %v, %v", codes, err)
	}
}
