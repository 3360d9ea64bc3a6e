package doc

import "slices"

// TypeKind determines how the documents of a type are read and checked.
type TypeKind string

const (
	// TypeKindInvoice is for requests for payment, which are read with the rules and supplier templates for invoices.
	TypeKindInvoice TypeKind = "invoice"
	// TypeKindGeneral is for all other documents. A user's type of this kind is read by confirmed examples.
	TypeKindGeneral TypeKind = "general"
)

// EffectiveKind returns t.Kind, if it is set. A type without a kind is an invoice if it has both a field with the hint
// "payable" and an amount or IBAN, so that it cannot escape the payment holds.
func (t Type) EffectiveKind() TypeKind {
	if t.Kind != "" {
		return t.Kind
	}
	return defaultKind(t.Fields)
}

// IsInvoice reports whether the effective kind of t is [TypeKindInvoice].
func (t Type) IsInvoice() bool { return t.EffectiveKind() == TypeKindInvoice }

// defaultKind returns the kind of a type that states none. Stored revisions depend on this rule, so it must not change.
func defaultKind(fields []FieldSpec) TypeKind {
	for i := range fields {
		if fields[i].Role() == RoleDueDate && hasAmountOrIBAN(fields) {
			return TypeKindInvoice
		}
	}
	return TypeKindGeneral
}

func hasAmountOrIBAN(fields []FieldSpec) bool {
	return slices.ContainsFunc(fields, func(f FieldSpec) bool {
		return f.Type == Money || f.Type == IBAN || f.Role() == RoleTotal || hasAmountOrIBAN(f.Columns)
	})
}

func (t Type) validateKind() error {
	switch {
	case t.Kind != "" && t.Kind != TypeKindInvoice && t.Kind != TypeKindGeneral:
		return Errorf(Invalid, "type %s: unknown \"kind\" %q; use invoice or general", t.Name, t.Kind)
	case t.Name == TypeBooked && t.Kind == TypeKindGeneral:
		return Errorf(Invalid, "type %s: its \"kind\" must be invoice; give a general type another name", t.Name)
	}
	return nil
}
