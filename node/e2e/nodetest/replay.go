package nodetest

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"math"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/memory/memnode"
)

// Replayer is what a series or a table of cases needs from a node. Member and memnode.Node implement it.
type Replayer interface {
	// Process submits a file once all earlier documents have been learned, and returns its processed record.
	Process(ctx context.Context, name string, file []byte, o client.SubmitOptions) (doc.Record, error)
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	Words(ctx context.Context, id doc.ID, page int) (doc.Page, error)
	PutType(ctx context.Context, t doc.Type) error
	ImportSchema(ctx context.Context, name string, schema json.RawMessage) error
	SetReviewMode(ctx context.Context, typeName string, mode doc.ReviewMode) (doc.TargetReport, error)
	SetLLMSettings(ctx context.Context, s doc.LLMSettings) (doc.LLMSettings, error)
	// SetPaymentSettings can switch payments on, which StartReplayer switches off.
	SetPaymentSettings(ctx context.Context, s doc.PaymentSettings) error
	Review(ctx context.Context, id doc.ID, c doc.Correction) (doc.Record, error)
	ResolveBankAccount(ctx context.Context, id doc.ID, answer doc.AccountResolution) (doc.Record, error)
	Export(ctx context.Context, request doc.Export) (io.ReadCloser, error)
}

// StartReplayer returns an empty Replayer of the given companies. It is a real node if onNode is set or RECTO_REPLAY
// is "node", and otherwise in memory. Neither trains field models, which would make outcomes depend on timing.
func StartReplayer(t *testing.T, onNode bool, companies ...doc.Company) Replayer {
	t.Helper()
	if !onNode && os.Getenv("RECTO_REPLAY") != "node" {
		return memnode.Start(t, companies...)
	}
	m := New(t, func(c *config.Config) { c.Learn.After, c.Learn.Quiet = math.MaxInt32, 24*time.Hour }).Add()
	if len(companies) > 0 {
		if _, err := m.SetCompanies(t.Context(), companies); err != nil {
			t.Fatal(err)
		}
	}
	return m
}

// ImportSchema implements Replayer.
func (m *Member) ImportSchema(ctx context.Context, name string, schema json.RawMessage) error {
	return m.Call(ctx, http.MethodPut, "/api/v1/types/"+name+"/schema", schema, nil)
}

// Process implements Replayer.
func (m *Member) Process(ctx context.Context, name string, file []byte, o client.SubmitOptions) (doc.Record, error) {
	if err := m.node.RefreshSuppliers(ctx); err != nil {
		return doc.Record{}, err
	}
	receipt, err := m.Submit(ctx, name, bytes.NewReader(file), int64(len(file)), o)
	if err != nil {
		return doc.Record{}, err
	}
	return m.Wait(ctx, receipt.ID, nil)
}
