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
	release := flag.String("record", "", "write the figures into their floors, as those of this `release`; run it in the repository's root")
	flag.Parse()
	var err error
	if *release != "" {
		err = floors.Record("lab/floors/floors.txt", os.Stdin, *release)
	} else {
		err = floors.Report(os.Stdout, os.Stdin, *strict)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
