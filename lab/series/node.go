package main

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/sys/background"
)

const anyPort = "127.0.0.1:0" // as the peer address, it also lets the node choose its broker's port

// node is the measured node. Only commands and routes that 0.12.0 has may be used on it, except for -free-areas.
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
	if n.words != "" {
		err = n.startInProcess(ctx, address)
	} else {
		err = n.startBinary(ctx, address)
	}
	if err != nil {
		return err
	}
	starting, cancel := context.WithTimeout(ctx, deadline.Event)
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

// startBinary starts the measured binary, and waits until it is ready.
func (n *node) startBinary(ctx context.Context, address string) error {
	var output launch.Log
	process, err := launch.Node{
		Binary: n.binary, Data: filepath.Join(n.folder, "node"), Listen: address, Peer: anyPort, Env: n.environment(),
	}.Start(&output)
	if err != nil {
		return err
	}
	n.cleanups = append(n.cleanups, process.Kill)
	if err := process.WaitReady(ctx); err != nil {
		return fmt.Errorf("%w: %s", err, &output)
	}
	return nil
}

// startInProcess starts a node that shares the pages' words with other runs. The binary then only sends commands.
func (n *node) startInProcess(ctx context.Context, address string) error {
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Cluster.Listen = filepath.Join(n.folder, "node"), address, anyPort
	cfg.Limits.MinFree = 1 << 20
	own, admin, err := nodetest.StartNode(ctx, cfg, nodetest.Options{SavedWords: n.words})
	if err != nil {
		return err
	}
	admin.Close()
	n.cleanups = append(n.cleanups, func() { _ = own.Stop(context.WithoutCancel(ctx)) })
	return nil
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
	cmd.Env = n.environment()
	return cmd
}

func (n *node) environment() []string {
	env := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		return strings.HasPrefix(variable, "RECTO_") || strings.HasPrefix(variable, "OPENAI_")
	})
	return append(env, "RECTO_HOME="+filepath.Join(n.folder, "node"))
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
