package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/embedded/durable"
)

// process is a server that outlives the demo.
type process struct {
	name   string
	cmd    *exec.Cmd
	exited chan struct{}
	killed bool
}

// start runs cmd in a session of its own, with its output in NAME.log and its process ID in NAME.pid.
func (d *demo) start(name string, cmd *exec.Cmd) (*process, error) {
	log, err := os.OpenFile(d.logFile(name), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr.Setsid = log, log, true
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	p := &process{name: name, cmd: cmd, exited: make(chan struct{})}
	d.processes = append(d.processes, p)
	go func() {
		_ = cmd.Wait() // the cause is in the log
		close(p.exited)
	}()
	return p, durable.WriteFile(filepath.Join(d.dir, name+".pid"), strings.NewReader(strconv.Itoa(cmd.Process.Pid)+"\n"))
}

func (d *demo) logFile(name string) string { return filepath.Join(d.dir, name+".log") }

// kill ends the process as a power failure would, and waits for its exit.
func (p *process) kill() {
	p.killed = true
	_ = p.cmd.Process.Kill() // fails only if the process has exited already
	<-p.exited
}

func (d *demo) killAll() {
	for _, p := range d.processes {
		p.kill()
	}
}

// checkProcesses returns an error if a process has exited by itself.
func (d *demo) checkProcesses() error {
	for _, p := range d.processes {
		select {
		case <-p.exited:
			if !p.killed {
				return fmt.Errorf("%s exited: see %s", p.name, d.logFile(p.name))
			}
		default:
		}
	}
	return nil
}

// command returns a command without the user's settings for Recto, MinIO, Postgres and proxies, so that the demo can
// never reach a real installation.
func command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = environment()
	return cmd
}

func environment() []string {
	return slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(strings.ToUpper(variable), "=")
		return strings.HasPrefix(name, "RECTO_") || strings.HasPrefix(name, "MINIO_") || strings.HasPrefix(name, "PG") ||
			strings.HasSuffix(name, "_PROXY")
	})
}

// output runs cmd and returns what it prints.
func output(cmd *exec.Cmd) (string, error) {
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s%s", cmd, err, out, stderr.String())
	}
	return strings.TrimRight(string(out), "\n"), nil
}

// The demo looks for ports in blocks, away from a node's default ports. A node uses three ports of its block.
const (
	firstPort     = 8620
	lastPort      = 9620
	portBlockSize = 10
	portsOfNode   = 3
)

// findPorts returns the first port of the first free block from port on.
func findPorts(port int) (int, error) {
	for ; port < lastPort; port += portBlockSize {
		if areFree(port, portsOfNode) {
			return port, nil
		}
	}
	return 0, fmt.Errorf("no ports are free between %d and %d", firstPort, lastPort)
}

func areFree(first, count int) bool {
	for port := first; port < first+count; port++ {
		listener, err := net.Listen("tcp", loopback(port))
		if err != nil {
			return false
		}
		listener.Close()
	}
	return true
}

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }
