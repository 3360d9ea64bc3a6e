// Package typedraft converts between a document type and the rows in which a user edits it, and drafts types from
// documents, lists of names and example JSON.
//
// A new type is defined by a JSON Schema. A type that is defined by fields, such as a built-in type, remains so. A type
// without a name has not been saved, so the names of its fields still follow their titles.
package typedraft

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// The kinds of a Row besides the values of doc.FieldType.
const (
	KindAuto  = ""                            // Infer chooses the kind; Apply takes it for text
	KindGroup = string(jsonschema.Group)      // an object whose properties are the row's children
	KindJSON  = string(jsonschema.Structured) // a value that only the schema can describe

	kindText   = string(doc.Text)
	kindChoice = string(doc.Choice)
	kindTable  = string(doc.Table)
)

// Row is a field, a column or a group.
type Row struct {
	// Key identifies the row within the type that Rows was called for. It is empty in a new row.
	Key         string   `json:"key"`
	Name        string   `json:"name"`
	Kind        string   `json:"kind"`
	Description string   `json:"description,omitempty"`
	Required    bool     `json:"required,omitempty"`
	Repeated    bool     `json:"repeated,omitempty"`
	Options     []string `json:"options,omitempty"`  // of a choice
	Children    []Row    `json:"children,omitempty"` // of a group or a table
	Labels      []string `json:"labels,omitempty"`
	Pattern     string   `json:"pattern,omitempty"`
	Hint        string   `json:"hint,omitempty"`
	// SkipReview reports that an unverified value does not send the document to review. Columns and groups ignore it.
	SkipReview bool `json:"skip_review,omitempty"`
	// Field and Pointer are the name and the pointer of the row's doc.FieldSpec. Apply ignores them.
	Field   string `json:"field,omitempty"`
	Pointer string `json:"pointer,omitempty"`
	// Property sets the JSON name. By default, a row keeps its JSON name, and a new row derives one from Name.
	Property string `json:"property,omitempty"`
	// CurrentProperty is the JSON name that Rows found, or empty if the row cannot have one. Apply ignores it.
	CurrentProperty string `json:"-"`
}

func (r Row) hasChildren() bool { return r.Kind == KindGroup || r.Kind == kindTable }

var scalarKinds = []doc.FieldType{
	doc.Text, doc.Money, doc.Date, doc.Number, doc.Identifier, doc.Name, doc.Address, doc.Percent, doc.Currency,
	doc.YesNo, doc.Choice, doc.IBAN, doc.VATID, doc.Country, doc.Email, doc.Phone, doc.Duration,
}

// Kinds returns the kinds that a user may choose for a field of t, or for a column.
func Kinds(t doc.Type, inTable bool) (kinds []string) {
	for _, kind := range scalarKinds {
		kinds = append(kinds, string(kind))
	}
	if usesSchema(t) {
		kinds = append(kinds, KindGroup)
	}
	if !inTable {
		kinds = append(kinds, kindTable)
	}
	return kinds
}

func usesSchema(t doc.Type) bool { return len(t.Schema) > 0 || len(t.Fields) == 0 && !t.OpenKeys }

// Rows returns the rows of t. Errors: Invalid.
func Rows(t doc.Type) ([]Row, error) {
	e, err := newEditor(t)
	return e.rows, err
}

// Apply returns t with the given rows, which are an edited result of Rows. It keeps all that rows cannot show, and the
// stored values of a saved type's fields. New rows without a name are ignored. Errors: Invalid.
func Apply(t doc.Type, rows []Row) (doc.Type, error) {
	edited, _, err := apply(t, rows)
	return edited, err
}

// apply is like Apply, and also returns the rows that it used, with their Field set.
func apply(t doc.Type, rows []Row) (doc.Type, []Row, error) {
	e, err := newEditor(t)
	if err != nil {
		return t, nil, err
	}
	if rows, err = e.clean(rows, map[string]bool{}, 0); err != nil {
		return t, nil, err
	}
	edited := t
	switch {
	case slices.EqualFunc(e.rows, rows, isSameRow):
		return t, e.rows, nil
	case len(rows) == 0:
		edited.Fields, edited.Schema, edited.Needed = nil, nil, nil
		return edited, nil, nil
	case usesSchema(t):
		edited.Schema, edited.Fields, err = e.editSchema(rows)
	default:
		edited, err = e.applyFields(t, rows)
	}
	if err == nil {
		err = setNeeded(&edited, leaves(rows))
	}
	if err == nil {
		err = named(edited).Validate()
	}
	if err != nil {
		return t, nil, err
	}
	return edited, rows, nil
}

// named returns t with a name, which validation and extraction require.
func named(t doc.Type) doc.Type {
	if t.Name == "" {
		t.Name = "draft"
	}
	return t
}

// editor holds a type before an edit.
type editor struct {
	base    doc.Type
	rows    []Row
	origins map[string]origin // by Row.Key
}

// origin is what a row was made from.
type origin struct {
	row      Row
	spec     doc.FieldSpec
	property jsonschema.Property
	derived  doc.FieldSpec // the field as the schema alone defines it
}

func newEditor(t doc.Type) (*editor, error) {
	e := &editor{base: t, origins: map[string]origin{}}
	if len(t.Schema) > 0 && len(t.Fields) > 0 {
		return e, e.loadSchema()
	}
	e.base.Schema, e.rows = nil, e.fieldRows(t.Fields, "")
	return e, nil
}

// Limits that bound the work on any input. Those of a valid type are lower.
const (
	maxRows  = 1000 // in one list
	maxDepth = 64
)

// clean returns a copy of rows without blank rows, and without what the kind of a row does not use. A row whose key is
// unknown or in seen becomes a new row.
func (e *editor) clean(rows []Row, seen map[string]bool, depth int) (out []Row, err error) {
	if len(rows) > maxRows || depth > maxDepth {
		return nil, doc.Errorf(doc.Invalid, "the type has too many fields: remove some")
	}
	for _, r := range rows {
		if isBlank(r) {
			continue
		}
		if _, ok := e.origins[r.Key]; !ok || seen[r.Key] {
			r.Key = ""
		}
		seen[r.Key] = true
		old := e.origins[r.Key].row
		r = cleanRow(r, old)
		if r.Children, err = e.clean(r.Children, seen, depth+1); err != nil {
			return nil, err
		}
		switch {
		case r.Name == "" && (r.Key == "" || old.Name != ""):
			return nil, doc.Errorf(doc.Invalid, "a field has no name: enter a name, or remove the field")
		case r.Key != "" && r.Property != "" && count(rows, func(o Row) bool { return e.propertyOf(o) == r.Property }) > 1:
			return nil, doc.Errorf(doc.Invalid, "two fields have the JSON name %q: choose another name", r.Property)
		case r.hasChildren() && len(r.Children) == 0 && (r.Kind != old.Kind || len(old.Children) > 0):
			return nil, doc.Errorf(doc.Invalid, "the table or group %q is empty: add a field to it", r.Name)
		case r.Kind != KindJSON && !slices.Contains(Kinds(e.base, false), r.Kind):
			return nil, doc.Errorf(doc.Invalid, "the field %q cannot have the format %q: choose another format", r.Name, r.Kind)
		}
		out = append(out, r)
	}
	return out, nil
}

func isBlank(r Row) bool {
	return r.Key == "" && strings.TrimSpace(r.Name) == "" &&
		!slices.ContainsFunc(r.Children, func(child Row) bool { return !isBlank(child) })
}

func cleanRow(r, old Row) Row {
	r.Name, r.Description = cleanText(r.Name, old.Name), cleanText(r.Description, old.Description)
	r.Labels, r.Options = cleanList(r.Labels, old.Labels), cleanList(r.Options, old.Options)
	if r.Property == old.CurrentProperty || r.Key != "" && old.CurrentProperty == "" {
		r.Property = ""
	}
	if r.Kind == KindAuto {
		r.Kind = kindText
	}
	if r.Kind != kindChoice {
		r.Options = nil
	}
	if r.hasChildren() {
		r.Repeated = false
	} else {
		r.Children = nil
	}
	return r
}

// cleanText returns text without surrounding spaces, or old if only its line breaks were lost, as in an HTML input.
func cleanText(text, old string) string {
	oneLine := strings.NewReplacer("\r", "", "\n", "")
	if text = strings.TrimSpace(text); oneLine.Replace(text) == oneLine.Replace(strings.TrimSpace(old)) {
		return old
	}
	return text
}

func cleanList(list, old []string) (out []string) {
	if slices.Equal(list, old) {
		return old
	}
	seen := map[string]bool{"": true}
	for _, text := range list {
		if text = strings.TrimSpace(text); !seen[text] {
			out, seen[text] = append(out, text), true
		}
	}
	return out
}

func isSameRow(a, b Row) bool {
	return a.Key == b.Key && a.Name == b.Name && a.Kind == b.Kind && a.Description == b.Description &&
		a.Required == b.Required && a.Repeated == b.Repeated && a.SkipReview == b.SkipReview &&
		a.Property == b.Property && a.Pattern == b.Pattern && a.Hint == b.Hint && slices.Equal(a.Labels, b.Labels) &&
		slices.Equal(a.Options, b.Options) && slices.EqualFunc(a.Children, b.Children, isSameRow)
}

// leaves returns the rows that have a field, with the children of groups in their place.
func leaves(rows []Row) (out []*Row) {
	for i := range rows {
		if rows[i].Kind == KindGroup {
			out = append(out, leaves(rows[i].Children)...)
		} else {
			out = append(out, &rows[i])
		}
	}
	return out
}

// setNeeded updates t.Needed from the rows of its fields. A field that enters the list may still be absent.
func setNeeded(t *doc.Type, rows []*Row) error {
	isNeeded := map[string]bool{}
	for _, r := range rows {
		if !r.SkipReview {
			isNeeded[r.Field] = true
		}
	}
	if len(isNeeded) == 0 {
		return doc.Errorf(doc.Invalid, "no field has “Review if unverified” ticked: tick at least one. "+
			"For less review, change the review setting on the tab “Settings”")
	}
	if len(t.Needed) == 0 && len(isNeeded) == len(rows) {
		return nil
	}
	t.Needed = slices.DeleteFunc(slices.Clone(t.Needed), func(name string) bool { return !isNeeded[name] })
	for i, f := range t.Fields {
		if isNeeded[f.Name] && !slices.Contains(t.Needed, f.Name) {
			t.Needed, t.Fields[i].Optional = append(t.Needed, f.Name), !f.Required
		}
	}
	return nil
}

// update sets *target to after if that differs from before.
func update[T comparable](target *T, before, after T) {
	if before != after {
		*target = after
	}
}
