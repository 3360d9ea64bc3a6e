package doctypes

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/ui"
)

// putSchema converts the JSON Schema in the body to the type named in the path, stores it and responds with it.
func (s *server) putSchema(c *api.Request) error {
	_, content, err := c.File(jsonschema.MaxSize)
	if err != nil {
		return err
	}
	t, err := jsonschema.Convert(content, c.RawParam("type"))
	if err != nil {
		return err
	}
	all, err := s.ports.Types.List(c.Context())
	if err != nil {
		return err
	}
	if c.Query("detect") != "true" {
		t, _ = jsonschema.ProtectOtherTypes(t, all)
	}
	switch value := c.Query("always_ask"); value {
	case "":
		t = jsonschema.KeepSettings(t, all)
	case "true", "false":
		t.AlwaysAsk = value == "true"
	default:
		return doc.Errorf(doc.Invalid, "always_ask is %q: use true or false", value)
	}
	return s.saveType(c, t)
}

// saveTriedSchema saves the schema or the list of fields from the page that tries a schema as a new type.
func (h handlers) saveTriedSchema(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	view := ui.Try{Frame: r.Frame(""), Schema: form.Get("schema"), TypeTitle: strings.TrimSpace(form.Get("title")), Sample: form.Has("sample")}
	next, err := h.saveSchema(r, view.Schema, view.TypeTitle)
	if err == nil {
		return r.Redirect(next)
	}
	if view.Error, err = r.FormError(err); err != nil {
		return err
	}
	return r.Render(ui.PageTry, view)
}

// saveSchema saves a new type from text, which is as for SchemaOf, and returns the path of the next page. title, if not
// empty, replaces the schema's title. It never replaces a type, and does not save the same schema and title twice.
func (h handlers) saveSchema(r *api.Request, text, title string) (string, error) {
	t, err := jsonschema.Convert(SchemaOf(text), "")
	if err != nil {
		return "", err
	}
	if t.Title = cmp.Or(title, strings.TrimSpace(t.Title)); t.Title == "" {
		return "", doc.Errorf(doc.Invalid, "cannot save the type, because the schema has no title: enter a title")
	}
	all, err := h.types.List(r.Context())
	if err != nil {
		return "", err
	}
	for _, saved := range all {
		if bytes.Equal(saved.Schema, t.Schema) && (title == "" || saved.Title == title) {
			return "/types/" + saved.Name, nil
		}
	}
	t = asNewType(t, all)
	if err := t.Validate(); err != nil {
		return "", err
	}
	r.SetAuditSubject(t.Name)
	if err := h.types.Put(r.Context(), t, r.Principal().String()); err != nil {
		return "", err
	}
	if !r.Principal().May(auth.Retry) {
		return "/types/" + t.Name, nil
	}
	return h.reprocessAfterSave(r, t, false)
}

// asNewType returns t with a name that no type in all has. If the name that follows from its title is taken, the title
// gets a number. A type that resembles another one is used only on request.
func asNewType(t doc.Type, all []doc.Type) doc.Type {
	title := t.Title
	t.Name = slug(title, nil)
	for n, name := 2, t.Name; slices.ContainsFunc(all, func(other doc.Type) bool { return other.Name == t.Name }); n++ {
		t.Name, t.Title = fmt.Sprintf("%s_%d", name, n), fmt.Sprintf("%s %d", title, n)
	}
	t, _ = jsonschema.ProtectOtherTypes(t, all)
	return t
}

// checkNameIsFree returns a Conflict error if the new type draft cannot have its name. It may replace
// the built-in purchase order or delivery note, as long as nobody has edited that.
func (h handlers) checkNameIsFree(r *api.Request, draft doc.Type) error {
	name := draft.Name
	t, err := h.types.Get(r.Context(), name)
	if doc.CodeOf(err) == doc.NotFound {
		return nil
	}
	if err != nil {
		return err
	}
	if builtIn, err := types.Find(types.Shipped(), name); err == nil && types.IsPlainBuiltIn(t) && builtIn.Revision() == t.Revision() {
		return nil
	}
	return doc.Errorf(doc.Conflict, "there is a document type %q already: choose another title", name)
}
