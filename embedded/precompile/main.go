// Command precompile compiles each engine's WebAssembly module to machine code for
// the machine it runs on and writes it to where the engine embeds it. It is run by
// the build and never ships.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/recto-edge/recto/embedded/pdfium"
	"github.com/recto-edge/recto/embedded/zxing"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: precompile PDFIUM-OUTPUT ZXING-OUTPUT")
		os.Exit(2)
	}
	if err := errors.Join(precompile(pdfium.Pack, os.Args[1]), precompile(zxing.Pack, os.Args[2])); err != nil {
		fmt.Fprintln(os.Stderr, "precompile:", err)
		os.Exit(1)
	}
}

func precompile(pack func(io.Writer) error, out string) error {
	var b bytes.Buffer
	if err := pack(&b); err != nil {
		return err
	}
	temp := out + ".tmp"
	if err := os.WriteFile(temp, b.Bytes(), 0o644); err != nil {
		return fmt.Errorf("write machine code: %w", err)
	}
	if err := os.Rename(temp, out); err != nil {
		return fmt.Errorf("save machine code: %w", err)
	}
	return nil
}
