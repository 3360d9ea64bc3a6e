package onnx

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/recto-edge/recto/embedded/onnx/qconv"
)

// recogniserWith returns the recogniser, computed with or without package qconv.
func recogniserWith(t *testing.T, ownKernel bool) *Net {
	t.Helper()
	if err := load(t.TempDir()); err != nil {
		t.Fatal(err)
	}
	session, err := newSession(models[Recogniser], ownKernel)
	if err != nil {
		t.Fatal(err)
	}
	n := &Net{session: session}
	t.Cleanup(func() {
		if err := n.close(); err != nil {
			t.Error(err)
		}
	})
	return n
}

// TestKernelAgreesWithONNXRuntime includes extreme images, whose activations are too large for the kernel's 16-bit sums.
// One 8-bit value that is off by one changes the output by far more than the tolerance.
func TestKernelAgreesWithONNXRuntime(t *testing.T) {
	if !qconv.Supported() {
		t.Skip("the kernel needs an x86 processor with AVX2")
	}
	const rows, tolerance = 32, 1e-3
	own, standard := recogniserWith(t, true), recogniserWith(t, false)
	random := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		name  string
		width int
		pixel func(i int) float32
	}{
		{"white", 8, func(int) float32 { return 1 }},
		{"black", 24, func(int) float32 { return -1 }},
		{"bars", 136, func(i int) float32 { return float32(i/4%2*2 - 1) }},
		{"noise", 328, func(int) float32 { return random.Float32()*2 - 1 }},
		{"saturated noise", 200, func(int) float32 { return float32(random.IntN(2)*2 - 1) }},
	} {
		in, shape := make([]float32, 3*rows*c.width), []int64{1, 3, rows, int64(c.width)}
		for i := range in {
			in[i] = c.pixel(i)
		}
		want, _, err := standard.Run(t.Context(), in, shape)
		if err != nil {
			t.Fatal(err)
		}
		got, _, err := own.Run(t.Context(), in, shape)
		if err != nil || len(got) != len(want) {
			t.Fatalf("%s: got %d values and error %v, want %d values", c.name, len(got), err, len(want))
		}
		for i := range want {
			if !(math.Abs(float64(got[i]-want[i])) <= tolerance) {
				t.Errorf("%s: value %d is %v, want %v", c.name, i, got[i], want[i])
				break
			}
		}
	}
}

// TestKernelRejectsPartialTiles also shows that the kernel, not the model's function, runs once it is registered.
func TestKernelRejectsPartialTiles(t *testing.T) {
	if !qconv.Supported() {
		t.Skip("the kernel needs an x86 processor with AVX2")
	}
	const rows, width = 32, 20 // no multiple of 8
	if _, _, err := recogniserWith(t, true).Run(t.Context(), make([]float32, 3*rows*width), []int64{1, 3, rows, width}); err == nil {
		t.Error("a strip that the kernel cannot divide into tiles gave no error")
	}
}
