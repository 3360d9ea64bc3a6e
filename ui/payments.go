package ui

// PagePayments is the name of the page with the payment setting.
const PagePayments = "payments"

// PaymentSetting is the data of the page that asks whether the organisation pays from Recto's results.
type PaymentSetting struct {
	Frame
	PaysNothing bool
	Saved       bool
	Error       string
}
