//go:build !linux

package main

import _ "embed"

// The pattern matches no file, so the go command prints it and stops before it compiles any package.
//
//go:embed "Recto builds and runs only on Linux. On macOS or Windows, build it in a Linux virtual machine, a container or WSL 2"
var unsupportedSystem string
