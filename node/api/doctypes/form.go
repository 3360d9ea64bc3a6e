package doctypes

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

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
func typeFormView(t doc.Type) ui.TypeEdit {
	return ui.TypeEdit{
		Name: t.Name, Caption: t.Title, Keywords: strings.Join(t.Keywords, ", "), Checks: strings.Join(t.Checks, "\n"), TwoFrom: t.TwoFrom,
		Fields: fieldFormViews(t.Fields, "", t.Needs),
	}
}

// fieldFormViews converts fields to rows of the edit form. under is the key prefix of a table's columns; needs,
// which may be nil, reports whether a field is required for automatic approval.
func fieldFormViews(fields []doc.FieldSpec, under string, needs func(string) bool) []ui.FieldEdit {
	var out []ui.FieldEdit
	for i, f := range fields {
		key := under + strconv.Itoa(i)
		v := ui.FieldEdit{
			Key: key, Name: f.Name, Title: f.Title, Kinds: fieldTypeOptions(f.Type, under != ""), Table: f.Type == doc.Table,
			Required: f.Required, Needed: needs != nil && needs(f.Name), Repeated: f.Repeated, Labels: strings.Join(f.Labels, ", "), Pattern: f.Pattern, Hint: f.Hint,
		}
		if v.Title == "" {
			v.Title = titleFromName(f.Name)
		}
		if v.Table {
			v.Columns = fieldFormViews(f.Columns, key+".", nil)
		}
		out = append(out, v)
	}
	return out
}

// parseTypeForm builds a type from the submitted form. Whatever the form does not show, such as a field's aliases,
// is copied from base, and unedited labels are preserved exactly.
func parseTypeForm(v url.Values, base doc.Type) doc.Type {
	t := base
	t.Title = strings.TrimSpace(v.Get("title"))
	if t.Name == "" {
		t.Name = slug(t.Title, nil)
	}
	t.Keywords = parseWordList(v.Get("keywords"), base.Keywords)
	t.Checks = nil
	for _, line := range strings.Split(v.Get("checks"), "\n") {
		if line = strings.Join(strings.Fields(line), ""); line != "" {
			t.Checks = append(t.Checks, line)
		}
	}
	t.TwoFrom = strings.TrimSpace(v.Get("two_people_from"))
	var needed []string
	t.Fields, needed = parseFieldRows(v, "", base.Fields)
	switch t.Needed = needed; {
	case len(base.Needed) == 0 && len(needed) == len(t.Fields):
		t.Needed = nil // all fields, including those added later
	case slices.Equal(slices.Sorted(slices.Values(needed)), slices.Sorted(slices.Values(base.Needed))):
		t.Needed = base.Needed // keep the original order
	}
	return t
}

// maxFields bounds the fields that are read from a form. It exceeds the limit of a type, so that a form with too many
// fields is refused by validation and not cut short.
const maxFields = 1000

// parseFieldRows parses the form's field rows under a key prefix, taking hidden properties from base. It also
// returns the names of the fields required for automatic approval.
func parseFieldRows(v url.Values, under string, base []doc.FieldSpec) (out []doc.FieldSpec, needed []string) {
	taken := map[string]bool{}
	for i := range maxFields {
		at := "f." + under + strconv.Itoa(i) + "."
		title := strings.TrimSpace(v.Get(at + "title"))
		if !v.Has(at + "title") {
			break
		}
		if title == "" && v.Get(at+"was") == "" {
			continue // the empty row at the end
		}
		f := doc.FieldSpec{}
		if j := slices.IndexFunc(base, func(b doc.FieldSpec) bool { return b.Name == v.Get(at+"was") }); j >= 0 {
			f = base[j]
		}
		if f.Name == "" {
			f.Name = slug(title, taken)
		}
		taken[f.Name] = true
		if title != titleFromName(f.Name) || f.Title != "" {
			f.Title = title
		}
		f.Type = doc.FieldType(v.Get(at + "kind"))
		f.Labels = parseWordList(v.Get(at+"labels"), f.Labels)
		f.Required, f.Repeated, f.Pattern, f.Hint = v.Has(at+"required"), v.Has(at+"repeated"), strings.TrimSpace(v.Get(at+"pattern")), strings.TrimSpace(v.Get(at+"hint"))
		f.Optional = f.Optional && !f.Required
		if v.Has(at + "needed") {
			needed = append(needed, f.Name)
		}
		columns, _ := parseFieldRows(v, under+strconv.Itoa(i)+".", f.Columns)
		if f.Columns = columns; f.Type != doc.Table {
			f.Columns = nil
		} else if len(columns) == 0 {
			f.Columns = []doc.FieldSpec{{Name: "description", Type: doc.Text}}
		}
		out = append(out, f)
	}
	return out, needed
}

// parseWordList splits typed at commas and line breaks, dropping duplicates. If typed is just the unedited
// rendering of before, it returns before.
func parseWordList(typed string, before []string) []string {
	typed = strings.ReplaceAll(typed, "\r\n", "\n")
	if typed == strings.Join(before, ", ") {
		return before
	}
	var out []string
	for _, w := range strings.FieldsFunc(typed, func(r rune) bool { return r == ',' || r == '\n' }) {
		if w = strings.TrimSpace(w); w != "" && !slices.Contains(out, w) {
			out = append(out, w)
		}
	}
	return out
}

var nonNameChars = regexp.MustCompile(`[^a-z0-9]+`)

var asciiReplacer = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "é", "e", "è", "e", "ê", "e", "à", "a", "â", "a", "ç", "c", "ô", "o", "î", "i", "û", "u")

// slug derives a snake_case ASCII identifier from title, adding a numeric suffix if the name is in taken.
func slug(title string, taken map[string]bool) string {
	s := strings.Trim(nonNameChars.ReplaceAllString(asciiReplacer.Replace(strings.ToLower(title)), "_"), "_")
	if s == "" || s[0] < 'a' {
		s = strings.TrimSuffix("x_"+s, "_")
	}
	s = s[:min(len(s), 60)]
	name := s
	for i := 2; taken[name]; i++ {
		name = fmt.Sprintf("%s_%d", s, i)
	}
	return name
}

var checkTermPattern = regexp.MustCompile(`^([a-z][a-z0-9_]*)\??$`)

// validateSumChecks returns an error if one of the type's sum checks is malformed or names a field that is not an
// amount.
func validateSumChecks(t doc.Type) error {
	for _, c := range t.Checks {
		left, right, ok := strings.Cut(strings.Replace(c, "~=", "=", 1), "=")
		if !ok {
			return doc.Errorf(doc.Invalid, "check %q: write a sum of fields, such as net+tax=total", c)
		}
		for _, name := range append(strings.FieldsFunc(left, func(r rune) bool { return r == '+' || r == '-' }), right) {
			m := checkTermPattern.FindStringSubmatch(name)
			if m == nil {
				return doc.Errorf(doc.Invalid, "check %q: %q is not a valid field name", c, name)
			}
			if f, ok := t.Field(m[1]); !ok || f.Type != doc.Money {
				return doc.Errorf(doc.Invalid, "check %q: there is no amount called %q", c, m[1])
			}
		}
	}
	return nil
}
