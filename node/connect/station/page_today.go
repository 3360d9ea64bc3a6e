package station

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc/stack"
	"github.com/recto-edge/recto/ui"
)

// todayView is the template data of the page that shows the status of today's scans, meant for a tablet next to
// the device.
type todayView struct {
	ui.Frame
	// IsDevice reports that the user has signed in as the device, so that files uploaded here appear among its scans.
	IsDevice bool

	Error       string
	Key, Device string      // the station that is shown
	Devices     []ui.Option // selectable stations; a signed-in device sees only itself
	// Papers holds the status of each of today's scans.
	Papers []ScanStatus
}

// renderToday renders the web page that lists today's scans from one scanner or copier. keyID is the ID of that
// device's API key. A signed-in device can see only its own scans. errMsg is an error message to show, or "".
func (s *Stations) renderToday(r *api.Request, keyID, errMsg string) error {
	v := todayView{Frame: r.Frame("overview"), Error: errMsg}
	all, err := s.site.Deliver.Auth.Stations()
	if err != nil {
		return err
	}
	if principal := r.Principal(); principal.Role == auth.Station {
		v.IsDevice = true
		all = slices.DeleteFunc(all, func(x auth.StationView) bool { return x.Key != principal.ID })
	}
	chosen := max(0, slices.IndexFunc(all, func(x auth.StationView) bool { return x.Key == keyID }))
	for i, x := range all {
		v.Devices = append(v.Devices, ui.Option{Value: x.Key, Text: x.Name, Selected: i == chosen})
	}
	if len(all) > 0 {
		v.Key, v.Device = all[chosen].Key, all[chosen].Name
		if v.Papers, err = s.todaysScans(r.Context(), v.Key); err != nil {
			return err
		}
	}
	types, _ := s.site.Types(r.Context()) // without them, the names serve as titles
	for n, p := range v.Papers {
		if len(p.documents) > 0 {
			v.Papers[n].Stack = new(stack.Summarise(p.documents, stack.Titles(types, r.LabelTranslator(""))))
		}
		for i, reason := range p.Why {
			p.Why[i] = r.Translate(reason) // translated on its own
		}
	}
	return r.Render(todayTemplate, v)
}
