package convert

import (
	"encoding/binary"
	"fmt"
	"math"
)

// Constants of the GGUF format.
const (
	// Magic is the first four bytes of a GGUF file.
	Magic       = "GGUF"
	ggufVersion = 3
	alignment   = 32 // of each tensor's data, in bytes
)

// Types of GGUF metadata values.
const (
	typeUint32  = 4
	typeInt32   = 5
	typeFloat32 = 6
	typeBool    = 7
	typeString  = 8
	typeArray   = 9
)

// property is an entry in the metadata of a GGUF file.
type property struct {
	key   string
	value any // uint32, float32, bool, string, []string or []int32
}

// header builds the beginning of a GGUF file.
type header []byte

// encodeHeader returns everything that precedes the tensor data in a GGUF file.
func encodeHeader(metadata []property, tensors []outputTensor) ([]byte, error) {
	h := header(Magic)
	h.addUint32(ggufVersion)
	h.addSize(int64(len(tensors)))
	h.addSize(int64(len(metadata)))
	for _, p := range metadata {
		if err := h.addProperty(p); err != nil {
			return nil, err
		}
	}
	var offset int64
	for _, t := range tensors {
		h.addString(t.name)
		shape := []int64{t.source.columns, t.source.rows}
		if t.source.isVector {
			shape = shape[:1]
		}
		h.addUint32(uint32(len(shape)))
		for _, n := range shape {
			h.addSize(n)
		}
		h.addUint32(t.encoding.id)
		h.addSize(offset)
		offset += t.size() + padding(t.size())
	}
	return append(h, make([]byte, padding(int64(len(h))))...), nil
}

// padding returns the number of bytes that must follow size bytes to reach the alignment.
func padding(size int64) int64 { return (alignment - size%alignment) % alignment }

func (h *header) addUint32(n uint32) { *h = binary.LittleEndian.AppendUint32(*h, n) }

func (h *header) addSize(n int64) { *h = binary.LittleEndian.AppendUint64(*h, uint64(n)) }

func (h *header) addString(s string) {
	h.addSize(int64(len(s)))
	*h = append(*h, s...)
}

func (h *header) startArray(elementType uint32, length int) {
	h.addUint32(typeArray)
	h.addUint32(elementType)
	h.addSize(int64(length))
}

func (h *header) addProperty(p property) error {
	h.addString(p.key)
	switch value := p.value.(type) {
	case uint32:
		h.addUint32(typeUint32)
		h.addUint32(value)
	case float32:
		h.addUint32(typeFloat32)
		h.addUint32(math.Float32bits(value))
	case bool:
		h.addUint32(typeBool)
		var encoded byte
		if value {
			encoded = 1
		}
		*h = append(*h, encoded)
	case string:
		h.addUint32(typeString)
		h.addString(value)
	case []string:
		h.startArray(typeString, len(value))
		for _, s := range value {
			h.addString(s)
		}
	case []int32:
		h.startArray(typeInt32, len(value))
		for _, n := range value {
			h.addUint32(uint32(n))
		}
	default:
		return fmt.Errorf("the property %s has the unsupported type %T", p.key, value)
	}
	return nil
}
