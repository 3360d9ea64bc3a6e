package doctypes

import (
	"fmt"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// TypeCheckRequest is an edited type that has not been saved.
type TypeCheckRequest struct {
	Type    doc.Type          `json:"type"`
	Renamed map[string]string `json:"renamed,omitempty"`
}

// TypeCheck is the definition to save, and the stored values that it does not keep.
type TypeCheck struct {
	Type   doc.Type          `json:"type"`
	Losses []typechange.Loss `json:"losses,omitempty"`
}

// TypeUpdate describes the documents that an earlier definition of a type has read.
type TypeUpdate struct {
	Documents  int               `json:"documents"`
	Approved   int               `json:"approved"`
	Requests   int               `json:"requests"`
	Micros     int64             `json:"micros"`
	Currency   string            `json:"currency,omitempty"`
	IsRunning  bool              `json:"running"`
	InProgress int               `json:"in_progress"`
	Losses     []typechange.Loss `json:"losses,omitempty"`
}

type updateHandlers struct {
	types   Types
	updater Updater
}

// UpdateRoutes returns the API routes that check an edit of a type, and apply it to stored documents.
func UpdateRoutes(types Types, updater Updater) []api.Route {
	h := updateHandlers{types, updater}
	const base = api.Prefix + "/types/:type"
	return []api.Route{
		{
			Method: "POST", Path: base + "/check", Perm: auth.TypesWrite, Long: true, Action: "type.try", Handle: h.check,
			Summary: "List the values that an edit of a type would lose", Body: TypeCheckRequest{}, Answer: TypeCheck{},
		},
		{
			Method: "GET", Path: base + "/update", Perm: auth.TypesWrite, Long: true, Handle: h.estimate,
			Summary: "Count the outdated documents of a type", Answer: TypeUpdate{},
		},
		{
			Method: "POST", Path: base + "/update", Perm: auth.TypesWrite, Long: true, Action: "document.retry", Handle: h.start,
			Summary: "Update the outdated documents of a type", Answer: TypeUpdate{},
			Query: []api.Query{{
				Name: "discard", About: "The value true allows the update to discard the values of removed fields and columns.",
				Schema: openapi3.NewStringSchema().WithEnum("true", "false"),
			}},
		},
	}
}

func (h updateHandlers) check(r *api.Request) error {
	stored, err := h.types.Get(r.Context(), r.RawParam("type"))
	if err != nil {
		return err
	}
	in := r.Input().(*TypeCheckRequest)
	if in.Type.Name != stored.Name {
		return doc.Errorf(doc.Invalid, "the type is named %q in the body but %q in the URL", in.Type.Name, stored.Name)
	}
	if in.Type.Rules == nil { // saving keeps them, so they have to follow the renamed fields
		in.Type.Rules = stored.Rules
	}
	if in.Type.IdentifiedBy == nil {
		in.Type.IdentifiedBy = stored.IdentifiedBy
	}
	t, err := jsonschema.Adapt(stored, jsonschema.KeepKind(stored, in.Type))
	if err != nil {
		return err
	}
	if t, err = typechange.Rename(stored, t, in.Renamed); err != nil {
		return err
	}
	if err := t.Validate(); err != nil {
		return err
	}
	losses, err := h.updater.FindLosses(r.Context(), t)
	if err != nil {
		return err
	}
	if len(t.Schema) == 0 {
		t.Schema = in.Type.Schema // an explicit null removes the stored schema
	}
	return r.JSON(TypeCheck{t, losses})
}

func (h updateHandlers) estimate(r *api.Request) error {
	update, err := h.updater.EstimateUpdate(r.Context(), r.RawParam("type"))
	if err != nil {
		return err
	}
	return r.JSON(TypeUpdate(update))
}

func (h updateHandlers) start(r *api.Request) error {
	name := strings.Clone(r.RawParam("type")) // the update outlives the request
	update, err := h.updater.EstimateUpdate(r.Context(), name)
	if err != nil {
		return err
	}
	removed := slices.DeleteFunc(slices.Clone(update.Losses), func(l typechange.Loss) bool { return !l.IsRemoved })
	if len(removed) > 0 && r.Query("discard") != "true" {
		return doc.Errorf(doc.Conflict, "the documents were not updated, because they would lose the values of %s: "+
			"restore these fields, or set the option discard", typechange.Describe(removed))
	}
	if update.Documents, err = h.updater.UpdateDocuments(r.Context(), name, r.Principal().String()); err != nil {
		return err
	}
	update.IsRunning = update.IsRunning || update.Documents > 0
	r.SetAuditDetail(fmt.Sprintf("documents %d", update.Documents))
	return r.JSON(TypeUpdate(update))
}
