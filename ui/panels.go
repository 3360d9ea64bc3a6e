package ui

import (
	"fmt"
	"html/template"
	"slices"
	"strings"
)

// PagePanels is the name of the page that shows the inputs, the outputs or the single sign-on providers.
const PagePanels = "panels"

// panelTemplates lists this package's templates that define a "panel" instead of a page.
var panelTemplates = []string{PanelNamed, PanelExportTemplates}

// PanelPage is the data of a settings page that consists of one panel for each kind of connection in use.
type PanelPage struct {
	Frame
	Group    string  // name of the page's entry in the settings menu
	Panels   []Panel // of all kinds that can be added
	Selected string  // the kind that the user is working on; empty: none
}

// Panel is the part of a PanelPage that belongs to one kind of connection.
type Panel struct {
	Kind string // name of its message group: title, heading, lead and add
	Listing
	Template string // defines "panel"
	Data     any    // for Template
	Error    string // why the panel could not be loaded

	InUse     bool         // something is configured; other panels are shown only while they are selected
	Statuses  []Connection // shown above Template, for a kind that does not list its connections itself
	Single    bool         // the kind has at most one connection
	FirstStep string       // ID of the element at which adding starts, if that is not "add"
	Live      bool         // the page keeps refreshing itself while the panel is selected
}

// Shown returns the panels to display. The selected panel comes first, so that the outcome of an action is in view.
func (p PanelPage) Shown() []Panel {
	var shown []Panel
	for _, panel := range p.Panels {
		if panel.Kind == p.Selected {
			shown = slices.Insert(shown, 0, panel)
		} else if panel.InUse || panel.Error != "" {
			shown = append(shown, panel)
		}
	}
	return shown
}

// IsLive reports whether the page refreshes itself.
func (p PanelPage) IsLive() bool {
	return !slices.ContainsFunc(p.Panels, func(panel Panel) bool { return panel.Kind == p.Selected && !panel.Live })
}

// renderPanel executes the template of a panel. Kinds redefine the same blocks, so each has its own set of templates.
func (p *templateSet) renderPanel(panel Panel) (template.HTML, error) {
	t, err := p.pageTemplate(panel.Template)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	if err := t.ExecuteTemplate(&out, "panel", panel.Data); err != nil {
		return "", fmt.Errorf("render panel %s: %w", panel.Kind, err)
	}
	return template.HTML(out.String()), nil
}
