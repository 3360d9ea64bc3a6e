package templates

import (
	"cmp"
	"embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/types"
)

//go:embed builtin/*.json
var builtInFiles embed.FS

// defaultName stands for the default template of any type.
const defaultName = "default"

// DefaultID returns the ID of the default template of a document type.
func DefaultID(docType string) string { return defaultName + "-" + docType }

// builtIn returns the default templates of types, those of invoices first, followed by the templates for other systems.
func builtIn(types []doc.Type, translate export.Translator) ([]accounting.ExportTemplate, error) {
	files, err := readBuiltIn()
	if err != nil {
		return nil, err
	}
	var out []accounting.ExportTemplate
	for _, typ := range types {
		i := slices.IndexFunc(files, func(t accounting.ExportTemplate) bool { return t.ID == DefaultID(typ.Name) })
		defaults := deriveDefaults(typ, translate)
		if i >= 0 { // an admin may have removed fields from a built-in type
			defaults[0].Columns = slices.DeleteFunc(files[i].Columns, func(c accounting.TemplateColumn) bool { return !hasSource(typ, c.Source) })
			files = slices.Delete(files, i, i+1)
		}
		if typ.Name == doc.TypeBooked {
			out = append(defaults, out...)
		} else {
			out = append(out, defaults...)
		}
	}
	for _, t := range files {
		if !strings.HasPrefix(t.ID, defaultName) {
			t.Notes = translate("template_notes", t.ID)
			out = append(out, t)
		}
	}
	return out, nil
}

// readBuiltIn decodes the files of the built-in templates. The name of a file is the ID of its template.
func readBuiltIn() ([]accounting.ExportTemplate, error) {
	entries, err := builtInFiles.ReadDir("builtin")
	if err != nil {
		return nil, err
	}
	out := make([]accounting.ExportTemplate, len(entries))
	for i, entry := range entries {
		raw, err := builtInFiles.ReadFile("builtin/" + entry.Name())
		if err == nil {
			err = json.Unmarshal(raw, &out[i])
		}
		if err != nil {
			return nil, fmt.Errorf("read the built-in template %s: %w", entry.Name(), err)
		}
		out[i].ID, out[i].BuiltIn = strings.TrimSuffix(entry.Name(), ".json"), true
	}
	return out, nil
}

// hasSource reports whether typ has the source with the given name, in a template with one row for each document.
func hasSource(typ doc.Type, name string) bool {
	c := catalogue{translate: func(_, word string) string { return word }}
	c.addFields(typ)
	c.addProperties(typ, nil)
	_, ok := c.find(name)
	return ok
}

// deriveDefaults returns an Excel template with a column for each field of typ, and one for each of its tables.
func deriveDefaults(typ doc.Type, translate export.Translator) []accounting.ExportTemplate {
	c := catalogue{translate: translate}
	title := []rune(strings.Join(strings.Fields(translate("title", cmp.Or(typ.Title, typ.Name))), " "))
	base := accounting.ExportTemplate{
		ID: DefaultID(typ.Name), BuiltIn: true, Name: string(title[:min(len(title), maxName/2)]), Type: typ.Name,
		Format: doc.ExportXLSX, Rows: accounting.RowsDocument,
	}
	var fields, keys []string
	for _, f := range typ.Fields {
		if f.Type != doc.Table {
			fields = append(fields, sourceOf(typ, f, fieldPrefix, signedPrefix))
		}
	}
	for _, fact := range []string{"vendor", "number", "issued_on"} {
		for _, name := range doc.FactFields(fact) {
			if slices.Contains(fields, fieldPrefix+name) {
				keys = append(keys, fieldPrefix+name)
				break
			}
		}
	}
	if len(keys) < 2 {
		keys = fields[:min(len(fields), 3)]
	}
	out := []accounting.ExportTemplate{base}
	if typ.OpenKeys {
		fields = append(slices.Clone(fields), documentPrefix+"other_values")
	}
	out[0].Columns = columnsOf(fields, currencyFor(typ.Fields, fields), []string{"document.status", "document.received_on", "document.file"},
		unitSources(unitPrefix, typ.Fields), defaultVerdictSources(typ))
	for _, table := range typ.Fields {
		if table.Type != doc.Table {
			continue
		}
		t, name := base, []rune(base.Name+": "+strings.Join(strings.Fields(c.title(table)), " "))
		t.ID, t.Name, t.Rows, t.Table = base.ID+"-"+table.Name, string(name[:min(len(name), maxName)]), accounting.RowsTable, table.Name
		t.Columns = columnsOf(keys, tableSources(typ, table), currencyFor(table.Columns, keys), []string{"document.status", "document.file"},
			unitSources(rowUnitPrefix, table.Columns), []string{unverifiedCellsSource}, defaultVerdictSources(typ))
		out = append(out, t)
	}
	return out
}

// tableSources returns a source for each column of a table of typ.
func tableSources(typ doc.Type, table doc.FieldSpec) (out []string) {
	for _, f := range table.Columns {
		out = append(out, withPrintedUnit(f, sourceOf(typ, f, rowPrefix, signedRowPrefix)))
	}
	return out
}

// withPrintedUnit returns the source that shows the column f to people: source, unless that is the code of a unit.
func withPrintedUnit(f doc.FieldSpec, source string) string {
	if hasUnitCode(f) {
		return printedUnitSource
	}
	return source
}

// unitSources returns a source for the unit of each number among specs.
func unitSources(prefix string, specs []doc.FieldSpec) (out []string) {
	for _, f := range types.FieldsWithUnits(specs) {
		out = append(out, prefix+f.Name)
	}
	return out
}

// sourceOf returns the name of the source for f, which has signedPrefix if f is an amount that a credit note negates.
func sourceOf(typ doc.Type, f doc.FieldSpec, prefix, signedPrefix string) string {
	if export.CellKindOf(f) == export.Money && hasCreditNotes(typ) {
		return signedPrefix + f.Name
	}
	return prefix + f.Name
}

// currencyFor returns the source of the currency if specs has an amount and sources does not yet include the currency.
func currencyFor(specs []doc.FieldSpec, sources []string) []string {
	if !slices.ContainsFunc(specs, func(f doc.FieldSpec) bool { return f.Type == doc.Money }) || slices.Contains(sources, fieldPrefix+"currency") {
		return nil
	}
	return []string{documentPrefix + "currency"}
}

func columnsOf(sources ...[]string) []accounting.TemplateColumn {
	var out []accounting.TemplateColumn
	for _, name := range slices.Concat(sources...) {
		out = append(out, accounting.TemplateColumn{Source: name})
	}
	return out[:min(len(out), MaxColumns)]
}
