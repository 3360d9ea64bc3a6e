package doctypes

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// Section adds one part of a tab to the page of the type t.
type Section func(r *api.Request, t doc.Type, page *ui.TypePage) error

// TypePage serves the page of a document type. Other packages add sections to its tabs before the server starts.
type TypePage struct {
	Types     Types
	Documents api.Documents
	Desk      *review.Dispatcher
	Updater   Updater
	Lists     Lists // may be nil
	// ResolveFormer adds the former text to the holds of a document. It may be nil.
	ResolveFormer func(context.Context, doc.Record) doc.Record
	// DisplayName returns the display name of a change's author.
	DisplayName func(by string) string
	// ModelUsage returns how many recent documents of a type were read without a language model, or nil if a model has
	// read none. It may be nil.
	ModelUsage func(ctx context.Context, t doc.Type) (*ui.ModelUsage, error)

	sections map[string][]Section // by tab
}

// AddSection adds a section to a tab.
func (p *TypePage) AddSection(tab string, section Section) {
	if p.sections == nil {
		p.sections = map[string][]Section{}
	}
	p.sections[tab] = append(p.sections[tab], section)
}

// RedirectToTab returns the handler of an address that has become a tab of the page.
func RedirectToTab(tab string) func(*api.Request) error {
	return func(r *api.Request) error { return r.Redirect(ui.TypeTabPath(r.RawParam("type"), tab)) }
}

func (p *TypePage) show(r *api.Request) error { return p.Render(r, r.Query("tab"), "") }

// Render renders a tab of the type in the path, or the first tab if tab is empty. errorMessage may be empty.
func (p *TypePage) Render(r *api.Request, tab, errorMessage string) error {
	return p.render(r, ui.TypePage{Tab: tab, Error: errorMessage})
}

func (p *TypePage) render(r *api.Request, page ui.TypePage) error {
	name := r.RawParam("type")
	page.Frame, page.Tabs = r.Frame(menuSection), allowedTabs(r, name)
	if page.Tab = cmp.Or(page.Tab, page.Tabs[0]); !slices.Contains(page.Tabs, page.Tab) {
		return r.Redirect(ui.TypeTabPath(name, page.Tabs[0]))
	}
	t, err := p.Types.Get(r.Context(), name)
	if doc.CodeOf(err) == doc.NotFound && page.Tab == ui.TabFields && coversType(r, name) { // its history can restore it
		t, page.IsDeleted, page.Tabs = doc.Type{Name: name}, true, []string{ui.TabFields}
	} else if err != nil {
		return err
	}
	page.Type = typeView(t)
	for _, section := range append([]Section{p.addOwnSection}, p.sections[page.Tab]...) {
		if err := section(r, t, &page); err != nil {
			return err
		}
	}
	return r.Render(ui.PageType, page)
}

// coversType reports whether the caller's access scope includes all documents of the named type. The history, layouts
// and settings of a type need that scope.
func coversType(r *api.Request, name string) bool {
	return !r.ScopeLimited() || accessscope.FromContext(r.Context()).CoversType(name)
}

// allowedTabs returns the tabs of the named type that the caller may open.
func allowedTabs(r *api.Request, name string) (tabs []string) {
	if r.Principal().May(auth.Read) {
		tabs = append(tabs, ui.TabDocuments)
	}
	if tabs = append(tabs, ui.TabFields); coversType(r, name) {
		tabs = append(tabs, ui.TabRules, ui.TabLayouts, ui.TabSettings)
	}
	if r.Principal().May(auth.Submit) {
		tabs = append(tabs, ui.TabAPI)
	}
	return tabs
}

// addOwnSection adds the part of the current tab that this package provides.
func (p *TypePage) addOwnSection(r *api.Request, t doc.Type, page *ui.TypePage) (err error) {
	switch {
	case page.Tab == ui.TabDocuments:
		page.Documents, err = p.listDocuments(r, t)
	case page.Tab == ui.TabFields && coversType(r, t.Name):
		err = cmp.Or(p.addHistory(r, t, page), p.addEditing(r, t, page))
	case page.Tab == ui.TabRules:
		err = p.addRules(r, t, page)
	case page.Tab == ui.TabAPI:
		page.Use = new(ui.NewTypeUse(page.Frame, r.Origin(), t.Name))
	case page.Tab == ui.TabLayouts && p.ModelUsage != nil && r.Principal().May(auth.StatusRead):
		if page.Usage, err = p.ModelUsage(r.Context(), t); err != nil {
			r.LogWarning("the model usage of a type", err)
		}
		return nil // the tab is useful without the usage
	}
	return err
}

// addEditing adds what only those who may edit t see: its outdated documents, and its deletion.
func (p *TypePage) addEditing(r *api.Request, t doc.Type, page *ui.TypePage) error {
	if page.IsDeleted || !page.May.EditTypes || r.ScopeLimited() {
		return nil
	}
	if page.CanDelete = isDeletable(t.Name); page.CanDelete && r.QueryBool("delete") {
		return p.addDeletion(r, t.Name, page)
	}
	if page.May.Retry && page.Restore == nil {
		page.Update = estimateUpdate(r, p.Updater, t.Name, false)
	}
	return nil
}

// addHistory adds the versions of t.
func (p *TypePage) addHistory(r *api.Request, t doc.Type, page *ui.TypePage) error {
	all, err := p.Types.Changes(r.Context(), t.Name)
	if err != nil {
		return err
	}
	page.Changes = &ui.TypeChanges{Frame: page.Frame, Name: t.Name}
	hasCurrent, version := page.IsDeleted, t.Version()
	for i, c := range all {
		v := ui.TypeChange{Digest: c.Type.Version(), By: p.DisplayName(c.By), At: c.At, Removed: c.Removed, Shipped: c.At.IsZero()}
		// After a type is deleted the built-in version is current, even if someone once saved an identical one.
		if !hasCurrent && !c.Removed && v.Digest == version && (!all[0].Removed || v.Shipped) {
			v.Current, hasCurrent = true, true
		}
		if i+1 < len(all) && !c.Removed {
			v.What = summariseChanges(all[i+1].Type, c.Type)
		}
		page.Changes.List = append(page.Changes.List, v)
	}
	return nil
}
