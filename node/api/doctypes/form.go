package doctypes

import (
	"cmp"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// fieldTypes lists the field types in the order in which the form offers them.
var fieldTypes = []doc.FieldType{
	doc.Text, doc.Money, doc.Date, doc.Number, doc.Identifier, doc.Name, doc.Address, doc.Percent, doc.Currency,
	doc.YesNo, doc.Choice, doc.IBAN, doc.VATID, doc.Country, doc.Email, doc.Phone, doc.Duration, doc.Table,
}

// fieldTypeOptions returns the options of the field type selector. Inside a table, the table type is omitted.
func fieldTypeOptions(selected doc.FieldType, inTable bool) []ui.Option {
	var out []ui.Option
	for _, k := range fieldTypes {
		if k != doc.Table || !inTable {
			out = append(out, ui.Option{Value: string(k), Selected: k == selected})
		}
	}
	return out
}

// typeFormView converts a type to the view model of its edit form.
func typeFormView(docType doc.Type) ui.TypeEdit {
	return ui.TypeEdit{
		Name: docType.Name, Caption: docType.Title, Keywords: strings.Join(docType.Keywords, ", "), Checks: strings.Join(docType.Checks, "\n"),
		Imported: len(docType.Schema) > 0, OnRequest: docType.OnRequest,
		LearnsFromModel: len(docType.Schema) > 0 || types.IsCustom(docType), AlwaysAsk: docType.AlwaysAsk,
		Fields: fieldFormViews(docType.Fields, "", func(name string) bool { return !isNothingNeeded(docType) && docType.RequiresVerified(name) }),
	}
}

// fieldFormViews converts a document type's fields to rows of the edit form. Each row's key is keyPrefix plus its
// index. keyPrefix is "" for top-level fields and, for example, "2." for the columns of field 2. isNeeded reports
// whether the named field is required for automatic approval, and may be nil.
func fieldFormViews(fields []doc.FieldSpec, keyPrefix string, isNeeded func(string) bool) []ui.FieldEdit {
	var out []ui.FieldEdit
	for i, f := range fields {
		key := keyPrefix + strconv.Itoa(i)
		view := ui.FieldEdit{
			Key: key, Name: f.Name, Title: f.Title, Kinds: fieldTypeOptions(f.Type, keyPrefix != ""), Table: f.Type == doc.Table,
			Required: f.Required, Needed: isNeeded != nil && isNeeded(f.Name), Repeated: f.Repeated, Labels: strings.Join(f.Labels, ", "), Pattern: f.Pattern, Hint: f.Hint,
		}
		if view.Title == "" {
			view.Title = titleFromName(f.Name)
		}
		view.Description, view.KeepName = f.Description, f.Name != slug(view.Title, nil)
		if view.Table {
			view.Columns = fieldFormViews(f.Columns, key+".", nil)
		}
		out = append(out, view)
	}
	return out
}

// parseTypeForm builds a document type from the submitted edit form. base is the type before the edit. Properties
// that the form has no input for, such as a field's aliases, are copied from base. Labels that the user did not
// edit are preserved exactly.
func parseTypeForm(form url.Values, base doc.Type) doc.Type {
	t := base
	t.Title = submittedTitle(form, "title")
	if t.Name == "" {
		t.Name = slug(t.Title, nil)
	}
	t.Keywords = parseWordList(form.Get("keywords"), base.Keywords)
	t.OnRequest, t.AlwaysAsk, t.Checks = form.Has("on_request"), form.Has("always_ask"), nil
	for _, line := range strings.Split(form.Get("checks"), "\n") {
		if line = strings.Join(strings.Fields(line), ""); line != "" {
			t.Checks = append(t.Checks, line)
		}
	}
	var needed []string
	t.Fields, needed = parseFieldRows(form, "", base.Fields)
	switch t.Needed = needed; {
	case len(base.Needed) == 0 && len(needed) == len(t.Fields):
		t.Needed = nil // all fields, including those added later
	case len(needed) == 0 && len(t.Fields) > 0:
		t.Needed = []string{} // nil would mean all fields; see validateNeeded
	case slices.Equal(slices.Sorted(slices.Values(needed)), slices.Sorted(slices.Values(base.Needed))):
		t.Needed = base.Needed // keep the original order
	}
	return t
}

// isNothingNeeded reports whether the user has unticked "Review if unverified" for every field of the draft.
func isNothingNeeded(draft doc.Type) bool { return draft.Needed != nil && len(draft.Needed) == 0 }

// validateNeeded returns an error if no field of the draft is required for automatic approval.
func validateNeeded(draft doc.Type) error {
	if !isNothingNeeded(draft) {
		return nil
	}
	return doc.Errorf(doc.Invalid,
		"no field has “Review if unverified” ticked: tick at least one. For less review, change the review setting under “Accuracy and review”")
}

// submittedTitle returns the title in the form input with the given name. The form shows built-in titles in the user's
// language. If the user did not edit the translation, submittedTitle returns the stored title.
func submittedTitle(form url.Values, name string) string {
	title := strings.TrimSpace(form.Get(name))
	if form.Has(name+"_stored") && title == form.Get(name+"_shown") {
		return form.Get(name + "_stored")
	}
	return title
}

// maxFields bounds the fields that are read from a form. It exceeds the limit of a type, so that a form with too many
// fields is refused by validation and not cut short.
const maxFields = 1000

// parseFieldRows reads a document type's field definitions from the submitted edit form. keyPrefix is "" for
// top-level fields and, for example, "2." for the columns of field 2. base holds the fields before the edit, and
// supplies the properties that the form has no input for. needed lists the names of the fields required for
// automatic approval.
func parseFieldRows(form url.Values, keyPrefix string, base []doc.FieldSpec) (out []doc.FieldSpec, needed []string) {
	taken := map[string]bool{}
	for i := range maxFields {
		position := "f." + keyPrefix + strconv.Itoa(i) + "."
		title := submittedTitle(form, position+"title")
		if !form.Has(position + "title") {
			break
		}
		if title == "" && form.Get(position+"was") == "" || keyPrefix == "" && isUnticked(form, i) {
			continue // the empty row at the end, or an unwanted field
		}
		f := doc.FieldSpec{}
		if j := slices.IndexFunc(base, func(b doc.FieldSpec) bool { return b.Name == form.Get(position+"was") }); j >= 0 {
			f = base[j]
		}
		if f.Name == "" { // a field from a JSON Schema keeps the name of its property
			f.Name = slug(cmp.Or(form.Get(position+"name"), title), taken)
		}
		if form.Has(position + "description") {
			if text := form.Get(position + "description"); !slices.Equal(strings.Fields(text), strings.Fields(f.Description)) {
				f.Description = strings.TrimSpace(text)
			}
		}
		taken[f.Name] = true
		if title != titleFromName(f.Name) || f.Title != "" {
			f.Title = title
		}
		f.Type = doc.FieldType(form.Get(position + "kind"))
		f.Labels = parseWordList(form.Get(position+"labels"), f.Labels)
		f.Required, f.Repeated, f.Pattern, f.Hint = form.Has(position+"required"), form.Has(position+"repeated"), strings.TrimSpace(form.Get(position+"pattern")), strings.TrimSpace(form.Get(position+"hint"))
		f.Optional = f.Optional && !f.Required
		if form.Has(position + "needed") {
			needed = append(needed, f.Name)
		}
		columns, _ := parseFieldRows(form, keyPrefix+strconv.Itoa(i)+".", f.Columns)
		if f.Columns = columns; f.Type != doc.Table {
			f.Columns = nil
		} else if len(columns) == 0 {
			f.Columns = []doc.FieldSpec{{Name: "description", Type: doc.Text}}
		}
		out = append(out, f)
	}
	return out, needed
}

// parseWordList splits the text of a form input at commas and line breaks, and drops duplicates. before is the
// list that the input was pre-filled with. If the user did not change the text, before is returned as it is.
func parseWordList(input string, before []string) []string {
	input = strings.ReplaceAll(input, "\r\n", "\n")
	if input == strings.Join(before, ", ") {
		return before
	}
	var out []string
	for _, w := range strings.FieldsFunc(input, func(r rune) bool { return r == ',' || r == '\n' }) {
		if w = strings.TrimSpace(w); w != "" && !slices.Contains(out, w) {
			out = append(out, w)
		}
	}
	return out
}

// slug derives a snake_case ASCII identifier from title, adding a numeric suffix if the name is in taken.
func slug(title string, taken map[string]bool) string {
	s := cmp.Or(types.NameOf(title), "x")
	name := s
	for i := 2; taken[name]; i++ {
		name = fmt.Sprintf("%s_%d", s, i)
	}
	return name
}

var checkTermPattern = regexp.MustCompile(`^([a-z][a-z0-9_]*)\??$`)

// validateSumChecks returns an error if one of the type's sum checks is malformed or names a field that is not an
// amount.
func validateSumChecks(docType doc.Type) error {
	for _, c := range docType.Checks {
		left, right, ok := strings.Cut(strings.Replace(c, "~=", "=", 1), "=")
		if !ok {
			return doc.Errorf(doc.Invalid, "check %q: write a sum of fields, such as net+tax=total", c)
		}
		for _, name := range append(strings.FieldsFunc(left, func(r rune) bool { return r == '+' || r == '-' }), right) {
			if isMoneyColumn(docType, name) {
				continue
			}
			m := checkTermPattern.FindStringSubmatch(name)
			if m == nil {
				return doc.Errorf(doc.Invalid, "check %q: %q is not a valid field name", c, name)
			}
			if f, ok := docType.Field(m[1]); !ok || f.Type != doc.Money {
				return doc.Errorf(doc.Invalid, "check %q: there is no amount called %q", c, m[1])
			}
		}
	}
	return nil
}

// isMoneyColumn reports whether a term of a check, such as "rows.amount", names a column of amounts in docType.
func isMoneyColumn(docType doc.Type, term string) bool {
	name, column, _ := strings.Cut(term, ".")
	table, _ := docType.Field(name)
	return slices.ContainsFunc(table.Columns, func(c doc.FieldSpec) bool { return c.Name == column && c.Type == doc.Money })
}
