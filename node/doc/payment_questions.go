package doc

// PaymentSettings states whether the organisation pays invoices from Recto's results. Until it is set, Pays is true.
type PaymentSettings struct {
	// Pays is false if no result has an amount to pay, and no payment question holds a document.
	Pays bool `json:"pays"`
}

// IsPaymentQuestion reports whether the reason only guards a payment.
func (c ReasonCode) IsPaymentQuestion() bool { return findings.byCode[string(c)].payment }

// IsPaymentQuestion reports whether the warning only guards a payment.
func (c WarningCode) IsPaymentQuestion() bool { return findings.byCode[string(c)].payment }

// IsPaymentQuestion reports whether h, or the warning that raised it, only guards a payment.
func (h ReviewHold) IsPaymentQuestion() bool {
	return findings.byCode[string(h.Code)].payment || h.Warning.IsPaymentQuestion()
}
