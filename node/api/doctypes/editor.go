package doctypes

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/typedraft"
	"github.com/recto-edge/recto/node/result/preview"
	"github.com/recto-edge/recto/ui"
)

const (
	editorPath          = "/new-type"
	maxOfferedDocuments = 12
	maxExamplesPerType  = 12
)

// Documents provides the stored documents on which a type is previewed.
type Documents interface {
	List(ctx context.Context, q doc.Query) (doc.List, error)
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Retry reprocesses a document.
	Retry(ctx context.Context, id doc.ID, o api.RetryOptions) (doc.Record, error)
}

// Updater applies a saved type to stored documents.
type Updater interface {
	// Reprocess reprocesses the waiting documents that may be of the type, and returns their number.
	Reprocess(ctx context.Context, typeName, by string, except ...doc.ID) (int, error)
	// FindLosses returns the values that documents would lose if draft replaced the stored type of its name.
	FindLosses(ctx context.Context, draft doc.Type) ([]typechange.Loss, error)
	// EstimateUpdate counts the documents that an earlier revision of the type has read.
	EstimateUpdate(ctx context.Context, typeName string) (preview.Update, error)
	// UpdateDocuments reprocesses those documents in the background.
	UpdateDocuments(ctx context.Context, typeName, by string) (int, error)
}

// Editor serves the page on which a document type is tried, created and edited.
//
// The node keeps no drafts. The page's script sends the draft, and the file if it needs a preview, with each request.
// Each response is the whole page, from which the script takes the parts that have changed.
type Editor struct {
	Types     Types
	Documents Documents
	Updater   Updater
	Settings  api.TypeSettings // may be nil
	DraftType func(context.Context, typedraft.Request) (typedraft.Draft, error)
	HasModel  func() bool
	Permit    func(auth.Principal) error // returns Forbidden if the caller may not try a type
	Preview   func(context.Context, preview.Request) (preview.Outcome, error)
	// Admit receives files, and calls run within the limits of POST /extract.
	Admit func(r *api.Request, files Files, run PreviewFunc) error
}

// Routes returns the routes of the page.
func (e Editor) Routes() []api.Route {
	routes := []api.Route{
		{
			Method: "GET", Path: "/try", Perm: auth.Submit, Summary: "Redirect to the type editor",
			Handle: func(r *api.Request) error { return r.Redirect(editorPath) },
		},
		{Method: "GET", Path: editorPath, Perm: auth.Submit, Summary: "Open the editor for a new type", Handle: e.open},
		{Method: "GET", Path: "/types/:type/edit", Perm: auth.TypesWrite, Long: true, Summary: "Edit a type", Handle: e.open},
		{
			Method: "POST", Path: editorPath + "/preview", Perm: auth.Submit, Action: "document.extract", Long: true,
			Summary: "Preview an unsaved document type", Handle: showingErrors(e.previewDraft),
		},
		{
			Method: "POST", Path: editorPath, Perm: auth.TypesWrite, Action: "type.put",
			Summary: "Save a new document type", Handle: showingErrors(e.save),
		},
		{
			Method: "POST", Path: "/types/:type/edit", Perm: auth.TypesWrite, Long: true, Action: "type.put",
			Summary: "Save a document type", Handle: showingErrors(e.save),
		},
		{
			Method: "POST", Path: "/types/:type/update", Perm: auth.TypesWrite, Long: true, Action: "document.retry",
			Summary: "Update the documents of a type", Handle: showingErrors(e.updateDocuments),
		},
	}
	for i := range routes {
		routes[i].Page = true
	}
	return routes
}

// showingErrors returns a handler that renders the view that fill has filled in, or fill's error.
func showingErrors(fill func(*api.Request, *ui.TypeEdit) error) func(*api.Request) error {
	return func(r *api.Request) error {
		view := ui.TypeEdit{Frame: r.Frame("")}
		if err := r.Audit(fill(r, &view)); doc.CodeOf(err) == doc.Internal {
			return err
		} else if err != nil {
			view.Error = r.ShowError(err)
		}
		return r.Render(ui.PageTypeEdit, view)
	}
}

// open renders the editor with the type in the path, or with an empty draft.
func (e Editor) open(r *api.Request) error {
	err := e.Permit(r.Principal())
	if err != nil {
		return err
	}
	var t doc.Type
	view := ui.TypeEdit{Frame: r.Frame(menuSection), HasModel: e.HasModel()}
	if name := r.RawParam("type"); name != "" {
		if t, err = e.Types.Get(r.Context(), name); err != nil {
			return err
		}
		e.showSaved(r, &view, t, r.QueryBool("updating"))
	}
	if view.Documents, err = e.offerDocuments(r, t.Name); err != nil {
		return err
	}
	if err := showDraft(&view, t, nil); err != nil {
		return err
	}
	return r.Render(ui.PageTypeEdit, view)
}

// offerDocuments lists the examples that the URL names, and then the latest documents of a type, or of all types.
func (e Editor) offerDocuments(r *api.Request, typeName string) ([]ui.ExampleDocument, error) {
	if !r.Principal().May(auth.Read) {
		return nil, nil
	}
	var out []ui.ExampleDocument
	isListed := func(id doc.ID) bool {
		return slices.ContainsFunc(out, func(d ui.ExampleDocument) bool { return d.ID == string(id) })
	}
	parameters := []string{"from"}
	for i := range maxExamplesPerType {
		parameters = append(parameters, "d"+strconv.Itoa(i))
	}
	for _, parameter := range parameters {
		if id := doc.ID(r.Query(parameter)); id.Valid() && !isListed(id) {
			rec, err := e.Documents.Get(r.Context(), id)
			if err != nil {
				return nil, err
			}
			out = append(out, ui.ExampleDocument{ID: string(id), Name: rec.Name, IsExample: true})
		}
	}
	latest, err := e.Documents.List(r.Context(), doc.Query{Type: typeName, Limit: maxOfferedDocuments})
	for _, d := range latest.Documents {
		if d.Pages > 0 && !isListed(d.ID) {
			out = append(out, ui.ExampleDocument{ID: string(d.ID), Name: d.Name, HasNoType: d.Type == genericType})
		}
	}
	return out, err
}

// estimateTimeout is how long opening a page waits for the estimate of an update, which reads all documents of the type.
const estimateTimeout = 3 * time.Second

// showSaved adds to view what only a stored type has. Unless waits is set, it leaves a slow estimate to a later request
// of the editor's script.
func (e Editor) showSaved(r *api.Request, view *ui.TypeEdit, t doc.Type, waits bool) {
	view.Name, view.StoredVersion, view.Update = t.Name, t.Version(), estimateUpdate(r, e.Updater, t.Name, waits)
}

// estimateUpdate describes the outdated documents of a type. Unless waits is set, it gives up after estimateTimeout.
func estimateUpdate(r *api.Request, updater Updater, typeName string, waits bool) ui.TypeUpdate {
	ctx := r.Context()
	if !waits {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, estimateTimeout)
		defer cancel()
	}
	update, err := updater.EstimateUpdate(ctx, typeName)
	if ctx.Err() != nil {
		return ui.TypeUpdate{IsPending: true}
	} else if err != nil {
		return ui.TypeUpdate{Error: r.ErrorMessage(err)}
	}
	if update.IsRunning || r.QueryBool("updating") && update.InProgress > 0 { // new uploads alone are not an update
		update.IsRunning, update.Documents = true, update.Documents+update.InProgress
	}
	return ui.TypeUpdate{
		Documents: update.Documents, Approved: update.Approved, Requests: update.Requests,
		Cost: formatCost(update.Micros, update.Currency), IsRunning: update.IsRunning, Losses: lossViews(update.Losses),
	}
}

// showDraft adds the definition of t to view. found is nil if there is no preview.
func showDraft(view *ui.TypeEdit, t doc.Type, found *foundValues) error {
	if types.IsCustom(t) {
		t.Kind = t.EffectiveKind() // editing the fields must not change the kind that the page shows
		view.TypeKind = string(t.Kind)
	}
	rows, err := typedraft.Rows(t)
	if err != nil {
		return err
	}
	var draft strings.Builder
	encoder := json.NewEncoder(&draft)
	encoder.SetEscapeHTML(false) // would change the text of the schema
	if err := encoder.Encode(t); err != nil {
		return fmt.Errorf("encode the draft: %w", err)
	}
	view.Draft, view.Schema, view.Caption = draft.String(), typedraft.JSON(t), cmp.Or(t.Title, titleFromName(t.Name))
	view.Keywords, view.Equations = strings.Join(t.Keywords, ", "), strings.Join(t.Checks, "\n")
	view.OnRequest, view.AlwaysAsk, view.Instructions = t.OnRequest, t.AlwaysAsk, t.Instructions
	view.IsDefinedByFields = len(t.Schema) == 0 && len(t.Fields) > 0
	view.LearnsFromModel = !view.IsDefinedByFields || types.IsCustom(t)
	for _, f := range t.Fields {
		if f.Type == doc.Money {
			view.Amounts = append(view.Amounts, f.Name)
		}
	}
	view.Blank = ui.FieldRow{JSON: "{}", Kinds: typedraft.Kinds(t, false)}
	view.Rows, err = rowViews(t, rows, "", found)
	return err
}

// rowViews converts rows of the grid. table is the name of the table that contains the rows, or empty.
func rowViews(t doc.Type, rows []typedraft.Row, table string, found *foundValues) ([]ui.FieldRow, error) {
	var out []ui.FieldRow
	for _, row := range rows {
		view := ui.FieldRow{
			Name: row.Name, Field: row.Field, Kind: row.Kind, Kinds: typedraft.Kinds(t, table != ""),
			Property: row.CurrentProperty, Description: row.Description, Options: strings.Join(row.Options, "\n"),
			Labels: strings.Join(row.Labels, "\n"), Pattern: row.Pattern, Hint: row.Hint,
			Required: row.Required, Repeated: row.Repeated, SkipReview: row.SkipReview,
			IsColumn: table != "", IsTranslated: len(t.Schema) == 0, RenamesColumns: len(t.Schema) == 0,
		}
		if !slices.Contains(view.Kinds, row.Kind) {
			view.Kinds = append(slices.Clone(view.Kinds), row.Kind)
		}
		if found != nil && row.Field != "" {
			view.Value = found.describe(row, table)
		}
		children, parent := row.Children, table
		if row.Kind == string(doc.Table) {
			parent = cmp.Or(table, row.Field)
		}
		row.Children = nil
		encoded, err := json.Marshal(row)
		if err != nil {
			return nil, fmt.Errorf("encode a field: %w", err)
		}
		view.JSON = string(encoded)
		if view.Children, err = rowViews(t, children, parent, found); err != nil {
			return nil, err
		}
		out = append(out, view)
	}
	return out, nil
}

// formatCost returns an amount with its currency, or "" for zero.
func formatCost(micros int64, currency string) string {
	if micros == 0 {
		return ""
	}
	return budget.FormatMicros(micros) + " " + currency
}
