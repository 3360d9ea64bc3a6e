// Package main compares the documents per second that Recto accepts and completes with the tasks that Celery
// accepts and dispatches. Celery's broker is Redis, set to sync every write as Recto does. They take turns, each
// receiving the same number of equally sized files from the same number of producers.
//
//	go run ./lab/growth/queue -python VENV/bin/python -redis redis-server
package main

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/lab/growth/site"
	"github.com/recto-edge/recto/node/client"
)

//go:embed producers.py
var script string

type options struct {
	bin, dir, python, redis string
	turns, producers, each  int
}

// fileSize is the size in bytes of each file, that of a one-page e-invoice.
const fileSize = 5700

func main() {
	var o options
	flag.StringVar(&o.bin, "bin", "bin/recto", "the binary to measure")
	flag.StringVar(&o.dir, "dir", "/var/tmp/growth-queue", "for data; removed at the end")
	flag.StringVar(&o.python, "python", "python3", "a Python that has celery[redis]")
	flag.StringVar(&o.redis, "redis", "redis-server", "the Redis server binary")
	flag.IntVar(&o.turns, "turns", 3, "number of measurements of each system")
	flag.IntVar(&o.producers, "producers", 8, "number of concurrent producers")
	flag.IntVar(&o.each, "each", 100, "number of files per producer")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "queue:", err)
		stop()
		os.Exit(1)
	}
}

// rates holds the files accepted and completed per second.
type rates struct{ accepted, done float64 }

// run measures Recto and Celery alternately and prints each turn's rates and the medians.
func run(ctx context.Context, o options) error {
	defer os.RemoveAll(o.dir)
	var recto, peer []rates
	for turn := range o.turns {
		sides := []func() error{
			func() error { r, err := o.measureRecto(ctx, turn); recto = append(recto, r); return err },
			func() error { r, err := o.measureCelery(ctx, turn); peer = append(peer, r); return err },
		}
		for i := range sides {
			if err := sides[(turn+i)%2](); err != nil {
				return err
			}
		}
		fmt.Printf("turn %d: Recto accepted %.0f and completed %.0f per second, Celery %.0f and %.0f\n", turn+1,
			recto[turn].accepted, recto[turn].done, peer[turn].accepted, peer[turn].done)
	}
	median := func(all []rates, of func(rates) float64) float64 {
		var v []float64
		for _, r := range all {
			v = append(v, of(r))
		}
		slices.Sort(v)
		return v[len(v)/2]
	}
	accepted, done := func(r rates) float64 { return r.accepted }, func(r rates) float64 { return r.done }
	fmt.Printf("accepted: %.0f to %.0f, %.2fx; done: %.0f to %.0f, %.2fx\n", median(recto, accepted), median(peer, accepted), median(recto, accepted)/median(peer, accepted),
		median(recto, done), median(peer, done), median(recto, done)/median(peer, done))
	return nil
}

// totalFiles returns the number of files sent in one turn.
func (o options) totalFiles() int { return o.producers * o.each }

// measureRecto starts a new node, submits the files to it and returns its throughput.
func (o options) measureRecto(ctx context.Context, turn int) (r rates, err error) {
	dir := filepath.Join(o.dir, fmt.Sprint("recto", turn))
	if err := durable.MkdirAll(dir); err != nil {
		return r, err
	}
	n, err := site.Start(ctx, o.bin, dir)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	var all sync.WaitGroup
	failed := make(chan error, o.producers)
	begin := time.Now()
	for p := range o.producers {
		all.Go(func() {
			for i := range o.each {
				body := site.Invoice{Vendor: fmt.Sprintf("Werk %d GmbH", p), Number: fmt.Sprintf("Q-%d-%d", p, i), Day: "2026-12-01", Gross: "11.90"}.XML()
				body = append(body, bytes.Repeat([]byte{' '}, fileSize-len(body))...)
				if _, err := n.Submit(ctx, "q.xml", bytes.NewReader(body), fileSize, client.SubmitOptions{}); err != nil {
					failed <- err
					return
				}
			}
		})
	}
	all.Wait()
	r.accepted = float64(o.totalFiles()) / time.Since(begin).Seconds()
	select {
	case err := <-failed:
		return r, err
	default:
	}
	err = site.Until(ctx, "all files are done", func() bool {
		done, err := n.Settled(ctx)
		return err == nil && done >= o.totalFiles()
	})
	r.done = float64(o.totalFiles()) / time.Since(begin).Seconds()
	return r, err
}

// measureCelery starts Redis and two Celery workers, submits the files and returns their throughput.
func (o options) measureCelery(ctx context.Context, turn int) (r rates, err error) {
	dir := filepath.Join(o.dir, fmt.Sprint("celery", turn))
	if err := durable.MkdirAll(dir); err != nil {
		return r, err
	}
	if err := durable.WriteFile(filepath.Join(dir, "producers.py"), strings.NewReader(script)); err != nil {
		return r, err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return r, err
	}
	addr := l.Addr().(*net.TCPAddr)
	if err := l.Close(); err != nil {
		return r, err
	}
	url := fmt.Sprintf("redis://%s/0", addr)
	command := func(name string, args ...string) *exec.Cmd {
		c := exec.CommandContext(ctx, name, args...)
		c.Dir, c.SysProcAttr = dir, &syscall.SysProcAttr{Setpgid: true} // Celery starts child processes
		c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
		return c
	}
	redis := command(o.redis, "--bind", "127.0.0.1", "--port", strconv.Itoa(addr.Port), "--dir", dir, "--appendonly", "yes", "--appendfsync", "always", "--save", "")
	if err := redis.Start(); err != nil {
		return r, err
	}
	defer killAndWait(redis)
	if err := site.Until(ctx, "Redis answers", func() bool { _, err := redisCommand(addr, "PING"); return err == nil }); err != nil {
		return r, err
	}
	args := []string{url, strconv.Itoa(o.producers), strconv.Itoa(o.each), strconv.Itoa(fileSize)}
	worker := command(o.python, "-c", fmt.Sprintf("import sys; sys.argv = ['producers.py'] + %s; import producers; producers.app.worker_main(['worker', '-c', '2', '-l', 'ERROR'])", pythonList(args)))
	if err := worker.Start(); err != nil {
		return r, err
	}
	defer killAndWait(worker)
	// The worker is ready once it has taken a first task.
	if out, err := command(o.python, "producers.py", url, "1", "1", "10").CombinedOutput(); err != nil {
		return r, fmt.Errorf("%w: %s", err, out)
	}
	empty := func() bool {
		waiting, err1 := redisCommand(addr, "LLEN celery")
		taken, err2 := redisCommand(addr, "HLEN unacked")
		return err1 == nil && err2 == nil && waiting == ":0" && taken == ":0"
	}
	if err := site.Until(ctx, "Celery works", empty); err != nil {
		return r, err
	}
	out, err := command(o.python, append([]string{"producers.py"}, args...)...).Output()
	if err != nil {
		return r, err
	}
	sent := time.Now()
	took, err := strconv.ParseFloat(strings.TrimSpace(string(out)), 64)
	if err != nil {
		return r, err
	}
	r.accepted = float64(o.totalFiles()) / took
	err = site.Until(ctx, "all tasks are done", empty)
	r.done = float64(o.totalFiles()) / (took + time.Since(sent).Seconds())
	return r, err
}

// pythonList formats args as a Python list literal, without escaping.
func pythonList(args []string) string { return "['" + strings.Join(args, "', '") + "']" }

// killAndWait kills the process group of c and waits for c to exit.
func killAndWait(c *exec.Cmd) {
	_ = c.Cancel()
	_ = c.Wait() // only reports the kill
}

// redisCommand sends one command to Redis and returns up to 64 bytes of the reply, trimmed.
func redisCommand(addr *net.TCPAddr, command string) (string, error) {
	c, err := net.DialTimeout("tcp", addr.String(), time.Second)
	if err != nil {
		return "", err
	}
	defer c.Close()
	if _, err := fmt.Fprintf(c, "%s\r\n", command); err != nil {
		return "", err
	}
	answer := make([]byte, 64)
	n, err := c.Read(answer)
	return strings.TrimSpace(string(answer[:n])), err
}
