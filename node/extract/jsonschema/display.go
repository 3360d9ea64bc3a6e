package jsonschema

import (
	"cmp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Titles replaces the stored names and JSON pointers of fields with the titles that people know.
type Titles struct {
	Fields []doc.FieldSpec
	Of     func(doc.FieldSpec) string
}

// At returns the title of the field, or of the table and its column, that has the value at pointer, or "".
func (t Titles) At(pointer string) (title string) {
	for _, spec := range t.Fields {
		rest, ok := strings.CutPrefix(pointer+"/", cmp.Or(spec.Pointer, "/"+spec.Name)+"/")
		if !ok {
			continue
		}
		title = t.Of(spec)
		_, cell, _ := strings.Cut(rest, "/") // after the row's number
		if column := (Titles{spec.Columns, t.Of}).At("/" + cell); column != "" {
			title += ": " + column
		}
	}
	return title
}

// InWarning returns a warning that starts with a field's name, as in "seller_name: …", with its title instead.
func (t Titles) InWarning(warning string) string {
	name, rest, found := strings.Cut(warning, ": ")
	if spec, ok := (doc.Type{Fields: t.Fields}).Field(name); found && ok {
		return t.Of(spec) + ": " + rest
	}
	return warning
}
