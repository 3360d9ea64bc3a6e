package suppliers

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// keyPayments is the key of the payment settings.
const keyPayments = "payments"

// Pays reports whether the organisation with the given settings pays invoices from Recto's results. A setting that cannot
// be decoded counts as the default, under which every payment question is asked.
func Pays(state setting.Store) bool {
	settings, isSet := setting.New[doc.PaymentSettings](state, stateKind, keyPayments).Lookup()
	return settings.Pays || !isSet
}

// Pays reports whether the organisation pays invoices from Recto's results.
func (b *Service) Pays() bool { return Pays(b.cfg.State) }

// KeepsWaiting reports whether an upgrade has switched payments off, and no user has saved the setting since.
func (b *Service) KeepsWaiting() bool {
	type stored struct {
		KeepsWaiting bool `json:"keeps_waiting"`
	}
	settings, _ := setting.New[stored](b.cfg.State, stateKind, keyPayments).Lookup()
	return settings.KeepsWaiting
}

// SetPaymentSettings replaces the payment settings on all nodes. Errors: Conflict, Unavailable.
func (b *Service) SetPaymentSettings(ctx context.Context, settings doc.PaymentSettings) error {
	if !settings.Pays && b.cfg.CheckPaymentsOff != nil {
		if err := b.cfg.CheckPaymentsOff(); err != nil {
			return err
		}
	}
	return setting.New[doc.PaymentSettings](b.cfg.State, stateKind, keyPayments).Overwrite(ctx, settings)
}

// IsFinished reports whether the invoice id is done, or was done before its current reprocessing.
func (b *Service) IsFinished(id doc.ID) bool {
	b.history.mu.RLock()
	defer b.history.mu.RUnlock()
	return b.history.byDoc[id] != nil
}
