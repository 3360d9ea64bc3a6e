package convert

import (
	"encoding/binary"
	"errors"
	"math"
)

// encoding is a way to store weights in a GGUF file.
type encoding struct {
	// id is the number of the tensor type in GGUF.
	id uint32
	// blockBytes is the size of blockWeights encoded weights.
	blockBytes int64
	// encode fills out with one encoded block. peak is the block's first weight of the largest magnitude.
	encode func(out []byte, weights *block, peak float32)
}

// blockWeights is the number of weights that share a scale factor.
const blockWeights = 32

// block holds the weights that are encoded together.
type block [blockWeights]float32

var (
	encodingF32 = encoding{id: 0, blockBytes: 4 * blockWeights, encode: encodeF32}
	encodingQ4  = encoding{id: 2, blockBytes: 2 + blockWeights/2, encode: encodeQ4} // Q4_0
	encodingQ8  = encoding{id: 8, blockBytes: 2 + blockWeights, encode: encodeQ8}   // Q8_0
)

// size returns the number of bytes that the given number of weights occupies.
func (e encoding) size(weights int64) int64 { return weights / blockWeights * e.blockBytes }

// encodeRow converts the bfloat16 weights in row, which must be whole blocks, and writes them to out.
func (e encoding) encodeRow(out, row []byte) error {
	const magnitudeBits, infinity = 0x7fff, 0x7f80
	var weights block
	for ; len(row) > 0; row, out = row[blockWeights*bfloat16Bytes:], out[e.blockBytes:] {
		in := (*[blockWeights * bfloat16Bytes]byte)(row)
		// The bits of a magnitude sort like its value. The low byte ranks equal magnitudes by position.
		var highest uint32
		for i := range weights {
			bits := uint32(in[2*i]) | uint32(in[2*i+1])<<8
			weights[i] = math.Float32frombits(bits << 16)
			highest = max(highest, (bits&magnitudeBits)<<8|uint32(blockWeights-1-i))
		}
		var peak float32
		switch magnitude := highest >> 8; {
		case magnitude >= infinity:
			return errors.New("a weight is infinite or not a number")
		case magnitude > 0:
			peak = weights[blockWeights-1-highest%blockWeights]
		}
		e.encode(out, &weights, peak)
	}
	return nil
}

func encodeF32(out []byte, weights *block, _ float32) {
	for i, w := range weights {
		binary.LittleEndian.PutUint32(out[4*i:], math.Float32bits(w))
	}
}

// encodeQ4 writes a scale and four bits per weight, which stand for -8 to 7 times the scale. Each byte holds one
// weight from each half of the block.
func encodeQ4(out []byte, weights *block, peak float32) {
	const half = blockWeights / 2
	scale := peak / -8
	binary.LittleEndian.PutUint16(out, float16Bits(scale))
	factor := reciprocal(scale)
	// The conversion to float32 forbids a fused multiply-add, with which the result would depend on the processor.
	level := func(w float32) byte { return byte(min(15, int32(float32(w*factor)+8.5))) }
	levels := (*[half]byte)(out[2:])
	for i := range levels {
		levels[i] = level(weights[i]) | level(weights[half+i])<<4
	}
}

// encodeQ8 writes a scale and one signed byte per weight.
func encodeQ8(out []byte, weights *block, peak float32) {
	scale := float32(math.Abs(float64(peak))) / 127
	binary.LittleEndian.PutUint16(out, float16Bits(scale))
	factor := reciprocal(scale)
	for i, w := range weights {
		out[2+i] = byte(int8(math.Round(float64(float32(w * factor)))))
	}
}

// reciprocal returns 1/x, or 0 if that is infinite.
func reciprocal(x float32) float32 {
	if r := 1 / x; !math.IsInf(float64(r), 0) {
		return r
	}
	return 0
}

// float16Bits returns the IEEE 754 half-precision number that is nearest to the finite x. Ties round to even.
func float16Bits(x float32) uint16 {
	const infinity, droppedBits, exponentBiasDifference = 0x7c00, 13, 127 - 15
	sign := uint16(math.Float32bits(x)>>16) & 0x8000
	if magnitude := math.Abs(float64(x)); magnitude < 0x1p-14 { // subnormal: a multiple of 2^-24
		return sign | uint16(math.RoundToEven(magnitude*0x1p24))
	}
	bits := math.Float32bits(x)&math.MaxInt32 - exponentBiasDifference<<23
	bits += 1<<(droppedBits-1) - 1 + bits>>droppedBits&1
	return sign | uint16(min(bits>>droppedBits, infinity))
}
