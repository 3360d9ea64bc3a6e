package api

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// PaymentSettings stores whether the organisation pays invoices from Recto's results.
type PaymentSettings interface {
	// Pays returns the setting.
	Pays() bool
	// SetPaymentSettings replaces the setting on all nodes. Errors: Conflict, Unavailable.
	SetPaymentSettings(ctx context.Context, settings doc.PaymentSettings) error
}
