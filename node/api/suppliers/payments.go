package suppliers

import (
	"fmt"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// PaymentChoice is doc.PaymentSettings as a request body, in which a missing answer must not count as false.
type PaymentChoice struct {
	Pays *bool `json:"pays"`
}

var errNoPaymentChoice = doc.Errorf(doc.Invalid, "the payment setting was not saved, because the answer is missing: set pays to true or false")

// getPaymentSettings responds with the payment settings as JSON.
func (h handlers) getPaymentSettings(r *api.Request) error {
	return r.JSON(doc.PaymentSettings{Pays: h.books.Pays()})
}

// setPaymentSettings replaces the payment settings with the JSON body, and responds with them.
func (h handlers) setPaymentSettings(r *api.Request) error {
	choice := r.Input().(*PaymentChoice)
	if choice.Pays == nil {
		return errNoPaymentChoice
	}
	if err := h.savePaymentSettings(r, *choice.Pays); err != nil {
		return err
	}
	return r.JSON(doc.PaymentSettings{Pays: *choice.Pays})
}

// savePaymentSettings stores the payment settings, and adds their value to the request's audit event.
func (h handlers) savePaymentSettings(r *api.Request, pays bool) error {
	r.SetAuditDetail(fmt.Sprintf("pays=%t", pays))
	return h.books.SetPaymentSettings(r.Context(), doc.PaymentSettings{Pays: pays})
}

// paymentPageRoutes returns the page with the payment settings, and its form.
func (h handlers) paymentPageRoutes() []api.Route {
	const path = "/settings/payments"
	save := forms.Form{
		Path: path, Perm: auth.Maintain, Action: "suppliers.payments", Summary: "Save the payment setting",
		Do: func(r *api.Request, form values) (string, error) {
			pays, err := strconv.ParseBool(form.Get("pays"))
			if err != nil {
				return "", errNoPaymentChoice
			}
			return path + "?saved=true", h.savePaymentSettings(r, pays)
		},
		Again: func(r *api.Request, _ values, message string) error { return h.renderPaymentPage(r, message) },
	}
	show := func(r *api.Request) error { return h.renderPaymentPage(r, "") }
	return []api.Route{{Method: "GET", Path: path, Perm: auth.Maintain, Page: true, Summary: "Show the payment setting", Handle: show}, save.Route()}
}

// renderPaymentPage renders the page with the stored setting. errorMessage may be empty.
func (h handlers) renderPaymentPage(r *api.Request, errorMessage string) error {
	return r.Render(ui.PagePayments, ui.PaymentSetting{
		Frame: r.Frame("settings"), PaysNothing: !h.books.Pays(), Saved: r.Query("saved") != "", Error: errorMessage,
	})
}
