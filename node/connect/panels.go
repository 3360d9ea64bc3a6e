package connect

import (
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/ui"
)

// PanelLoader returns the content of a kind's panel. selected reports whether the user is working on that kind.
type PanelLoader func(r *api.Request, selected bool) (ui.Panel, error)

// Pages serves the settings pages for inputs, outputs and single sign-on, on which each kind of connection has a panel.
// The zero value is ready to use.
type Pages struct{ panels []panelSlot }

// panelSlot is the place of one kind on its settings page.
type panelSlot struct {
	kind    string
	listing Listing
	load    PanelLoader
}

// Add appends a kind's panel to the page of listing.Group. It must be called before requests are served. It returns
// the route that redirects from path, where the kind's forms are submitted, to the panel.
func (p *Pages) Add(kind, path string, listing Listing, load PanelLoader) api.Route {
	p.panels = append(p.panels, panelSlot{kind, listing, load})
	return pageRoute(path, "Redirect to the settings of this kind", func(r *api.Request) error {
		target := panelLink(kind, listing)
		if name := r.Query("edit"); name != "" {
			target += "&edit=" + url.QueryEscape(name)
		}
		return r.Redirect(target)
	})
}

// Routes returns the routes of the pages.
func (p *Pages) Routes() []api.Route {
	page := func(group, summary string) api.Route {
		return pageRoute(ui.SettingsPath(group), summary, func(r *api.Request) error { return p.render(r, group, r.Query("kind"), nil) })
	}
	return []api.Route{
		page(Inputs, "List the inputs"), page(Outputs, "List the outputs"), page(SignIn, "List the single sign-on providers"),
		pageRoute(Base, "Redirect to the inputs", func(r *api.Request) error { return r.Redirect(ui.SettingsPath(Inputs)) }),
	}
}

// Render responds to a kind's form with the page of group, on which panel shows the outcome.
func (p *Pages) Render(r *api.Request, group, kind string, panel ui.Panel) error {
	return p.render(r, group, kind, &panel)
}

// render renders the page of group. outcome, if not nil, is the panel of the selected kind. A panel that cannot be
// loaded shows its error, so that the other kinds stay usable and a secret that is shown only once is not lost.
func (p *Pages) render(r *api.Request, group, selected string, outcome *ui.Panel) error {
	view := ui.PanelPage{Frame: r.Frame(Menu), Group: group, Selected: selected}
	view.Path = ui.SettingsPath(group)
	for _, slot := range p.panels {
		if slot.listing.Group != group {
			continue
		}
		var panel ui.Panel
		var err error
		if slot.kind == selected && outcome != nil {
			panel = *outcome
		} else if panel, err = slot.load(r, slot.kind == selected); err != nil {
			r.LogWarning(slot.kind, err)
			panel = ui.Panel{Error: r.ErrorMessage(err)}
		}
		panel.Kind, panel.Listing = slot.kind, slot.listing
		view.Panels = append(view.Panels, panel)
	}
	return r.Render(ui.PagePanels, view)
}

// StatusRows returns the statuses of all connections of a kind, for ui.Panel.Statuses.
func StatusRows(r *api.Request, kind string) []ui.Connection {
	var rows []ui.Connection
	for _, c := range r.Connections() {
		if c.Kind == kind {
			rows = append(rows, api.ConnectionView(c))
		}
	}
	return rows
}

// panelLink returns the address of the page on which a kind's panel is selected.
func panelLink(kind string, listing Listing) string {
	return ui.SettingsPath(listing.Group) + "?kind=" + kind
}

func pageRoute(path, summary string, handle func(*api.Request) error) api.Route {
	return api.Route{Method: "GET", Path: path, Perm: auth.Maintain, Page: true, Summary: summary, Handle: handle}
}
