package pdfium

import (
	"context"
	"errors"
	"math"
	"runtime"
	"strings"
	"testing"
	"time"
)

// A garbage collection stops all goroutines until PDFium yields, also the goroutine that applies the brake.
func TestCallStopsDuringGarbageCollection(t *testing.T) {
	d, err := start(t, Config{}).Open(t.Context(), pdf(1, "9 w "+strings.Repeat("0 0 m 200 100 l S ", 20_000)))
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	if _, _, err := d.Size(t.Context(), 0); err != nil { // loads the page, so that only the rendering remains
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(200*time.Millisecond, func() {
		runtime.GC()
		cancel()
	})
	if _, err := d.Render(ctx, 0, 2000, 1000, false); !errors.Is(err, context.Canceled) {
		t.Errorf("the rendering was not stopped: %v", err)
	}
}

// PDFium must reach the last byte of its memory and no byte beyond, although more addresses are mapped there.
func TestAccessOutsideTheMemoryTraps(t *testing.T) {
	ctx := context.Background()
	d, err := start(t, Config{}).Open(ctx, pdf(1, hello))
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	err = d.do(ctx, func(in *instance) error {
		if err := d.open(ctx, in, 0); err != nil {
			return err
		}
		obj, err := in.quick("FPDFPage_GetObject", uint64(d.page), 0)
		if err != nil {
			return err
		}
		defer func() { in.dead = true }() // the traps leave PDFium's stack in disorder
		for range 2 {
			checkBounds(t, in, "FPDFPageObj_GetMatrix", obj)                // writes
			checkBounds(t, in, "FPDFPageObj_SetMatrix", obj)                // reads
			if _, err := in.alloc(ctx, uint64(in.mem.Size())); err != nil { // grows the memory
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// checkBounds calls a function that takes a page object and the address of a matrix with addresses around the memory's end.
func checkBounds(t *testing.T, in *instance, name string, obj uint64) {
	t.Helper()
	const matrixSize = 24
	end, fn := uint64(in.mem.Size()), in.exports.function(name)
	if _, err := fn.Call(context.Background(), obj, end-matrixSize); err != nil {
		t.Errorf("%s at the last valid address: %v", name, err)
	}
	for _, address := range []uint64{end - matrixSize + 1, end, end + 65536, math.MaxInt32, math.MaxUint32 - matrixSize + 1, math.MaxUint32} {
		_, err := fn.Call(context.Background(), obj, address)
		if err == nil || !strings.Contains(err.Error(), "out of bounds memory access") {
			t.Errorf("%s at %#x, with %#x bytes of memory: %v", name, address, end, err)
		}
	}
}
