package settings

import (
	"slices"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Installation describes what has been set up so far.
type Installation struct {
	Companies, Users int
	WithoutInvoices  bool             // the type invoice is switched off
	Suppliers        doc.SupplierPage // the first page
	Keys             []auth.Key
	Connections      []doc.Connection
	Documents        []doc.Summary // the newest
	Sections         []ui.Section  // all kinds of connection
}

// Checklist returns the first-run checklist for the installation.
func (in Installation) Checklist() ui.Checklist {
	hasKind := func(kind string) bool {
		return slices.ContainsFunc(in.Connections, func(c doc.Connection) bool { return c.Kind == kind })
	}
	hasGroup := func(group string) bool {
		return slices.ContainsFunc(in.Sections, func(s ui.Section) bool { return s.Group == group && hasKind(s.Name) })
	}
	hasDevice := slices.ContainsFunc(in.Keys, func(k auth.Key) bool { return k.Role == auth.Station })
	// Recto learns a supplier from the first invoice, which does not complete the step. More than a page of them does.
	hasSuppliers := in.Suppliers.Next != "" || slices.ContainsFunc(in.Suppliers.Suppliers, func(s doc.SupplierSummary) bool { return !s.Learned })
	forInvoices := ui.Checklist{
		{Name: "company", Path: "/settings/company", Done: in.Companies > 0},
		{Name: "suppliers", Path: "/suppliers", Done: hasSuppliers},
	}
	if in.WithoutInvoices || !in.expectsInvoices() {
		forInvoices = nil
	}
	return slices.Concat(forInvoices, ui.Checklist{
		{Name: "inputs", Path: "/settings/inputs", Done: hasGroup("inputs") || hasKind(doc.KindFolder) || hasDevice},
		{Name: "model", Path: "/cloud", Done: hasKind(doc.KindModel), Optional: true},
		{Name: "colleagues", Path: "/people", Done: in.Users > 1 || hasGroup("sign_on")},
		{Name: "backup", Path: "/settings/outputs?kind=backups", Done: hasKind("backups")},
	})
}

// expectsInvoices reports whether the installation has invoices, their master data, or no document of any type yet.
func (in Installation) expectsInvoices() bool {
	hasType := func(d doc.Summary) bool { return d.Type != "" && d.Parts == 0 }
	isInvoice := func(d doc.Summary) bool { return d.Type == doc.TypeBooked || d.Payment != nil }
	return in.Companies > 0 || len(in.Suppliers.Suppliers) > 0 ||
		slices.ContainsFunc(in.Documents, isInvoice) || !slices.ContainsFunc(in.Documents, hasType)
}
