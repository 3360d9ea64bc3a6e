package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

const templatesPath = prefix + "/export/templates"

// ExportTemplates returns the built-in and the stored export templates.
func (c *Client) ExportTemplates(ctx context.Context) ([]accounting.ExportTemplate, error) {
	var out []accounting.ExportTemplate
	err := c.get(ctx, templatesPath, nil, &out)
	return out, err
}

// ExportTemplate returns the export template with the given ID or name.
func (c *Client) ExportTemplate(ctx context.Context, name string) (accounting.ExportTemplate, error) {
	var out accounting.ExportTemplate
	err := c.get(ctx, templatesPath+"/"+segment(name), nil, &out)
	return out, err
}

// SaveExportTemplate replaces the template with the ID of t, or adds t if it has no ID. It returns the stored template.
func (c *Client) SaveExportTemplate(ctx context.Context, t accounting.ExportTemplate) (accounting.ExportTemplate, error) {
	method, path := http.MethodPost, templatesPath
	if t.ID != "" {
		method, path = http.MethodPut, path+"/"+segment(t.ID)
	}
	var out accounting.ExportTemplate
	err := c.send(ctx, method, path, t, &out)
	return out, err
}

// DeleteExportTemplate deletes the stored template with the given ID. Its batches remain.
func (c *Client) DeleteExportTemplate(ctx context.Context, id string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: templatesPath + "/" + segment(id)}, nil)
}

// TemplateSources returns the values that the columns of t can show. Only the type, rows and table of t matter.
func (c *Client) TemplateSources(ctx context.Context, t accounting.ExportTemplate) ([]accounting.TemplateSource, error) {
	query := url.Values{}
	for name, value := range map[string]string{"type": t.Type, "rows": string(t.Rows), "table": t.Table} {
		if value != "" {
			query.Set(name, value)
		}
	}
	var out []accounting.TemplateSource
	err := c.get(ctx, prefix+"/export/sources", query, &out)
	return out, err
}

// ExportWithTemplate is like Export, but uses the template with the given ID or name. The caller must close the result. If the
// template cannot represent a document, the error has the detail accounting.DetailOmissions, unless skip is set.
func (c *Client) ExportWithTemplate(ctx context.Context, req doc.Export, template string, skip bool) (io.ReadCloser, error) {
	if err := checkSelection(req); err != nil {
		return nil, err
	}
	query := exportQuery(req)
	query.Set("template", template)
	if skip {
		query.Set("skip", "true")
	}
	res, err := c.open(ctx, request{method: http.MethodGet, path: prefix + "/export", query: query})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// TemplateOmissions returns the documents that ExportWithTemplate leaves out for the same arguments.
func (c *Client) TemplateOmissions(ctx context.Context, req doc.Export, template string) (accounting.TemplateReport, error) {
	if err := checkSelection(req); err != nil {
		return accounting.TemplateReport{}, err
	}
	query := exportQuery(req)
	query.Set("template", template)
	var out accounting.TemplateReport
	err := c.get(ctx, prefix+"/export/omissions", query, &out)
	return out, err
}
