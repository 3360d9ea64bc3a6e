package doctypes

import (
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// typePages returns the route of the HTML page that lists document types.
func (s *server) typePages() []api.Route {
	return []api.Route{
		{Method: "GET", Path: "/types", Perm: auth.TypesRead, Handle: s.typesPage, Page: true, Summary: "List document types"},
	}
}

// typesPage renders the page that lists all document types.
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

// typeView converts a document type to the data that its page displays.
func typeView(t doc.Type) ui.Type {
	v := ui.Type{
		Name: t.Name, Caption: t.Title, Revision: t.Revision(),
		Keywords: t.Keywords, Checks: t.Checks, OpenKeys: t.OpenKeys, OnRequest: t.OnRequest, AlwaysAsk: t.AlwaysAsk,
		Instructions: t.Instructions, Fields: specs(t.Fields), Disabled: t.Disabled, CanDisable: doctypes.CanDisable(t.Name),
	}
	for i := range v.Fields {
		v.Fields[i].Needed = t.RequiresVerified(v.Fields[i].Name)
	}
	if v.ByLayout = types.ReliesOnLayouts(t.Name); v.Caption == "" {
		v.Caption = api.Readable(t.Name)
	}
	return v
}

// specs converts a document type's field definitions to the data that the type's page displays. Labels that begin
// with "!" are listed separately as labels to avoid.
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
