package doctypes

import (
	"cmp"
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/extract/types"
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
	return s.saveType(c, t)
}

// importSchema renders the form for a new type with the fields of a JSON Schema, and with a dry run if the type has a title.
// The keywords that the form already has are kept, and so is its title if the schema has none.
func (h handlers) importSchema(r *api.Request, form url.Values) error {
	schema, title, keywords := form.Get("schema"), strings.TrimSpace(form.Get("draft_title")), form.Get("draft_keywords")
	draft, err := jsonschema.Convert([]byte(schema), "")
	if err != nil {
		text, err := r.FormError(err)
		if err != nil {
			return err
		}
		return h.renderForm(r, ui.TypeEdit{New: true, Describe: true, Schema: schema, Caption: title, Keywords: keywords, Error: text})
	}
	draft.Title = cmp.Or(strings.TrimSpace(draft.Title), title)
	draft.Keywords = parseWordList(strings.Join(append(draft.Keywords, keywords), ","), nil)
	all, err := h.types.List(r.Context())
	if err != nil {
		return err
	}
	draft.Name = "" // it never replaces a type
	draft, _ = jsonschema.ProtectOtherTypes(draft, all)
	if draft.Fields = normaliseLikeForm(draft.Fields); draft.Title == "" {
		return h.renderDraft(r, draft, true, ui.TypeEdit{})
	}
	draft.Name = slug(draft.Title, nil)
	if err := h.checkNameIsFree(r, draft); err != nil {
		return h.renderDraftError(r, draft, true, err)
	}
	return h.renderDryRun(r, draft, true, nil)
}

// importedBase returns the type that the form for a new type was imported from, without its name, or the zero value.
func importedBase(form url.Values) (doc.Type, error) {
	if !form.Has("imported") {
		return doc.Type{}, nil
	}
	t, err := jsonschema.Convert([]byte(form.Get("imported")), "")
	t.Name, t.Fields = "", normaliseLikeForm(t.Fields)
	return t, err
}

// checkNameIsFree returns a Conflict error if the new type draft cannot have its name. Unless it is imported, it may
// replace the built-in purchase order or delivery note, as long as nobody has edited that.
func (h handlers) checkNameIsFree(r *api.Request, draft doc.Type) error {
	name := draft.Name
	t, err := h.types.Get(r.Context(), name)
	if doc.CodeOf(err) == doc.NotFound {
		return nil
	}
	if err != nil {
		return err
	}
	if builtIn, err := types.Find(types.Shipped(), name); err == nil && draft.Schema == nil && types.IsPlainBuiltIn(t) && builtIn.Revision() == t.Revision() {
		return nil
	}
	return doc.Errorf(doc.Conflict, "there is a document type %q already: choose another title", name)
}
