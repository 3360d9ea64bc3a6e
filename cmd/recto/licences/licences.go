// Package licences embeds the licence texts that must be distributed with the program: those of Recto, its models,
// its engines, the Go standard library and all Go modules.
//
// `make licences` collects the texts. They are committed, so that a program built with `go install` includes them
// too. A test fails if a module is missing.
package licences

import (
	"bytes"
	_ "embed"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
)

//go:embed texts.zst
var packed []byte

// Write writes all licence texts to w.
func Write(w io.Writer) error {
	d, err := zstd.NewReader(bytes.NewReader(packed))
	if err != nil {
		return fmt.Errorf("open the licences: %w", err)
	}
	defer d.Close()
	if _, err := io.Copy(w, d); err != nil {
		return fmt.Errorf("write the licences: %w", err)
	}
	return nil
}
