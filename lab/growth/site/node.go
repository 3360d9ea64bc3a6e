// Package site runs the real binary on a data directory and generates the documents of a fictitious company.
package site

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// Node is a running recto process with a client for its API.
type Node struct {
	process *launch.Process
	addr    string
	http    http.Client
	Ready   time.Duration // time from start until ready
	*client.Client
}

// waitTimeout limits every wait for a node.
const waitTimeout = deadline.Journey

// Start runs the binary bin on the data directory dir and waits until it is ready. Its output goes to the file dir
// + ".log".
func Start(ctx context.Context, bin, dir string) (*Node, error) {
	port, err := broker.FreePort("127.0.0.1")
	if err != nil {
		return nil, err
	}
	n := &Node{addr: fmt.Sprintf("127.0.0.1:%d", port), http: http.Client{Timeout: 10 * time.Second}}
	began := time.Now()
	if n.process, err = (launch.Node{Binary: bin, Data: dir, Listen: n.addr}).StartWithLogFile(); err != nil {
		return nil, err
	}
	err = Until(ctx, "the node is ready", func() bool {
		res, err := n.http.Get("http://" + n.addr + "/readyz")
		if err != nil {
			return false
		}
		defer res.Body.Close()
		return res.StatusCode == http.StatusOK
	})
	n.Ready = time.Since(began)
	if err == nil {
		n.Client, err = launch.Connect(dir)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%w: see %s.log", err, dir), n.Stop())
	}
	return n, nil
}

// Stop shuts the process down gracefully and waits for it to exit.
func (n *Node) Stop() error {
	if n.Client != nil {
		n.Close()
	}
	return n.process.Stop()
}

// Until polls ok until it returns true, ctx ends or waitTimeout passes. what describes the condition in the error.
func Until(ctx context.Context, what string, ok func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	for began := time.Now(); !ok(); {
		select {
		case <-ctx.Done():
			return fmt.Errorf("timed out waiting until %s: %w", what, ctx.Err())
		case <-time.After(20*time.Millisecond + time.Since(began)/10): // polling costs a slow node CPU time too
		}
	}
	return nil
}

// CPU returns the CPU time that the process has used so far.
func (n *Node) CPU() (time.Duration, error) {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.process.Pid()))
	if err != nil {
		return 0, err
	}
	_, rest, _ := strings.Cut(string(raw), ") ") // the process name may contain any character
	f := strings.Fields(rest)
	const user, system, tick = 11, 12, 10 * time.Millisecond
	var sum time.Duration
	for _, i := range []int{user, system} {
		ticks, err := strconv.Atoi(f[i])
		if err != nil {
			return 0, err
		}
		sum += time.Duration(ticks) * tick
	}
	return sum, nil
}

// Memory returns the named value of /proc/PID/status in MB.
func (n *Node) Memory(name string) (float64, error) {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.process.Pid()))
	if err != nil {
		return 0, err
	}
	for line := range strings.SplitSeq(string(raw), "\n") {
		if v, ok := strings.CutPrefix(line, name+":"); ok {
			kb, err := strconv.Atoi(strings.Fields(v)[0])
			return float64(kb) / 1024, err
		}
	}
	return 0, fmt.Errorf("the process status has no field %s", name)
}

// Send submits invoice p to the node as XML.
func (n *Node) Send(ctx context.Context, p Invoice) (doc.Receipt, error) {
	body := p.XML()
	return n.Submit(ctx, p.Number+".xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
}
