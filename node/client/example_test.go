//go:build !core

package client_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// This example uploads an e-invoice, waits until it is processed and prints two of its fields.
func Example() {
	url, key, stop := startNode() // in your program: the node's address and an API key
	defer stop()
	ctx := context.Background()

	c, err := client.New(url, key, client.TLS{})
	check(err)
	defer c.Close()

	invoice := nodetest.Invoice("R-2041")
	receipt, err := c.Submit(ctx, "invoice.xml", bytes.NewReader(invoice), int64(len(invoice)), client.SubmitOptions{})
	check(err)
	record, err := c.Wait(ctx, receipt.ID, nil)
	check(err)

	fmt.Println(record.State, record.Result.Type)
	for _, name := range []string{"invoice_number", "gross_total"} {
		field := record.Result.Field(name)
		fmt.Println(name, field.Value, "accepted:", field.Accepted)
	}
	// Output:
	// done invoice
	// invoice_number R-2041 accepted: true
	// gross_total 11.90 accepted: true
}

// This example corrects a value. Because the correction names a revision, it is refused once somebody else has
// changed the document.
func ExampleClient_Review() {
	url, key, stop := startNode()
	defer stop()
	ctx := context.Background()

	c, err := client.New(url, key, client.TLS{})
	check(err)
	defer c.Close()

	invoice := nodetest.Invoice("R-2041")
	receipt, err := c.Submit(ctx, "invoice.xml", bytes.NewReader(invoice), int64(len(invoice)), client.SubmitOptions{})
	check(err)
	record, err := c.Wait(ctx, receipt.ID, nil)
	check(err)

	dueDate := "2026-12-23"
	correction := doc.Correction{Fields: map[string]*string{"due_date": &dueDate}, Approve: true, Revision: record.Revision}
	record, err = c.Review(ctx, record.ID, correction)
	check(err)
	fmt.Println(record.State, record.Result.Field("due_date").Value)

	_, err = c.Review(ctx, record.ID, correction)
	fmt.Println("outdated revision:", doc.CodeOf(err))
	// Output:
	// done 2026-12-23
	// outdated revision: conflict
}

// startNode runs a node in a temporary folder and returns its address and an admin's API key.
func startNode() (url, key string, stop func()) {
	dir, err := os.MkdirTemp("", "recto-example-")
	check(err)
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Cluster.Listen = dir, "127.0.0.1:0", "127.0.0.1:0"
	n, admin, err := nodetest.StartNode(context.Background(), cfg, nodetest.Options{})
	check(err)
	admin.Close()
	access, err := node.LocalAccess(dir)
	check(err)
	return access.URL, access.Key, func() { check(errors.Join(n.Stop(context.Background()), os.RemoveAll(dir))) }
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
