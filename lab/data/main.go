// Command data downloads the public data sets that lab/data/sets lists, or those that its arguments name (make data).
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/recto-edge/recto/lab/data/internal/dataset"
	"github.com/recto-edge/recto/lab/datasets"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(names []string) error {
	sets, err := dataset.Load("lab/data/sets", names)
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	installer := dataset.Installer{BaseURL: "https://github.com/", Dir: datasets.Downloaded(), Progress: os.Stdout}
	if root := datasets.Root(); root != installer.Dir {
		fmt.Printf("RECTO_DATA is %s. Unset it, so that tests and benchmarks read the downloaded sets.\n", root)
	}
	return installer.Install(ctx, sets)
}
