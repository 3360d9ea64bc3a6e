package onnx

import (
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sys/cpu"

	"github.com/recto-edge/recto/embedded/onnx/qconv"
)

// netWith returns a Net that computes m with or without package qconv.
func netWith(t *testing.T, m model, ownKernel bool) *Net {
	t.Helper()
	if !qconv.Supported() {
		t.Skip("the kernel needs an x86 processor with AVX2")
	}
	if err := load(t.TempDir()); err != nil {
		t.Fatal(err)
	}
	session, err := newSession(m, ownKernel)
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

// TestKernelAgreesWithONNXRuntime runs the recogniser both ways. The tolerance covers the floating-point layers.
func TestKernelAgreesWithONNXRuntime(t *testing.T) {
	const rows, tolerance = 32, 1e-3
	own, standard := netWith(t, models[Recogniser], true), netWith(t, models[Recogniser], false)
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
	const rows, width = 32, 20 // no multiple of 8
	if _, _, err := netWith(t, models[Recogniser], true).Run(t.Context(), make([]float32, 3*rows*width), []int64{1, 3, rows, width}); err == nil {
		t.Error("a strip that the kernel cannot divide into tiles gave no error")
	}
}

// TestKernelCanBeDisabled tells the two implementations apart by a strip that only the kernel rejects.
func TestKernelCanBeDisabled(t *testing.T) {
	if !qconv.Supported() {
		t.Skip("the kernel needs an x86 processor with AVX2")
	}
	features := cpu.X86
	defer func() { cpu.X86 = features }()
	cpu.X86.HasAVX512BW, cpu.X86.HasAVXVNNI = false, false // so that the kernel is preferred on any processor
	const rows, width = 32, 20
	for _, disabled := range []bool{false, true} {
		rt, err := Open(Config{CacheDir: t.TempDir(), DisableAVX2Kernel: disabled})
		if err != nil {
			t.Fatal(err)
		}
		defer rt.Close()
		net, err := rt.Net(Recogniser)
		if err != nil {
			t.Fatal(err)
		}
		_, _, err = net.Run(t.Context(), make([]float32, 3*rows*width), []int64{1, 3, rows, width})
		if kernelRan := err != nil && strings.Contains(err.Error(), "qconv:"); kernelRan == disabled {
			t.Errorf("DisableAVX2Kernel is %t, and the run gives the error %v", disabled, err)
		}
	}
}

// field encodes a Protocol Buffers field that holds the concatenation of parts.
func field(number byte, parts ...string) string {
	content := strings.Join(parts, "")
	return string(binary.AppendUvarint([]byte{number<<3 | 2}, uint64(len(content)))) + content
}

// averagingModel returns an ONNX model that rounds its input to 8 bits. Each of its output channels is the mean of the
// input channels, computed by a QConv whose weights are all 64.
func averagingModel(inputs, outputs byte) model {
	const floats, unsigned, signed, integers = 1, 2, 3, 6 // TensorProto.DataType
	constant := func(name string, kind byte, data string, dims ...byte) string {
		return field(5, field(1, string(dims)), string([]byte{2 << 3, kind}), field(8, name), field(9, data))
	}
	number := func(v float32) string { return string(binary.LittleEndian.AppendUint32(nil, math.Float32bits(v))) }
	node := func(domain, kind, output, inputs string) string {
		parts := []string{field(2, output), field(4, kind), field(7, domain)}
		for name := range strings.FieldsSeq(inputs) {
			parts = append(parts, field(1, name))
		}
		return field(1, parts...)
	}
	floatTensor := field(2, field(1, "\x08\x01"))
	graph := field(7,
		node("", "QuantizeLinear", "bytes", "x one zero"),
		node("recto", "QConv", "means", "bytes one zero weights scales none one zero bias"),
		node("", "DequantizeLinear", "y", "means one zero"),
		constant("one", floats, number(1)), constant("zero", unsigned, "\x80"), constant("none", signed, "\x00"),
		constant("weights", signed, strings.Repeat("\x40", int(inputs)*int(outputs)), outputs, inputs, 1, 1),
		constant("scales", floats, strings.Repeat(number(1/(64*float32(inputs))), int(outputs)), outputs),
		constant("bias", integers, strings.Repeat("\x00", 4*int(outputs)), outputs),
		field(11, field(1, inputName), floatTensor), field(12, field(1, "y"), floatTensor))
	versions := "\x08\x0a" + field(8, "\x10\x11") + field(8, field(1, "recto"), "\x10\x01") // IR 10, operator sets 17 and 1
	return model{parts: [][]byte{[]byte(versions + graph)}, output: "y"}
}

// TestKernelDoesNotOverflow uses the inputs for which the kernel's bound is tight: inputs beyond ±21 overflow its 16-bit sums.
func TestKernelDoesNotOverflow(t *testing.T) {
	const inputs, outputs, pixels = 96, 16, 4
	net := netWith(t, averagingModel(inputs, outputs), true)
	for value := float32(-128); value <= 127; value++ {
		in, want := make([]float32, pixels*inputs), make([]float32, pixels*outputs)
		pixel := int(value+128) % pixels
		copy(in[pixel*inputs:], slices.Repeat([]float32{value}, inputs))
		copy(want[pixel*outputs:], slices.Repeat([]float32{value}, outputs))
		if got, _, err := net.Run(t.Context(), in, []int64{1, 1, pixels, inputs}); err != nil || !slices.Equal(got, want) {
			t.Fatalf("mean of %v: got %v and error %v", value, got, err)
		}
	}
}
