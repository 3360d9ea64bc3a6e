package ui

import (
	"html/template"
	"maps"
	"net/url"
	"slices"
	"strings"
)

// The pages of export templates.
const (
	PageExportTemplateEdit = "export_template_edit"
	PageDownload           = "download"
)

// PanelExportTemplates is the template and the kind of the panel that lists the export templates.
const PanelExportTemplates = "export_templates"

// ExportTemplate is the summary of an export template.
type ExportTemplate struct {
	ID, Name, Type, Format, Notes string
	Columns                       int
	BuiltIn, Selected             bool
	Problem                       string // why the template cannot be used; empty if it can
}

// ExportTemplates is the data of the panel that lists the export templates.
type ExportTemplates struct {
	Selected     bool
	Own, BuiltIn []ExportTemplate
	TypeList     []Option
}

// TemplatePreview holds the first rows of a file, or the reason why there are none.
type TemplatePreview struct {
	Headings []string
	Rows     [][]string
	Omitted  ExportRows
	Problem  string
}

// TemplateEditor is the data of the page that edits an export template.
type TemplateEditor struct {
	Frame
	ID                                           string // empty for a new template
	Name, Type, TypeTitle, Format                string
	Destination, Notes, TaxCodes                 string
	BOM, NoHeadings, NoCreditNotes               bool
	MaxRows                                      int
	Rows, DateFormats, NumberFormats, Separators []Option
	Sources                                      []SourceGroup
	Columns                                      []TemplateColumn
	Preview                                      TemplatePreview
	PreviewOnly                                  bool   // render no form
	Back                                         string // the page to return to after saving
	Error                                        string
}

// SourceGroup holds the sources whose names have the same prefix.
type SourceGroup struct {
	Name    string
	Options []Option
}

// TemplateColumn is a column in the editor. Key is the metadata key if Source is "metadata.".
type TemplateColumn struct {
	Index                                 int
	Heading, Source, Key, Fallback, Value string
	Required, Unique                      bool
	MaxLength                             int
}

// NewColumn returns the column that the editor's script adds.
func (TemplateEditor) NewColumn() TemplateColumn { return TemplateColumn{} }

// SourceTitle returns the title of a source, or "" if the editor does not offer it.
func (e TemplateEditor) SourceTitle(name string) string {
	for _, group := range e.Sources {
		if i := slices.IndexFunc(group.Options, func(o Option) bool { return o.Value == name }); i >= 0 {
			return group.Options[i].Text
		}
	}
	return ""
}

// Download is the data of the page that exports the listed or selected documents with a template.
type Download struct {
	Frame
	Filters   url.Values // of the list; nil if IDs selects the documents
	IDs       []string
	Templates []ExportTemplate
	Template  *ExportTemplate // nil if no template suits the documents
	// AllFirst is set if the main download is the complete workbook, because the user has not chosen a template.
	AllFirst bool
	// OtherTypes is set if the list may also have documents of types that Template does not export.
	OtherTypes bool
	// Unreviewed is set if the user has chosen to include the documents that wait for review. Otherwise UnreviewedCount
	// is the number of documents that this choice would add.
	Unreviewed      bool
	UnreviewedCount int
	// All and ExportedCount are the same for the invoices that an export batch contains.
	All           bool
	ExportedCount int
	BillFiles
	Included int
	Omitted  ExportRows
	Preview  TemplatePreview
	Error    string
	Files    FilesForm
}

// FilesForm is the form that exports documents as a ZIP file of PDF, text or Markdown files.
type FilesForm struct {
	Format, Name string // Name is the pattern of the file names
	Placeholders string
	Error        string
}

// FileLink returns the address of the file. It allows omissions only if the page lists some.
func (d Download) FileLink() template.URL {
	query := d.selection()
	query.Set("template", d.Template.ID)
	query.Del("type") // the template sets it
	if d.Omitted.Count > 0 {
		query.Set("skip", "true")
	}
	return template.URL("/api/v1/export?" + query.Encode())
}

// PageLink returns the address of the page without its template.
func (d Download) PageLink() string { return "/download?" + d.selection().Encode() }

// AllFieldsLink returns the address of the complete workbook of all listed documents, of any type and in any state.
func (d Download) AllFieldsLink() template.URL {
	query := url.Values{"format": {"xlsx"}, "complete": {"true"}}
	maps.Copy(query, d.Filters)
	return template.URL("/api/v1/export?" + query.Encode())
}

// selection returns the query parameters that select the documents of the file.
func (d Download) selection() url.Values {
	query := url.Values{}
	maps.Copy(query, d.Filters)
	if d.Unreviewed {
		query.Set("unreviewed", "true")
	}
	if d.Bills != "" {
		query.Set("bills", d.Bills)
	}
	if d.All {
		query.Set("all", "true")
	}
	return query
}

// DownloadLink returns the address of the page that exports the list with a template.
func (d Documents) DownloadLink() template.URL {
	_, rawQuery, _ := strings.Cut(string(d.Export), "?")
	query, _ := url.ParseQuery(rawQuery) // the node has encoded it
	query.Del("format")
	query.Del("readable")
	return template.URL(strings.TrimSuffix("/download?"+query.Encode(), "?"))
}
