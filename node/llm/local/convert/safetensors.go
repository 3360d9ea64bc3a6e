package convert

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
)

// Limits on a safetensors file. They bound the memory that a conversion needs.
const (
	maxHeaderBytes = 8 << 20
	maxDimension   = 1 << 20
)

// bfloat16Bytes is the size of one weight in the input.
const bfloat16Bytes = 2

// tensor is a vector or matrix of bfloat16 weights in a safetensors file.
type tensor struct {
	name string
	// rows and columns are the shape. A vector has one row.
	rows, columns int64
	isVector      bool
	data          *io.SectionReader
}

// readTensors parses the header of a safetensors file of the given size and returns its tensors, sorted by name. It
// reads no weights.
func readTensors(file io.ReaderAt, size int64) ([]tensor, error) {
	var prefix [8]byte
	if _, err := file.ReadAt(prefix[:], 0); err != nil {
		return nil, fmt.Errorf("read the header length: %w", err)
	}
	length := binary.LittleEndian.Uint64(prefix[:])
	if length > maxHeaderBytes || int64(length) > size-int64(len(prefix)) {
		return nil, fmt.Errorf("the header length %d exceeds the file or the limit of %d bytes", length, maxHeaderBytes)
	}
	header := make([]byte, length)
	if _, err := file.ReadAt(header, int64(len(prefix))); err != nil {
		return nil, fmt.Errorf("read the header: %w", err)
	}
	var entries map[string]json.RawMessage
	if err := json.Unmarshal(header, &entries); err != nil {
		return nil, fmt.Errorf("parse the header: %w", err)
	}
	delete(entries, "__metadata__")
	start := int64(len(prefix) + len(header))
	data := io.NewSectionReader(file, start, size-start)
	var tensors []tensor
	var total int64
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		t, err := parseTensor(name, entries[name], data)
		if err != nil {
			return nil, fmt.Errorf("tensor %q: %w", name, err)
		}
		if total += t.data.Size(); total > data.Size() {
			return nil, errors.New("the tensors overlap")
		}
		tensors = append(tensors, t)
	}
	return tensors, nil
}

// parseTensor parses one entry of a safetensors header. data is the part of the file after the header.
func parseTensor(name string, entry json.RawMessage, data *io.SectionReader) (tensor, error) {
	var e struct {
		Type    string   `json:"dtype"`
		Shape   []int64  `json:"shape"`
		Offsets [2]int64 `json:"data_offsets"`
	}
	if err := json.Unmarshal(entry, &e); err != nil {
		return tensor{}, err
	}
	if e.Type != "BF16" {
		return tensor{}, fmt.Errorf("the type is %q, but only BF16 is supported", e.Type)
	}
	if len(e.Shape) < 1 || len(e.Shape) > 2 || slices.Min(e.Shape) < 1 || slices.Max(e.Shape) > maxDimension {
		return tensor{}, fmt.Errorf("the shape must have one or two dimensions between 1 and %d", maxDimension)
	}
	t := tensor{name: name, rows: 1, columns: e.Shape[len(e.Shape)-1], isVector: len(e.Shape) == 1}
	if !t.isVector {
		t.rows = e.Shape[0]
	}
	start, end := e.Offsets[0], e.Offsets[1]
	if start < 0 || end < start || end > data.Size() || end-start != t.rows*t.columns*bfloat16Bytes {
		return tensor{}, fmt.Errorf("the offsets %v lie outside the file or do not match the shape %v", e.Offsets, e.Shape)
	}
	t.data = io.NewSectionReader(data, start, end-start)
	return t, nil
}
