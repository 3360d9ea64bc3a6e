package suppliers

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// SettingsStore holds the review settings that apply to all suppliers.
type SettingsStore interface {
	Settings() (doc.SupplierSettings, error)
	SetSettings(ctx context.Context, settings doc.SupplierSettings) error
	api.PaymentSettings
}

// getSettings responds with the review settings as JSON.
func (h handlers) getSettings(r *api.Request) error {
	settings, err := h.books.Settings()
	if err != nil {
		return err
	}
	return r.JSON(settings)
}

// setSettings replaces the review settings with the JSON body, and responds with them.
func (h handlers) setSettings(r *api.Request) error {
	settings := *r.Input().(*doc.SupplierSettings)
	if err := h.saveSettings(r, settings); err != nil {
		return err
	}
	return r.JSON(settings)
}

// settingsForm replaces the review settings with those of the form, and returns the URL to redirect to.
func (h handlers) settingsForm(r *api.Request, form values) (string, error) {
	return "/suppliers#settings", h.saveSettings(r, doc.SupplierSettings{ReviewFirstInvoice: form.Get("review_first_invoice") != ""})
}

// saveSettings stores the review settings, and adds their values to the request's audit event.
func (h handlers) saveSettings(r *api.Request, settings doc.SupplierSettings) error {
	r.SetAuditDetail(fmt.Sprintf("review_first_invoice=%t", settings.ReviewFirstInvoice))
	return h.books.SetSettings(r.Context(), settings)
}
