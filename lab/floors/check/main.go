// Command check reads the output of a benchmark from standard input, and fails if a figure misses its floor.
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/recto-edge/recto/lab/floors"
)

func main() {
	strict := flag.Bool("strict", false, "also fail if a figure has no floor")
	flag.Parse()
	if err := floors.Report(os.Stdout, os.Stdin, *strict); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
