//go:build !linux

package main

import _ "embed"

// The pattern matches no file, so the go command prints it and stops before it compiles any package.
//
//go:embed "Recto builds and runs only on Linux. On macOS or Windows, run docker compose up in a checkout"
var unsupportedSystem string
