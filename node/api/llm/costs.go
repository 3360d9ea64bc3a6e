package llm

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// Costs returns a function that supplies the cost of external LLMs for the overview page. The function returns nil
// while no external provider is enabled and nothing was spent this month.
func Costs(gate Gate) func() (*ui.Costs, error) {
	return func() (*ui.Costs, error) {
		st, err := gate.Status()
		if err != nil {
			return nil, err
		}
		isExternal := func(p doc.Provider) bool { return p.On && !p.LAN }
		if st.Spent.Month == 0 && !slices.ContainsFunc(st.Settings.Providers, isExternal) {
			return nil, nil
		}
		currency := st.Settings.Currency
		out := &ui.Costs{Today: formatMicros(st.Spent.Today, currency), Month: formatMicros(st.Spent.Month, currency), Stopped: st.Stopped != nil}
		for _, c := range st.Caps {
			if c.Type != "" || c.Source != "" {
				continue
			}
			out.Reached = out.Reached || c.Spent >= c.Micros
			if out.Cap == "" || c.Per == doc.CapMonth {
				out.Cap, out.PerDay = formatMicros(c.Micros, currency), c.Per == doc.CapDay
			}
		}
		return out, nil
	}
}
