package suppliers

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// keyWording is the key of the wording settings. They are stored apart from doc.SupplierSettings, so that a program that
// replaces those leaves them unchanged.
const keyWording = "wording"

// WordingSettings returns the settings for unread wording. Settings that cannot be decoded count as the default.
func (b *Service) WordingSettings() doc.WordingSettings {
	settings, _ := setting.New[doc.WordingSettings](b.cfg.State, stateKind, keyWording).Lookup()
	return settings
}

// SetWordingSettings replaces the settings for unread wording on all nodes. Errors: Unavailable.
func (b *Service) SetWordingSettings(ctx context.Context, settings doc.WordingSettings) error {
	return setting.New[doc.WordingSettings](b.cfg.State, stateKind, keyWording).Overwrite(ctx, settings)
}

// IsFinished reports whether the invoice id is done, or was done before its current reprocessing.
func (b *Service) IsFinished(id doc.ID) bool {
	b.history.mu.RLock()
	defer b.history.mu.RUnlock()
	return b.history.byDoc[id] != nil
}
