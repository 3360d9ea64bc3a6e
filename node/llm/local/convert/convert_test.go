package convert

import (
	"bytes"
	"encoding/binary"
	"io"
	"math"
	"slices"
	"strings"
	"testing"
)

// safetensorsFile returns a file with the given header and dataBytes bytes of zeros.
func safetensorsFile(header string, dataBytes int) []byte {
	file := binary.LittleEndian.AppendUint64(nil, uint64(len(header)))
	return append(append(file, header...), make([]byte, dataBytes)...)
}

const validHeader = `{"__metadata__":{"format":"pt"},"a":{"dtype":"BF16","shape":[2,32],"data_offsets":[0,128]}}`

func TestReadTensorsRefusesInvalidFiles(t *testing.T) {
	changed := func(old, replacement string) []byte {
		return safetensorsFile(strings.Replace(validHeader, old, replacement, 1), 128)
	}
	for _, c := range []struct {
		name, want string
		file       []byte
	}{
		{"empty", "header length", nil},
		{"huge header", "exceeds", bytes.Repeat([]byte{0xff}, 16)},
		{"not JSON", "parse the header", safetensorsFile("<html>", 0)},
		{"truncated data", "outside the file", safetensorsFile(validHeader, 127)},
		{"other type", "only BF16", changed("BF16", "F16")},
		{"scalar", "dimensions", changed("[2,32]", "[]")},
		{"negative shape", "dimensions", changed("[2,32]", "[-2,-32]")},
		{"overflowing shape", "dimensions", changed("[2,32]", "[4611686018427387906,32]")},
		{"negative offset", "outside the file", changed("[0,128]", "[-8,120]")},
		{"wrong length", "do not match", changed("[0,128]", "[0,64]")},
		{"overlap", "overlap", changed(`"a"`, `"b":{"dtype":"BF16","shape":[32],"data_offsets":[0,64]},"a"`)},
	} {
		if _, err := readTensors(bytes.NewReader(c.file), int64(len(c.file))); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got the error %v, want %q", c.name, err, c.want)
		}
	}
}

func FuzzSafetensorsHeader(f *testing.F) {
	f.Add(safetensorsFile(validHeader, 128))
	f.Add(safetensorsFile(strings.Replace(validHeader, `"a"`, `"model.layers.0.self_attn.q_proj.weight"`, 1), 128))
	f.Fuzz(func(t *testing.T, file []byte) {
		tensors, err := readTensors(bytes.NewReader(file), int64(len(file)))
		if err != nil {
			return
		}
		for _, source := range tensors {
			if n, err := io.Copy(io.Discard, source.data); err != nil || n != source.rows*source.columns*bfloat16Bytes {
				t.Fatalf("read %d bytes of a %d × %d tensor: %v", n, source.rows, source.columns, err)
			}
			planned, err := graniteConfig{Heads: 1, KeyValueHeads: 2}.planTensor(source)
			var out bytes.Buffer
			if err == nil && planned.write(t.Context(), &out) == nil && int64(out.Len()) != planned.size()+padding(planned.size()) {
				t.Fatalf("wrote %d bytes of a tensor of %d", out.Len(), planned.size())
			}
		}
	})
}

func TestFloat16Bits(t *testing.T) {
	for x, want := range map[float32]uint16{
		0: 0, 1: 0x3c00, -2: 0xc000, 65504: 0x7bff, 65520: 0x7c00, -1e30: 0xfc00,
		1 + 0x1p-11: 0x3c00, 1 + 0x3p-11: 0x3c02, 1 + 0x1p-11 + 0x1p-23: 0x3c01, // ties round to even
		0x1p-14: 0x0400, 0x1p-14 - 0x1p-26: 0x0400, 0x1p-24: 1, 0x1p-25: 0, 0x3p-25: 2,
	} {
		if got := float16Bits(x); got != want {
			t.Errorf("float16Bits(%g) = %#04x, want %#04x", x, got, want)
		}
	}
}

// bfloat16Row encodes a block whose weights are 0, except at the given positions.
func bfloat16Row(weights map[int]float32) []byte {
	var row []byte
	for i := range blockWeights {
		row = binary.LittleEndian.AppendUint16(row, uint16(math.Float32bits(weights[i])>>16))
	}
	return row
}

func TestEncodeRow(t *testing.T) {
	zeroLevels := bytes.Repeat([]byte{0x88}, 16)
	for _, c := range []struct {
		name     string
		encoding encoding
		weights  map[int]float32
		want     []byte
	}{
		{"the first peak sets the sign", encodingQ4, map[int]float32{0: -8, 1: 2.5, 16: 8, 17: -1.25}, slices.Concat([]byte{0, 0x3c, 0xf0, 0x7b}, zeroLevels[2:])},
		{"zeros", encodingQ4, nil, slices.Concat([]byte{0, 0x80}, zeroLevels)},
		{"a scale without a reciprocal", encodingQ4, map[int]float32{0: -0x1p-130}, slices.Concat([]byte{0, 0}, zeroLevels)},
		{"halves round away from zero", encodingQ8, map[int]float32{0: -127, 1: 2.5, 2: -2.5}, slices.Concat([]byte{0, 0x3c, 0x81, 3, 0xfd}, make([]byte, 29))},
		{"unchanged", encodingF32, map[int]float32{0: 1.5}, slices.Concat([]byte{0, 0, 0xc0, 0x3f}, make([]byte, 124))},
	} {
		got := make([]byte, c.encoding.blockBytes)
		if err := c.encoding.encodeRow(got, bfloat16Row(c.weights)); err != nil || !bytes.Equal(got, c.want) {
			t.Errorf("%s: got %x, %v; want %x", c.name, got, err, c.want)
		}
	}
	if encodingQ4.encodeRow(make([]byte, encodingQ4.blockBytes), bfloat16Row(map[int]float32{5: float32(math.NaN())})) == nil {
		t.Error("NaN was accepted as a weight")
	}
}

func TestRotaryRowsAreInterleaved(t *testing.T) {
	planned, err := graniteConfig{Heads: 6, KeyValueHeads: 2}.planTensor(tensor{name: "model.layers.7.self_attn.k_proj.weight", rows: 12, columns: 32})
	if err != nil || planned.name != "blk.7.attn_k.weight" {
		t.Fatalf("got %q, %v", planned.name, err)
	}
	for row, want := range []int64{0, 3, 1, 4, 2, 5, 6, 9, 7, 10, 8, 11} {
		if got := planned.sourceRow(int64(row)); got != want {
			t.Errorf("row %d comes from row %d, want %d", row, got, want)
		}
	}
}
