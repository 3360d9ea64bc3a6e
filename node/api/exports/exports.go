// Package exports serves the routes that export documents as files.
package exports

import (
	"cmp"
	"context"
	"io"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/ui"
)

// Exports generates export files.
type Exports interface {
	// Export prepares a file, and write produces its content. A human-readable export passes its labels through
	// translate. Errors: Invalid, NotFound (no such type).
	Export(ctx context.Context, export doc.Export, translate func(group, word string) string) (f doc.File, write func(context.Context, io.Writer) error, err error)
	// UBL returns a document as a UBL e-invoice. Errors: NotFound, Conflict (not processed yet), Invalid (not an
	// invoice, or a value is missing; the message names it).
	UBL(ctx context.Context, id doc.ID) ([]byte, error)
	// Datev returns a DATEV booking batch of invoices. Unless all is set, it leaves out those of earlier batches. Errors:
	// Invalid, listing what cannot be booked; TooLarge.
	Datev(ctx context.Context, q doc.Query, set doc.Datev, all bool) ([]byte, error)
}

// Routes returns the API routes for tabular, DATEV and UBL exports.
func Routes(exports Exports, service *templates.Service) []api.Route {
	return []api.Route{{
		Method: "GET", Path: "/api/v1/export", Perm: auth.Read, Sees: "document.export", Long: true, Media: exportMediaTypes(),
		Summary: "Export documents as " + exportTitles(),
		Query:   exportParams(),
		Handle: func(r *api.Request) error {
			if r.Query("template") != "" {
				return Templates{Service: service}.download(r)
			}
			q, err := r.DocumentQuery()
			if err != nil {
				return err
			}
			export := doc.Export{Format: doc.ExportFormat(r.Query("format")), Query: q, Table: r.Query("table"), After: doc.ID(r.Query("after")), Sure: r.Query("sure") == "true", Readable: r.Query("readable") == "true"}
			if r.QueryBool("complete") {
				export.Format = cmp.Or(export.Format, doc.ExportXLSX)
				b, err := service.NewCompleteWorkbook(r.Context(), export, r.LabelTranslator(r.Query("language")))
				if err != nil {
					return err
				}
				return r.Stream(b.Media, b.Name, b.Write)
			}
			if export.Format == "" {
				export.Format = doc.ExportCSV
			}
			f, write, err := exports.Export(r.Context(), export, r.LabelTranslator(r.Query("language")))
			if err != nil {
				return err
			}
			return r.Stream(f.Media, f.Name, write)
		},
	}, {
		Method: "POST", Path: "/api/v1/export/datev", Perm: auth.Read, Sees: "document.export", Media: "text/csv", Body: doc.Datev{}, Long: true,
		Summary: "Export invoices as DATEV bookings",
		Query:   append(api.Filters(), allParameter()),
		Handle: func(r *api.Request) error {
			q, err := r.DocumentQuery()
			if err != nil {
				return err
			}
			raw, err := exports.Datev(r.Context(), q, *r.Input().(*doc.Datev), r.QueryBool("all"))
			if err != nil {
				return err
			}
			noteExported(r)
			r.SetHeader("Content-Disposition", `attachment; filename="EXTF_Buchungsstapel.csv"`)
			return r.Send("text/csv; charset=windows-1252", raw)
		},
	}, {
		Method: "GET", Path: "/api/v1/documents/:id/ubl", Perm: auth.Read, Sees: "document.export", Media: "application/xml",
		Summary: "Export an invoice as a UBL e-invoice",
		Handle: func(r *api.Request) error {
			raw, err := exports.UBL(r.Context(), r.DocumentID())
			if err != nil {
				return err
			}
			r.SetHeader("Content-Disposition", `attachment; filename="`+string(r.DocumentID())+`.xml"`)
			return r.Send("application/xml", raw)
		},
	}}
}

// allParameter returns the parameter with which a download for accounting software repeats exported invoices.
func allParameter() api.Query {
	return api.Query{
		Name: "all", Schema: openapi3.NewBoolSchema(),
		About: "For DATEV and accounting templates: if true, invoices that an export batch for that system contains are included. Otherwise they are left out.",
	}
}

// noteExported states in the response's header that the download leaves out exported invoices, if it does.
func noteExported(r *api.Request) {
	if !r.QueryBool("all") {
		r.SetHeader("Recto-Note", "any invoices that an export batch contains are left out: add all=true to include them")
	}
}

// exportParams returns the query parameters of an export: the document list's filters and the format options.
func exportParams() []api.Query {
	formats := openapi3.NewStringSchema()
	for _, f := range doc.ExportFormats {
		formats.Enum = append(formats.Enum, string(f))
	}
	orders, languages := openapi3.NewStringSchema(), openapi3.NewStringSchema()
	for _, o := range doc.Orders {
		orders.Enum = append(orders.Enum, string(o))
	}
	for _, l := range ui.Languages {
		languages.Enum = append(languages.Enum, l)
	}
	return append(api.Filters(),
		api.Query{Name: "format", About: "File format. Default: csv.", Schema: formats},
		api.Query{Name: "template", About: templateParamAbout + " The template sets the format, the document type and the columns."},
		api.Query{Name: "skip", About: "With a template: if true, documents that it cannot represent are left out. Otherwise the request fails and names them.", Schema: openapi3.NewBoolSchema()},
		api.Query{Name: "unreviewed", About: "With a template: if true, documents that wait for review are included. Otherwise the file contains only finished documents, or those in the given state.", Schema: openapi3.NewBoolSchema()},
		api.Query{
			Name: "bills", Schema: openapi3.NewStringSchema().WithEnum(string(doc.BillsOpen), string(doc.BillsSettled), string(doc.BillsManual)),
			About: "With a template for Xero or QuickBooks: the open bills, those that are paid or debited, or those with another amount or account. " +
				"Without this parameter, only open bills count as bills that the template can represent.",
		},
		allParameter(),
		api.Query{Name: "table", About: "Name of a table field, such as line_items. The file then has one row per row of that table.", Schema: openapi3.NewStringSchema().WithPattern("^[a-z][a-z0-9_]{0,62}$")},
		api.Query{Name: "sure", About: "If true, unverified values are omitted. The column in_doubt still names their fields.", Schema: openapi3.NewBoolSchema()},
		api.Query{Name: "readable", About: "If true, the Excel file is laid out for people: translated headings, with supplier, number, dates and amounts first.", Schema: openapi3.NewBoolSchema()},
		api.Query{
			Name: "complete", Schema: openapi3.NewBoolSchema(),
			About: "If true, the file is a readable Excel workbook with a sheet for each selected type and each of its tables.",
		},
		api.Query{Name: "language", About: "Language of a readable file, or of a template's default headings. Default: the user's language or the Accept-Language header.", Schema: languages},
		api.Query{Name: "order", About: "Sort order of a readable file or one with a template. Other files are ordered by document ID.", Schema: orders},
		api.Query{Name: "after", About: "Resume the export after the document with this ID.", Schema: openapi3.NewStringSchema().WithPattern("^[0-9a-hj-km-np-tv-z]{26}$")},
	)
}
