package typedraft

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// fieldRows returns the rows of a type that is defined by fields. table is the key of the enclosing table, or "".
func (e *editor) fieldRows(specs []doc.FieldSpec, table string) (rows []Row) {
	for _, f := range specs {
		r := e.rowOf(f, table != "")
		r.Key = table + "/" + f.Name
		if e.canRenameFields() {
			r.CurrentProperty = f.Name
		}
		r.Children = e.fieldRows(f.Columns, r.Key)
		if options := optionsOf(f.Pattern); f.Type == doc.Choice && options != nil {
			r.Options, r.Pattern = options, ""
		}
		rows, e.origins[r.Key] = append(rows, r), origin{row: r, spec: f}
	}
	return rows
}

func (e *editor) rowOf(f doc.FieldSpec, isColumn bool) Row {
	return Row{
		Name: cmp.Or(f.Title, titleOf(f.Name)), Kind: string(f.Type), Description: f.Description,
		Required: f.Required, Repeated: f.Repeated, Labels: slices.Clone(f.Labels), Pattern: f.Pattern, Hint: f.Hint,
		SkipReview: !isColumn && !e.base.RequiresVerified(f.Name), Field: f.Name, Pointer: f.Pointer,
	}
}

// editFields returns the fields or columns for rows, and sets each row's Field.
func (e *editor) editFields(rows []Row) (specs []doc.FieldSpec) {
	for _, r := range rows {
		f, old := e.origins[r.Key].spec, e.origins[r.Key].row
		update(&f.Title, old.Name, r.Name)
		f.Type, f.Description, f.Repeated = doc.FieldType(r.Kind), r.Description, r.Repeated
		f.Pattern = cmp.Or(patternOf(r.Options), r.Pattern)
		f.Required, f.Columns = r.Required, e.editFields(r.Children)
		applySettings(&f, old, r)
		if r.Key == "" && len(f.Labels) == 0 {
			f.Labels = []string{strings.ReplaceAll(r.Name, "_", " ")}
		}
		if r.Key != "" && r.Property != "" {
			f.Name, f.Title = r.Property, r.Name
		}
		specs = append(specs, f)
	}
	nameFields(specs, func(i int) string { return e.reservedNames(rows).take(NameOf(rows[i].Name)) })
	for i := range rows {
		rows[i].Field = specs[i].Name
	}
	return specs
}

// applySettings copies to f the edited settings that no schema states.
func applySettings(f *doc.FieldSpec, old, r Row) {
	if !slices.Equal(old.Labels, r.Labels) {
		f.Labels = r.Labels
	}
	f.Hint, f.Optional = r.Hint, f.Optional && !f.Required
}

const optionsPrefix, optionsSuffix = "(?i)^(", ")$"

// patternOf returns the pattern that holds the options of a field without a schema.
func patternOf(options []string) string {
	if len(options) == 0 {
		return ""
	}
	quoted := make([]string, len(options))
	for i, option := range options {
		quoted[i] = regexp.QuoteMeta(option)
	}
	return optionsPrefix + strings.Join(quoted, "|") + optionsSuffix
}

var (
	quotedOption = regexp.MustCompile(`(?:\\.|[^|\\])+`)
	escape       = regexp.MustCompile(`\\(.)`)
)

// optionsOf is the inverse of patternOf. It returns nil for any other pattern.
func optionsOf(pattern string) (options []string) {
	list := strings.TrimSuffix(strings.TrimPrefix(pattern, optionsPrefix), optionsSuffix)
	for _, quoted := range quotedOption.FindAllString(list, -1) {
		options = append(options, escape.ReplaceAllString(quoted, "$1"))
	}
	if patternOf(options) != pattern {
		return nil
	}
	return options
}
