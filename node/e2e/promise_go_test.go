package e2e_test

import (
	"context"
	"fmt"
	"os"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// This file is the record of the Go code that the manual shows. The compiler checks it, and nothing runs it.

// The names that the manual mentions.
var _ = []any{
	(*client.Client).ExtractStrict, client.Client{}.RequireCurrent, client.OnBehind,
	(*doc.Result).AllWarnings, (*doc.Error).AsRejection,
	(*extract.Reader).Answer, (*extract.Reader).Words,
}

// The example in docs/api.md, with its errors handled.
var _ = func(ctx context.Context, f *os.File) error {
	c, err := client.New("http://127.0.0.1:8420", os.Getenv("RECTO_KEY"), client.TLS{})
	if err != nil {
		return err
	}
	receipt, err := c.Submit(ctx, f.Name(), f, -1, client.SubmitOptions{})
	if err != nil {
		return err
	}
	record, err := c.Wait(ctx, receipt.ID, nil)
	fmt.Println(record.Verdict, record.Payment, string(record.Data))
	return err
}
