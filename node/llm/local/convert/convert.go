// Package convert converts a language model from safetensors files, as its makers publish it, to the quantised GGUF
// file that llama.cpp loads.
//
// The output is the same on every processor. Package local pins its digest, so a change to the output needs new
// digests there.
package convert

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// outputTensor describes how a tensor is written to the GGUF file.
type outputTensor struct {
	name     string
	source   tensor
	encoding encoding
	// rotaryHeads is the number of attention heads if the rows get a rotary position embedding, and otherwise 0.
	rotaryHeads int64
}

// ToGGUF writes the Granite model in dir to w, with weights in Q4_0 and token embeddings in Q8_0. weightFiles names
// the safetensors files in dir. It holds only one row of weights in memory at a time.
func ToGGUF(ctx context.Context, w io.Writer, dir string, weightFiles []string) error {
	var config graniteConfig
	if err := readJSON(os.DirFS(dir), "config.json", &config); err != nil {
		return err
	}
	if err := config.validate(); err != nil {
		return fmt.Errorf("config.json: %w", err)
	}
	tokeniser, err := tokeniserMetadata(os.DirFS(dir), config.VocabularySize)
	if err != nil {
		return err
	}
	var tensors []outputTensor
	for _, name := range weightFiles {
		file, err := os.Open(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		defer file.Close()
		planned, err := planTensors(file, config)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		tensors = append(tensors, planned...)
	}
	header, err := encodeHeader(append(config.metadata(), tokeniser...), tensors)
	if err != nil {
		return err
	}
	buffered := bufio.NewWriterSize(w, 1<<20)
	if _, err := buffered.Write(header); err != nil {
		return err
	}
	for _, t := range tensors {
		if err := t.write(ctx, buffered); err != nil {
			return fmt.Errorf("tensor %s: %w", t.source.name, err)
		}
	}
	return buffered.Flush()
}

// planTensors returns the output tensors for one safetensors file.
func planTensors(file *os.File, config graniteConfig) ([]outputTensor, error) {
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	tensors, err := readTensors(file, info.Size())
	if err != nil {
		return nil, err
	}
	planned := make([]outputTensor, len(tensors))
	for i, t := range tensors {
		if planned[i], err = config.planTensor(t); err != nil {
			return nil, err
		}
	}
	return planned, nil
}

// size returns the number of bytes of the encoded tensor, without padding.
func (t outputTensor) size() int64 { return t.encoding.size(t.source.rows * t.source.columns) }

// sourceRow returns the row of the source that becomes the given row of the output. The makers' code rotates each
// row of a head's first half with one of its second half, whereas llama.cpp rotates neighbouring rows.
func (t outputTensor) sourceRow(row int64) int64 {
	if t.rotaryHeads == 0 {
		return row
	}
	headRows := t.source.rows / t.rotaryHeads
	inHead := row % headRows
	return row - inHead + inHead/2 + inHead%2*(headRows/2)
}

// write writes the encoded tensor and its padding to w.
func (t outputTensor) write(ctx context.Context, w io.Writer) error {
	in, out := make([]byte, t.source.columns*bfloat16Bytes), make([]byte, t.encoding.size(t.source.columns))
	for row := range t.source.rows {
		if err := ctx.Err(); err != nil {
			return err
		}
		if _, err := t.source.data.ReadAt(in, t.sourceRow(row)*int64(len(in))); err != nil {
			return err
		}
		if err := t.encoding.encodeRow(out, in); err != nil {
			return err
		}
		if _, err := w.Write(out); err != nil {
			return err
		}
	}
	_, err := w.Write(make([]byte, padding(t.size())))
	return err
}

// readJSON decodes the named file of folder into v.
func readJSON(folder fs.FS, name string, v any) error {
	data, err := fs.ReadFile(folder, name)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(data, v); err != nil {
		return fmt.Errorf("parse %s: %w", name, err)
	}
	return nil
}
