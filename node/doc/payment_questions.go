package doc

// PaymentSettings states whether the organisation pays invoices from Recto's results. Until it is set, Pays is true.
type PaymentSettings struct {
	// Pays is false if no result has an amount to pay, and no payment question holds a document.
	Pays bool `json:"pays"`
}

// PaymentPolicy returns the current [PaymentSettings.Pays]. The nil PaymentPolicy pays.
type PaymentPolicy func() bool

// Pays reports whether the organisation pays invoices from Recto's results.
func (p PaymentPolicy) Pays() bool { return p == nil || p() }

// Withholds reports whether the setting withholds the amount to pay of a document in the given state and of the given type.
// A document that is not done has no amount anyway.
func (p PaymentPolicy) Withholds(state State, typeName string) bool {
	return state == StateDone && typeName == TypeBooked && !p.Pays()
}

// Apply returns r as outputs show it: with PaymentUnchecked if the setting withholds its amount. The result must not be
// stored, so that an invoice that has passed its checks has its amount again once the organisation pays.
func (p PaymentPolicy) Apply(r Record) Record {
	r.PaymentUnchecked = r.PaymentUnchecked || p.Withholds(r.State, r.Kind())
	return r
}

// CheckPays returns a Conflict error unless the organisation pays. Exports that tell open bills from paid ones call it.
func (p PaymentPolicy) CheckPays() error {
	if p.Pays() {
		return nil
	}
	return Errorf(Conflict, "this export tells open bills from paid ones, which Recto does not check while payments are switched off: "+
		"choose another export, or have an admin switch payments on")
}

// IsPaymentQuestion reports whether the reason only guards a payment.
func (c ReasonCode) IsPaymentQuestion() bool { return findings.byCode[string(c)].payment }

// IsPaymentQuestion reports whether the warning only guards a payment.
func (c WarningCode) IsPaymentQuestion() bool { return findings.byCode[string(c)].payment }

// IsPaymentQuestion reports whether h, or the warning that raised it, only guards a payment.
func (h ReviewHold) IsPaymentQuestion() bool {
	return findings.byCode[string(h.Code)].payment || h.Warning.IsPaymentQuestion()
}

// IsUnasked reports whether h is a payment question that was left out of the last decision about its document.
func (h ReviewHold) IsUnasked() bool { return h.ClearedBy == ClearedByPaymentsOff }
