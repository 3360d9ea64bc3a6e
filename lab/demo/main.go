// Command demo shows a three-node cluster that loses its leader and no document. make demo-cluster runs it.
//
// The nodes keep running after the command ends. Each process has a file NAME.pid in the demo's folder, from which
// packaging/demo-stop.sh stops it.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

// timeLimit ends a demo that makes no progress, even on a slow machine.
const timeLimit = 10 * time.Minute

func main() {
	d := demo{began: time.Now()}
	flag.StringVar(&d.recto, "bin", "bin/recto", "the recto binary")
	flag.StringVar(&d.dir, "dir", ".cache/demo-cluster", "folder for data and logs; an earlier demo in it is deleted")
	flag.StringVar(&d.samples, "samples", "packaging/samples", "folder with the sample documents")
	flag.StringVar(&d.minio, "minio", "", "the minio binary; with -postgres, it adds both services")
	flag.StringVar(&d.postgres, "postgres", "", "the bin folder of PostgreSQL")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	ctx, cancel := context.WithTimeout(ctx, timeLimit)
	err := d.run(ctx)
	cancel()
	stop()
	if err != nil {
		d.killAll()
		fmt.Fprintf(os.Stderr, "The demo failed: %v\nIts logs are in %s.\n", err, d.dir)
		os.Exit(1)
	}
}

// demo holds the settings and the processes of one run.
type demo struct {
	recto, dir, samples string
	minio, postgres     string

	began     time.Time
	processes []*process
	nodes     []*node
	earlier   []upload // before the failover
	key       string   // an admin's API key
}

func (d *demo) run(ctx context.Context) error {
	if err := d.prepareFolder(); err != nil {
		return err
	}
	steps := []func(context.Context) error{d.startCluster, d.showFirstInvoice, d.showFailover}
	if d.minio != "" && d.postgres != "" {
		steps = append(steps, d.showServices)
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return d.printLinks()
}

// prepareFolder creates an empty folder for the demo. It deletes only a folder that an earlier demo has created.
func (d *demo) prepareFolder() error {
	if d.dir == "" {
		return errors.New("no folder is named: set DEMO_CLUSTER, or leave it out")
	}
	marker := filepath.Join(d.dir, ".recto-demo")
	if _, err := os.Stat(marker); err == nil {
		if err := os.RemoveAll(d.dir); err != nil {
			return err
		}
	} else if entries, _ := os.ReadDir(d.dir); len(entries) > 0 {
		return errors.New(d.dir + " holds files that are not from a demo: choose another folder")
	}
	return os.MkdirAll(marker, 0o700)
}

// announce prints a step with the seconds since the start.
func (d *demo) announce(format string, args ...any) {
	fmt.Printf("[%3.0f s] %s\n", time.Since(d.began).Seconds(), fmt.Sprintf(format, args...))
}

// retry calls try until it succeeds. If ctx ends first, or a process exits, the error names what was awaited.
func (d *demo) retry(ctx context.Context, awaited string, try func() error) error {
	for {
		err := try()
		if err == nil {
			return nil
		}
		if exited := d.checkProcesses(); exited != nil {
			return fmt.Errorf("waiting for %s: %w", awaited, exited)
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w (last error: %w)", awaited, ctx.Err(), err)
		case <-time.After(200 * time.Millisecond):
		}
	}
}
