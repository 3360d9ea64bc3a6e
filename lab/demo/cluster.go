package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

const nodeCount = 3

// node is one Recto process of the cluster.
type node struct {
	name, data string
	port       int
	process    *process
}

func (n *node) url() string { return "http://" + loopback(n.port) }

// startCluster starts the nodes as docs/cluster.md describes it, and waits until the cluster is fault-tolerant.
func (d *demo) startCluster(ctx context.Context) error {
	for port := firstPort; len(d.nodes) < nodeCount; port += portBlockSize {
		var err error
		if port, err = findPorts(port); err != nil {
			return err
		}
		if err := d.addNode(ctx, port); err != nil {
			return err
		}
	}
	var err error
	if d.key, err = d.runRecto(ctx, d.nodes[0], "keys", "create", "demo", "--role", "admin"); err != nil {
		return err
	}
	return d.waitForReplicas(ctx)
}

// addNode starts a new node, which joins the first one.
func (d *demo) addNode(ctx context.Context, port int) error {
	name := "node-" + strconv.Itoa(len(d.nodes)+1)
	n := &node{name: name, data: filepath.Join(d.dir, name), port: port}
	var join []string
	if len(d.nodes) > 0 {
		printed, err := d.runRecto(ctx, d.nodes[0], "nodes", "token", "create")
		if err != nil {
			return err
		}
		join = []string{"--join", loopback(d.nodes[0].port + 1), "--token", regexp.MustCompile(`rct1\.\S+`).FindString(printed)}
	}
	d.nodes = append(d.nodes, n)
	if err := d.startNode(ctx, n, join...); err != nil {
		return err
	}
	d.announce("%s is ready at %s.", n.name, n.url())
	return nil
}

// startNode starts n and waits until it is ready.
func (d *demo) startNode(ctx context.Context, n *node, flags ...string) (err error) {
	cmd := launch.Node{
		Binary: d.recto, Data: n.data, Name: n.name, Listen: loopback(n.port), Peer: loopback(n.port + 1), Flags: flags, Pays: true,
		Env: append(environment(), "RECTO_WORKERS=1"), // three nodes share this machine
	}.Command()
	if n.process, err = d.start(n.name, cmd); err != nil {
		return err
	}
	return d.retry(ctx, n.name, func() error {
		_, err := get(ctx, n.url()+"/readyz", "")
		return err
	})
}

func (d *demo) waitForReplicas(ctx context.Context) error {
	if _, err := d.runRecto(ctx, d.nodes[0], "nodes", "--wait", "--min-nodes", strconv.Itoa(nodeCount)); err != nil {
		return err
	}
	d.announce("Everything is replicated: the cluster tolerates the loss of any node.")
	return nil
}

// runRecto runs a recto command against n.
func (d *demo) runRecto(ctx context.Context, n *node, args ...string) (string, error) {
	return output(command(ctx, d.recto, append(args, "--data", n.data)...))
}

// newClient returns a client that prefers the node with the given index, and fails over to the others.
func (d *demo) newClient(preferred int) (*client.Client, error) {
	var urls []string
	for i := range d.nodes {
		urls = append(urls, d.nodes[(preferred+i)%len(d.nodes)].url())
	}
	return client.New(strings.Join(urls, ","), d.key, client.TLS{})
}

func (d *demo) findLeader(ctx context.Context, c *client.Client) (leader *node, err error) {
	err = d.retry(ctx, "a leader", func() error {
		view, err := c.Cluster(ctx)
		if err != nil {
			return err
		}
		for _, member := range view.Members {
			for _, n := range d.nodes {
				if member.ID == view.Leader && member.Name == n.name && !n.process.killed {
					leader = n
					return nil
				}
			}
		}
		return errors.New("no running node is the leader")
	})
	return leader, err
}

// printLinks prints how to use the running cluster.
func (d *demo) printLinks() error {
	first := d.nodes[0]
	log, err := os.ReadFile(d.logFile(first.name))
	if err != nil {
		return err
	}
	links := regexp.MustCompile(`http\S+/setup\?token=\S+`).FindAllString(string(log), -1)
	if len(links) == 0 {
		return fmt.Errorf("%s printed no link for the first account", first.name)
	}
	fmt.Printf("\nThe web interface runs on every node. Create your account with this one-time link:\n  %s\n", links[len(links)-1])
	fmt.Printf("Show the cluster with: %s nodes --data %s\nStop everything with:  make demo-stop\n", d.recto, first.data)
	return nil
}
