package exports

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/templates"
)

const (
	templatesPath      = "/api/v1/export/templates"
	actionSave         = "export.template_save"
	actionDelete       = "export.template_delete"
	templateParamAbout = "ID or name of an export template, or default for the readable default of the document type."
)

// Templates serves the API routes and pages of export templates.
type Templates struct {
	Service *templates.Service
	Types   func(context.Context) ([]doc.Type, error)
}

// Routes returns the routes of export templates. Downloads use the route of Routes.
func (h Templates) Routes() []api.Route {
	path := func(about string) []openapi.Parameter {
		return []openapi.Parameter{{Name: "template", In: openapi3.ParameterInPath, About: about, Schema: openapi3.NewStringSchema().WithMaxLength(1200)}}
	}
	id, language := path("ID of an export template."), api.Query{Name: "language", About: "Language of titles and default headings: en, de or fr."}
	unreviewed := api.Query{Name: "unreviewed", About: "If true, documents that wait for review are included.", Schema: openapi3.NewBoolSchema()}
	template := accounting.ExportTemplate{}
	return append([]api.Route{{
		Method: "GET", Path: templatesPath, Perm: auth.Read, Query: []api.Query{language},
		Summary: "List export templates", Answer: []accounting.ExportTemplate{}, Handle: h.list,
	}, {
		Method: "POST", Path: templatesPath, Perm: auth.Maintain, Action: actionSave, Status: http.StatusCreated,
		Summary: "Create an export template", Body: template, Answer: template, Handle: h.save,
	}, {
		Method: "POST", Path: templatesPath + "/preview", Perm: auth.Read, Query: append(api.Filters(), language, unreviewed),
		Summary: "Preview an export template", Body: template, Answer: accounting.TemplatePreview{}, Handle: h.preview,
	}, {
		Method: "GET", Path: templatesPath + "/:template", Perm: auth.Read, Params: path(templateParamAbout), Query: []api.Query{language},
		Summary: "Get an export template", Answer: template, Handle: h.get,
	}, {
		Method: "PUT", Path: templatesPath + "/:template", Perm: auth.Maintain, Action: actionSave, Params: id,
		Summary: "Replace an export template", Body: template, Answer: template, Handle: h.save,
	}, {
		Method: "DELETE", Path: templatesPath + "/:template", Perm: auth.Maintain, Action: actionDelete, Params: id, Status: http.StatusNoContent,
		Summary: "Delete an export template", Handle: func(r *api.Request) error {
			err := h.deleteAudited(r)
			if err == nil {
				r.SetStatus(http.StatusNoContent)
			}
			return err
		},
	}, {
		Method: "GET", Path: "/api/v1/export/sources", Perm: auth.Read, Query: []api.Query{
			{Name: "type", About: "Document type. Default: invoice.", Schema: openapi.PathSchema("type")},
			{Name: "rows", About: "Rows of the template: document, table, bill_lines or tax_rates."},
			{Name: "table", About: "Name of the table field whose rows the template exports."}, language,
		},
		Summary: "List the values that the columns of an export template can show", Answer: []accounting.TemplateSource{}, Handle: h.sources,
	}, {
		Method: "GET", Path: "/api/v1/export/omissions", Perm: auth.Read, Long: true, Query: exportParams(),
		Summary: "List the documents that an export with a template leaves out", Answer: accounting.TemplateReport{}, Handle: h.report,
	}}, h.pageRoutes()...)
}

// translator returns the translator for the language that the request asks for.
func translator(r *api.Request) func(group, word string) string {
	return r.LabelTranslator(r.Query("language"))
}

func (h Templates) list(r *api.Request) error {
	all, err := h.Service.List(r.Context(), translator(r))
	return respond(r, append([]accounting.ExportTemplate{}, all...), err)
}

func (h Templates) get(r *api.Request) error {
	name, err := r.Param("template")
	if err != nil {
		return err
	}
	t, err := h.Service.Find(r.Context(), name, "", translator(r))
	return respond(r, t, err)
}

func (h Templates) save(r *api.Request) error {
	t, err := h.saveAudited(r, r.RawParam("template"), *r.Input().(*accounting.ExportTemplate))
	if err == nil && r.Method() == http.MethodPost {
		r.SetHeader("Location", templatesPath+"/"+t.ID)
	}
	return respond(r, t, err)
}

// saveAudited stores a template and records its name in the request's audit event.
func (h Templates) saveAudited(r *api.Request, id string, t accounting.ExportTemplate) (accounting.ExportTemplate, error) {
	t, err := h.Service.Save(r.Context(), id, t, translator(r))
	if err == nil {
		r.SetAuditSubject(t.Name)
		r.SetAuditDetail(t.ID)
	}
	return t, err
}

// deleteAudited deletes the template in the path and records its name in the request's audit event.
func (h Templates) deleteAudited(r *api.Request) error {
	id := r.RawParam("template")
	if t, err := h.Service.Find(r.Context(), id, "", translator(r)); err == nil {
		r.SetAuditSubject(t.Name)
		r.SetAuditDetail(t.ID)
	}
	return h.Service.Delete(r.Context(), id, translator(r))
}

func (h Templates) sources(r *api.Request) error {
	t := accounting.ExportTemplate{Type: cmp.Or(r.Query("type"), doc.TypeBooked), Rows: accounting.TemplateRows(r.Query("rows")), Table: r.Query("table")}
	if t.Rows == "" && t.Table != "" {
		t.Rows = accounting.RowsTable
	}
	if _, err := h.Service.Find(r.Context(), templates.DefaultID(t.Type), "", translator(r)); doc.CodeOf(err) == doc.NotFound {
		return doc.Errorf(doc.NotFound, "there is no document type %q in your access scope", t.Type)
	}
	all, err := h.Service.Sources(r.Context(), t, translator(r))
	return respond(r, all, err)
}

func (h Templates) preview(r *api.Request) error {
	q, err := r.DocumentQuery()
	if err != nil {
		return err
	}
	p, err := h.previewTemplate(r, *r.Input().(*accounting.ExportTemplate), doc.Export{Query: q, All: true, Unreviewed: r.QueryBool("unreviewed")})
	return respond(r, p, err)
}

// previewTemplate returns the first rows of t for a selection, and records the documents as viewed.
func (h Templates) previewTemplate(r *api.Request, t accounting.ExportTemplate, selection doc.Export) (accounting.TemplatePreview, error) {
	t.Name = cmp.Or(strings.TrimSpace(t.Name), t.Type) // a draft needs no name yet
	x, err := h.Service.Prepare(r.Context(), t, translator(r))
	if err != nil {
		return accounting.TemplatePreview{}, err
	}
	d, err := h.Service.NewDownload(x, selection)
	if err != nil {
		return accounting.TemplatePreview{}, err
	}
	p, err := d.Preview(r.Context())
	r.AuditViews(p.Documents...)
	return p, err
}

// openDownload prepares the download that the query parameters of an export describe.
func (h Templates) openDownload(r *api.Request) (*templates.Download, error) {
	if r.Query("table") != "" || r.Query("after") != "" || r.QueryBool("readable") || r.QueryBool("complete") {
		return nil, doc.Errorf(doc.Invalid, "a template sets the layout of the file: omit table, after, readable and complete")
	}
	q, err := r.DocumentQuery()
	if err != nil {
		return nil, err
	}
	x, err := h.Service.Open(r.Context(), cmp.Or(r.Query("template"), "default"), q.Type, translator(r))
	if err != nil {
		return nil, err
	}
	if format := doc.ExportFormat(r.Query("format")); format != "" && format != x.Template.Format {
		return nil, doc.Errorf(doc.Invalid, "the template %q writes %s, not %s: omit the format", x.Template.Name, x.Template.Format, format)
	}
	return h.Service.NewDownload(x, doc.Export{
		Query: q, Sure: r.QueryBool("sure"), Unreviewed: r.QueryBool("unreviewed"), Bills: doc.Bills(r.Query("bills")), All: r.QueryBool("all"),
	})
}

// download streams the file of a template. Unless the caller allows omissions, it first checks that there are none.
func (h Templates) download(r *api.Request) error {
	d, err := h.openDownload(r)
	skip := r.QueryBool("skip")
	if err == nil && !skip {
		err = d.CheckComplete(r.Context())
	}
	if err != nil {
		return err
	}
	if templates.IsPosted(d.Template) {
		noteExported(r)
	}
	return r.Stream(d.Media, d.Name, func(ctx context.Context, w io.Writer) error { return d.Write(ctx, w, skip) })
}

func (h Templates) report(r *api.Request) error {
	d, err := h.openDownload(r)
	if err != nil {
		return err
	}
	report, err := d.Report(r.Context())
	return respond(r, report, err)
}
