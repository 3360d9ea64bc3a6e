// Package templates implements export templates: CSV and Excel files whose columns, rows and formats an admin chooses.
//
// A template is data. Built-in templates are the files in the folder builtin, or are derived from a document type; the
// others are stored in the replicated state. A document that a template cannot represent yields a Refusal, which every
// caller reports.
package templates

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/store/setting"
)

// stateKind is the kind under which templates are stored, by ID. It is part of the data format.
const stateKind = "export_template"

// Config holds the dependencies of a Service.
type Config struct {
	State     setting.Store
	Types     export.Types
	Documents interface {
		export.Documents
		export.Lists
	}
	// MasterData returns the supplier list. It may be nil.
	MasterData func() *masterdata.MasterData
	// Payments refuses bill lines where the organisation pays nothing.
	Payments doc.PaymentPolicy
	// Exported returns the invoices that batches have exported to the destination of a template. It may be nil.
	Exported func(context.Context, accounting.ExportTemplate) (map[doc.ID]bool, error)
	// DisplayName returns the name of a user or API key, such as "Anna Berg" for "user:anna".
	DisplayName func(principal string) string
}

// Service stores templates and writes files with them. It is safe for concurrent use.
type Service struct{ cfg Config }

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg} }

// List returns the templates for the document types in the caller's access scope: first the built-in ones, then the stored
// ones by name. translate translates the names and notes of the built-in templates.
func (s *Service) List(ctx context.Context, translate export.Translator) ([]accounting.ExportTemplate, error) {
	types, err := s.cfg.Types.List(ctx)
	if err != nil {
		return nil, err
	}
	all, err := builtIn(types, translate)
	if err != nil {
		return nil, err
	}
	stored, err := s.stored()
	scope := accessscope.FromContext(ctx)
	return slices.DeleteFunc(append(all, stored...), func(t accounting.ExportTemplate) bool {
		return !scope.CoversType(t.Type) && len(scope.Sources) == 0 // a source can deliver documents of any type
	}), err
}

// stored returns the stored templates, sorted by name.
func (s *Service) stored() ([]accounting.ExportTemplate, error) {
	var all []accounting.ExportTemplate
	for id, raw := range s.cfg.State.List(stateKind) {
		var t accounting.ExportTemplate
		if err := json.Unmarshal(raw, &t); err != nil {
			return nil, fmt.Errorf("decode export template %s: %w", id, err)
		}
		all = append(all, t)
	}
	slices.SortFunc(all, func(a, b accounting.ExportTemplate) int {
		return cmp.Or(cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)), cmp.Compare(a.ID, b.ID))
	})
	return all, nil
}

// Find returns the template with the given ID or name. The name "default" stands for the default template of docType, or of
// invoices if docType is empty. Errors: NotFound, Conflict (several templates have the name).
func (s *Service) Find(ctx context.Context, name, docType string, translate export.Translator) (accounting.ExportTemplate, error) {
	all, err := s.List(ctx, translate)
	if err != nil {
		return accounting.ExportTemplate{}, err
	}
	if name == defaultName {
		name = DefaultID(cmp.Or(docType, doc.TypeBooked))
	}
	if i := slices.IndexFunc(all, func(t accounting.ExportTemplate) bool { return t.ID == name }); i >= 0 {
		return all[i], nil
	}
	all = slices.DeleteFunc(all, func(t accounting.ExportTemplate) bool { return !strings.EqualFold(t.Name, name) })
	switch len(all) {
	case 0:
		return accounting.ExportTemplate{}, doc.Errorf(doc.NotFound, "there is no export template %q", name)
	case 1:
		return all[0], nil
	}
	return accounting.ExportTemplate{}, doc.Errorf(doc.Conflict, "several export templates are called %q: use the ID, such as %s", name, all[len(all)-1].ID)
}

// Save stores t under the ID of an existing template, or as a new template if id is empty, and returns what it stored.
// Errors: Invalid, NotFound, Conflict.
func (s *Service) Save(ctx context.Context, id string, t accounting.ExportTemplate, translate export.Translator) (accounting.ExportTemplate, error) {
	t, err := normalise(t)
	if err != nil {
		return t, err
	}
	if _, err := s.Prepare(ctx, t, translate); err != nil {
		return t, err
	}
	t.ID, t.BuiltIn = cmp.Or(id, strings.ToLower(rand.Text()[:10])), false
	entry := setting.New[storedTemplate](s.cfg.State, stateKind, t.ID)
	version := entry.Version()
	all, err := s.List(ctx, translate)
	isNamed := func(o accounting.ExportTemplate) bool {
		return o.ID != id && (strings.EqualFold(o.Name, t.Name) || o.ID == t.Name)
	}
	switch {
	case err != nil:
		return t, err
	case id != "" && version == 0:
		return t, s.errNotStored(ctx, id, translate)
	case t.Name == defaultName || slices.ContainsFunc(all, isNamed):
		return t, doc.Errorf(doc.Conflict, "an export template called %q already exists: choose another name", t.Name)
	case id == "" && len(s.cfg.State.List(stateKind)) >= maxTemplates:
		return t, doc.Errorf(doc.Conflict, "there are already %d export templates: delete one first", maxTemplates)
	}
	return t, entry.Put(ctx, storedTemplate{t, time.Now().UTC()}, version)
}

// storedTemplate is a template in the shared state. SavedAt is zero if the time is unknown.
type storedTemplate struct {
	accounting.ExportTemplate
	SavedAt time.Time `json:"saved_at,omitzero"`
}

// LastSaved returns the ID of the most recently saved template of a document type, or "" if the type has only
// built-in templates.
func (s *Service) LastSaved(typeName string) string {
	var last storedTemplate
	for _, entry := range setting.NewGroup[storedTemplate](s.cfg.State, stateKind).List("") {
		if t := entry.Value; t.Type == typeName && (last.ID == "" || t.SavedAt.After(last.SavedAt)) {
			last = t
		}
	}
	return last.ID
}

// Delete removes a stored template. The batches that were created with it remain. Errors: Invalid (built-in), NotFound.
func (s *Service) Delete(ctx context.Context, id string, translate export.Translator) error {
	entry := setting.New[accounting.ExportTemplate](s.cfg.State, stateKind, id)
	if !entry.Exists() {
		return s.errNotStored(ctx, id, translate)
	}
	return entry.Delete(ctx)
}

// errNotStored returns the error for an attempt to change a template that is built in or does not exist.
func (s *Service) errNotStored(ctx context.Context, id string, translate export.Translator) error {
	if t, err := s.Find(ctx, id, "", translate); err == nil && t.BuiltIn {
		return doc.Errorf(doc.Invalid, "the template %q is built in and cannot be changed: save a copy under another name", t.Name)
	}
	return doc.Errorf(doc.NotFound, "there is no export template %q", id)
}

// Sources returns the sources that the columns of t can use, except metadata keys. Only the type, rows and table of t matter.
// Errors: Invalid.
func (s *Service) Sources(ctx context.Context, t accounting.ExportTemplate, translate export.Translator) ([]accounting.TemplateSource, error) {
	typ, err := s.typeOf(ctx, t)
	if err != nil {
		return nil, err
	}
	var out []accounting.TemplateSource
	for _, found := range s.newCatalogue(t, typ, translate).sources {
		out = append(out, found.TemplateSource)
	}
	return out, nil
}
