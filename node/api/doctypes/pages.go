package doctypes

import (
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

func (s *server) typePages() []api.Route {
	return []api.Route{
		{Method: "GET", Path: "/types", Perm: auth.TypesRead, Handle: s.typesPage, Page: true, Summary: "List document types"},
		{Method: "GET", Path: "/types/:type", Perm: auth.TypesRead, Handle: s.typePage, Page: true, Summary: "Show a document type"},
	}
}

func (s *server) typesPage(c *api.Request) error {
	list, err := s.ports.Types.List(c.Context())
	if err != nil {
		return err
	}
	view := ui.Types{Frame: c.Frame("types")}
	for _, t := range list {
		view.List = append(view.List, typeView(t))
	}
	return c.Render(ui.PageTypes, view)
}

func (s *server) typePage(c *api.Request) error {
	t, err := s.ports.Types.Get(c.Context(), c.RawParam("type"))
	if err != nil {
		return err
	}
	view := typeView(t)
	view.Frame, view.Again = c.Frame("types"), c.QueryInt("again")
	return c.Render(ui.PageType, view)
}

func typeView(t doc.Type) ui.Type {
	v := ui.Type{
		Name: t.Name, Caption: t.Title, Revision: t.Revision(),
		Keywords: t.Keywords, Checks: t.Checks, OpenKeys: t.OpenKeys, Fields: specs(t.Fields),
	}
	for i := range v.Fields {
		v.Fields[i].Needed = t.Needs(v.Fields[i].Name)
	}
	if v.Caption == "" {
		v.Caption = api.Readable(t.Name)
	}
	return v
}

func specs(fields []doc.FieldSpec) []ui.Spec {
	var out []ui.Spec
	for _, f := range fields {
		v := ui.Spec{
			Name: f.Name, Title: f.Title, Kind: string(f.Type), Required: f.Required, Repeated: f.Repeated,
			Pattern: f.Pattern, Hint: f.Hint, Columns: specs(f.Columns),
		}
		if v.Title == "" {
			v.Title = api.Readable(f.Name)
		}
		for _, label := range f.Labels {
			if avoid, ok := strings.CutPrefix(label, "!"); ok {
				v.Avoid = append(v.Avoid, avoid)
			} else {
				v.Labels = append(v.Labels, label)
			}
		}
		out = append(out, v)
	}
	return out
}
