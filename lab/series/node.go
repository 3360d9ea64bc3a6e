package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/broker"
	recto "github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	startTimeout = 3 * time.Minute
	anyPort      = "127.0.0.1:0" // as the peer address, it also lets the node choose its broker's port
)

// node is the measured node. Only commands and routes that 0.12.0 has may be used on it.
type node struct {
	options
	folder   string
	client   *client.Client
	model    model
	cleanups []func()
}

// start starts the node and its model. Call stop even if it fails.
func (n *node) start(ctx context.Context) (err error) {
	if n.folder, err = os.MkdirTemp("", "recto-series"); err != nil {
		return err
	}
	n.cleanups = append(n.cleanups, func() { _ = os.RemoveAll(n.folder) })
	port, err := broker.FreePort("127.0.0.1")
	if err != nil {
		return err
	}
	address := fmt.Sprintf("127.0.0.1:%d", port)
	running := ctx
	if n.words != "" {
		err = n.startInProcess(ctx, address)
	} else {
		running, err = n.startBinary(ctx, address)
	}
	if err != nil {
		return err
	}
	starting, cancel := context.WithTimeout(running, startTimeout)
	defer cancel()
	key, err := n.runUntilDone(starting, "keys", "add", "series", "--role", "reviewer")
	if err != nil {
		return err
	}
	if n.client, err = client.New("http://"+address, key, client.TLS{}); err != nil {
		return err
	}
	n.cleanups = append(n.cleanups, n.client.Close)
	if n.noModel {
		return nil
	}
	return n.setUpModel(starting)
}

// startBinary starts the measured binary, and returns a context that ends when it exits.
func (n *node) startBinary(ctx context.Context, address string) (context.Context, error) {
	var output bytes.Buffer
	process := n.newCommand(ctx, "up", "--listen", address, "--peer-listen", anyPort)
	process.Stdout, process.Stderr = &output, &output
	if err := child.Start(process); err != nil {
		return nil, err
	}
	running, exited := context.WithCancelCause(context.WithoutCancel(ctx))
	go func() {
		_ = process.Wait()
		exited(fmt.Errorf("the node has exited: %s", &output))
	}()
	n.cleanups = append(n.cleanups, func() { _ = process.Process.Kill(); <-running.Done() })
	return running, nil
}

// startInProcess starts a node that shares the pages' words with other runs. The binary then only sends commands.
func (n *node) startInProcess(ctx context.Context, address string) error {
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Cluster.Listen = filepath.Join(n.folder, "node"), address, anyPort
	cfg.Limits.MinFree = 1 << 20
	own, err := recto.New(cfg, recto.Build{Version: "series"}, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	own.SaveWordsIn(n.words)
	n.cleanups = append(n.cleanups, func() { _ = own.Stop(context.WithoutCancel(ctx)) })
	return own.Start(ctx, io.Discard)
}

func (n *node) setUpModel(ctx context.Context) error {
	models := []llmtest.Model{{ID: "large", Plain: true}}
	server := httptest.NewServer(llmtest.New(llmtest.Config{Models: models, Respond: n.model.respond}))
	n.cleanups = append(n.cleanups, server.Close)
	connectionTest := map[string]any{"invoice_number": "KN-40417", "invoice_date": "2026-03-17", "gross_total": 1487.5}
	n.model.expect(document{Data: connectionTest}, slices.Sorted(maps.Keys(connectionTest)))
	_, err := n.run(ctx, "llm", "setup", "--provider", "compatible", "--endpoint", server.URL+"/v1", "--model", "large",
		"--price-in", "2.50", "--price-out", "10", "--limit", "1000", "--send", "images", "--confirms")
	return err
}

func (n *node) stop() {
	for _, cleanup := range slices.Backward(n.cleanups) {
		cleanup()
	}
}

// newCommand returns a command for this node, without the variables that could select another node or provider.
func (n *node) newCommand(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, n.binary, append(args, "--data", filepath.Join(n.folder, "node"))...)
	cmd.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool {
		return strings.HasPrefix(variable, "RECTO_") || strings.HasPrefix(variable, "OPENAI_")
	})
	cmd.Env = append(cmd.Env, "RECTO_HOME="+filepath.Join(n.folder, "node"))
	return cmd
}

func (n *node) run(ctx context.Context, args ...string) (string, error) {
	var messages bytes.Buffer
	cmd := n.newCommand(ctx, args...)
	cmd.Stdin, cmd.Stderr = strings.NewReader("test\n"), &messages // the fake model's API key
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("recto %s: %w: %s%s", strings.Join(args, " "), err, out, &messages)
	}
	return strings.TrimSpace(string(out)), nil
}

// runUntilDone repeats a command while the node is starting.
func (n *node) runUntilDone(ctx context.Context, args ...string) (string, error) {
	for {
		out, err := n.run(ctx, args...)
		if err == nil {
			return out, nil
		}
		if !background.Sleep(ctx, time.Second) {
			return "", fmt.Errorf("%w: %w", err, context.Cause(ctx))
		}
	}
}
