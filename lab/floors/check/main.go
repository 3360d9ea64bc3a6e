// Command check reads the output of a benchmark from standard input, and fails if a figure misses its floor.
package main

import (
	"fmt"
	"os"

	"github.com/recto-edge/recto/lab/floors"
)

func main() {
	if err := floors.Report(os.Stdout, os.Stdin); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
