package llm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// renderPage renders the LLM settings page. view carries a form's result or error; renderPage fills in the rest.
func (h handlers) renderPage(r *api.Request, view ui.LLMSettings) error {
	st, err := h.Gate.Status()
	if err != nil {
		return err
	}
	entries, err := h.Entries(r.Context(), "", ledgerRows)
	if err != nil {
		return err
	}
	s := st.Settings
	view.Frame = r.Frame(menuSection)
	for _, w := range st.Warnings {
		view.Warnings = append(view.Warnings, r.Translate(w))
	}
	if st.Stopped != nil {
		view.Stopped, view.StoppedBy, view.StoppedAt = true, st.Stopped.By, st.Stopped.At
	}
	view.Trials, view.Back = evaluationViews(st), s.Before != nil
	for _, p := range slices.Concat(s.Providers, s.Trying) {
		m := ui.LLMModel{Name: p.Name, Model: p.Model, At: p.URL, On: p.On, LAN: p.LAN}
		if len(view.Models) >= len(s.Providers) {
			m.Changed, m.On = true, false
		}
		if i := slices.IndexFunc(st.Models, func(c doc.Connection) bool { return m.On && c.Name == p.Name }); i >= 0 && st.Models[i].Cause != nil {
			c := st.Models[i]
			m.Trouble, m.Why = c.IsFailing(), r.Translate(c.Cause.Error())
			if c.Since != nil {
				m.Since = *c.Since
			}
		}
		if p.Prices != nil {
			m.In, m.Out = formatMicros(p.Prices.In, s.Currency), formatMicros(p.Prices.Out, s.Currency)
		}
		view.Models = append(view.Models, m)
	}
	for _, p := range st.Presets {
		view.Presets = append(view.Presets, ui.Option{Value: p.Name})
	}
	for _, rule := range s.Policy.Rules {
		view.Rules = append(view.Rules, ui.EgressRule{What: formatSelector(rule.Type, rule.Field, rule.Source), Form: string(rule.Allow)})
	}
	for _, c := range st.Caps {
		what := c.Per
		if c.Type != "" || c.Source != "" {
			what += ", " + formatSelector(c.Type, "", c.Source)
		}
		view.Caps = append(view.Caps, ui.SpendingLimit{What: what, Amount: formatMicros(c.Micros, s.Currency), Spent: formatMicros(c.Spent, s.Currency)})
	}
	types, err := h.types(r.Context())
	if err != nil {
		return err
	}
	for _, t := range types {
		view.Types = append(view.Types, ui.Option{Value: t.Name, Text: t.Title})
	}
	view.Unanswered = st.Unanswered
	proofs, err := h.Proofs(r.Context())
	if err != nil {
		return err
	}
	for _, p := range proofs {
		const hundred = 100
		view.Proofs = append(view.Proofs, ui.ModelProof{
			Model: p.Provider, Type: p.Type, Answers: p.Answers, Right: p.Right, Vendors: p.Vendors, Missing: p.Missing, Holds: p.Holds, Accepted: int(hundred * p.Accepted),
		})
	}
	if view.Share, err = h.usageTable(r, types); err != nil {
		return err
	}
	for _, d := range entries {
		view.Left = append(view.Left, ledgerEntryView(d, s.Currency))
	}
	return r.Render(ui.PageCloud, view)
}

// usageTable returns the view of how many documents needed an LLM request, with a row per type and a cell per
// week.
func (h handlers) usageTable(r *api.Request, types []doc.Type) (out ui.AskedShare, err error) {
	share, err := h.Share(r.Context(), defaultUsageWeeks)
	if err != nil {
		return out, err
	}
	for _, week := range share.Weeks {
		out.Weeks = append(out.Weeks, week[len("2006-"):])
	}
	for _, t := range share.Types {
		row := ui.LLMTypeUsage{Type: t.Type, Title: t.Type}
		if i := slices.IndexFunc(types, func(x doc.Type) bool { return x.Name == t.Type && x.Title != "" }); i >= 0 {
			row.Title = types[i].Title
		}
		for n, read := range t.Read {
			row.Weeks = append(row.Weeks, ui.LLMWeekUsage{Read: read, Asked: t.Asked[n]})
		}
		out.Types = append(out.Types, row)
	}
	return out, nil
}

// ledgerEntryView converts an egress ledger entry to its view model.
func ledgerEntryView(entry doc.EgressEntry, currency string) ui.Departure {
	out := ui.Departure{At: entry.At, Document: string(entry.Document), Fields: strings.Join(entry.Fields, ", "), Model: entry.Model, Why: entry.Why, Bytes: int64(entry.Bytes), Open: entry.Outcome == nil}
	if entry.Outcome != nil {
		out.Cost, out.Error = formatMicros(entry.Outcome.Cost.Micros, currency), entry.Outcome.Error
	}
	return out
}

// formatSelector returns a label for what an LLM rule or spending limit applies to, such as "invoice · total".
// Empty arguments are left out. If all are empty, it returns "*".
func formatSelector(docType, field, source string) string {
	var parts []string
	for _, p := range []string{docType, field, source} {
		if p != "" {
			parts = append(parts, p)
		}
	}
	if len(parts) == 0 {
		return "*"
	}
	return strings.Join(parts, " · ")
}

// formatMicros formats an amount in millionths of a currency unit, with two decimal places or as many as are
// needed, up to six.
func formatMicros(micros int64, currency string) string {
	digits := 2
	for unit := int64(10_000); digits < 6 && micros%unit != 0; unit /= 10 {
		digits++
	}
	return fmt.Sprintf("%.*f %s", digits, float64(micros)/1e6, currency)
}
