package doctypes

import (
	"encoding/json"
	"errors"
	"io"
	"iter"
	"mime"
	"mime/multipart"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/typedraft"
)

const (
	maxFormSize = 8 * jsonschema.MaxSize // the draft, its fields and its rows each repeat the schema
	kindNames   = "names"                // of a row whose name is the text of an "Add fields" box

	maxProposalDocuments = 5
	maxGridDocuments     = 50
)

// Files yields the uploaded files of a request. Each must be read before the next.
type Files = iter.Seq2[io.Reader, error]

func noFiles(func(io.Reader, error) bool) {}

// editorForm is what the editor's script sends.
type editorForm struct {
	Draft doc.Type `json:"draft"` // as last rendered
	// Settings, Rows and Schema are the edits since then. Each is absent if it is unchanged.
	Settings json.RawMessage `json:"settings"` // members of doc.Type, such as its title
	Rows     []typedraft.Row `json:"rows"`
	Schema   *string         `json:"schema"`

	Document    doc.ID                  `json:"document"` // a stored document to preview
	Sample      bool                    `json:"sample"`   // preview the sample
	Propose     bool                    `json:"propose"`  // replace the fields with those that the document suggests
	UseModel    bool                    `json:"use_model"`
	Description *string                 `json:"description"` // if present, a model drafts the fields
	Clicked     map[string]clickedValue `json:"clicked"`     // values clicked in the document, by the name of their row

	Others []doc.ID `json:"others"` // further stored documents from which fields are proposed
	// Chosen lists the rows of the grid of documents. The row with the ID Shown gets the values of this preview.
	Chosen       []struct{ ID, Name string } `json:"chosen"`
	Shown        string                      `json:"shown"`
	WithoutPages bool                        `json:"without_pages"`

	// Renamed and Discard are the user's decisions on lost values, by typechange.Loss.Path.
	Renamed map[string]string `json:"renamed"`
	Discard []string          `json:"discard"`

	Version  string           `json:"version"`  // of the stored type that saving may replace
	Examples []doc.ID         `json:"examples"` // documents that get a new type when it is saved
	Places   []doc.FieldPlace `json:"places"`   // that saving adds to the type
}

var errEditorForm = doc.Errorf(doc.Invalid, "the form is not encoded correctly")

// readEditorForm reads a JSON body, or a multipart body with the JSON and then files.
func readEditorForm(r *api.Request) (form editorForm, files Files, err error) {
	decode := func(from io.Reader) error {
		if json.NewDecoder(io.LimitReader(from, maxFormSize)).Decode(&form) != nil ||
			len(form.Others) >= maxProposalDocuments || len(form.Chosen) > maxGridDocuments {
			return errEditorForm
		}
		return nil
	}
	_, params, err := mime.ParseMediaType(r.Header("Content-Type"))
	if err != nil || params["boundary"] == "" {
		err = decode(r.Body())
		return form, noFiles, err
	}
	parts := multipart.NewReader(r.Body(), params["boundary"])
	part, err := parts.NextRawPart()
	if err != nil || decode(part) != nil {
		return form, nil, errEditorForm
	}
	return form, func(yield func(io.Reader, error) bool) {
		for n := len(form.Others); ; n++ {
			switch part, err := parts.NextRawPart(); {
			case errors.Is(err, io.EOF) && !r.BodyTruncated():
			case err != nil:
				yield(nil, r.UploadError(err))
			case n == maxProposalDocuments:
				yield(nil, errEditorForm)
			case yield(part, nil):
				continue
			}
			return
		}
	}, nil
}

// apply returns the draft with the user's edits. example, which may be nil, is called if new rows need their kinds.
func (f editorForm) apply(example func() (typedraft.Example, error)) (doc.Type, error) {
	t, err := f.withSettings(f.Draft)
	if err != nil {
		return t, err
	}
	if f.Schema != nil {
		if t, err = typedraft.FromJSON(t, *f.Schema); err != nil {
			return t, err
		}
		return f.withSettings(t)
	}
	if f.Rows == nil {
		return t, nil
	}
	rows, needsKinds := expandNames(f.Rows)
	if needsKinds && example != nil {
		ex, err := example()
		if err != nil {
			return t, err
		}
		if rows, err = typedraft.Infer(t, rows, ex); err != nil {
			return t, err
		}
	}
	edited, err := typedraft.Apply(t, rows)
	if err != nil {
		return edited, err
	}
	return edited, refuseSameNames(t, edited)
}

// refuseSameNames returns Invalid if the edit from before to after gives two fields of one list the same displayed name.
// Their stored names differ, so the type itself is valid, and a type that was imported that way stays editable.
func refuseSameNames(before, after doc.Type) error {
	former, _ := typedraft.Rows(before) // the edit has read both
	rows, _ := typedraft.Rows(after)
	allowed := findSameNames(former)
	for _, name := range findSameNames(rows) {
		if !slices.Contains(allowed, name) {
			return doc.Errorf(doc.Invalid, "two fields have the name %q: choose another name", name)
		}
	}
	return nil
}

// findSameNames returns the names that an earlier row of the same list also has, regardless of case.
func findSameNames(rows []typedraft.Row) (names []string) {
	seen := map[string]bool{}
	for _, row := range rows {
		key := strings.ToLower(row.Name)
		if seen[key] {
			names = append(names, row.Name)
		}
		seen[key], names = true, append(names, findSameNames(row.Children)...)
	}
	return names
}

// withSettings returns t with the edited settings, and with the name of the draft.
func (f editorForm) withSettings(t doc.Type) (doc.Type, error) {
	if len(f.Settings) > 0 && json.Unmarshal(f.Settings, &t) != nil {
		return t, errEditorForm
	}
	t.Name = f.Draft.Name
	return t, nil
}

// expandNames replaces each list of names with its rows, and reports whether any row still needs a kind.
func expandNames(rows []typedraft.Row) (out []typedraft.Row, needsKinds bool) {
	for _, row := range rows {
		if row.Kind == kindNames {
			out, needsKinds = append(out, typedraft.Names(row.Name)...), true
			continue
		}
		children, childNeedsKind := expandNames(row.Children)
		row.Children = children
		out, needsKinds = append(out, row), needsKinds || childNeedsKind || row.Kind == typedraft.KindAuto
	}
	return out, needsKinds
}
