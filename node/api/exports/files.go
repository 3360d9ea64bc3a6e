package exports

import (
	"cmp"
	"context"
	"io"
	"path"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/export/files"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/ui"
)

// Files serves documents as searchable PDF, text and Markdown files.
type Files struct {
	Service files.Service
	// Templates renders the download page, which has the form of this export.
	Templates Templates
}

// Routes returns the routes that download one document, or an archive of several.
func (h Files) Routes() []api.Route {
	formats := openapi3.NewStringSchema()
	for _, f := range rendition.Formats() {
		formats.Enum = append(formats.Enum, string(f))
	}
	format := api.Query{Name: "format", About: "File format: a searchable PDF, plain text or Markdown. Default: pdf.", Schema: formats}
	name := func(fallback string) api.Query {
		return api.Query{Name: "name", About: "Pattern of the file name. A placeholder is the name of a field in braces, {metadata.KEY}, or one of " +
			filename.Placeholders() + ". Default: " + fallback + "."}
	}
	return []api.Route{{
		Method: "GET", Path: "/api/v1/documents/:id/file", Perm: auth.Read, Sees: "document.download", Long: true, Handle: h.download,
		Summary: "Download a document as a searchable PDF, as text or as Markdown", Media: "application/pdf, text/plain, text/markdown",
		Query: []api.Query{format, name(filename.ByOriginal)},
	}, {
		Method: "GET", Path: "/api/v1/export/files", Perm: auth.Read, Sees: "document.export", Long: true, Handle: h.exportListed,
		Summary: "Export documents as an archive of searchable PDF, text or Markdown files", Media: "application/zip, application/x-tar",
		Query: append(api.Filters(), format, name(filename.ByValues), api.Query{
			Name: "archive", Schema: openapi3.NewStringSchema().WithEnum("zip", "tar"),
			About: "Format of the archive. If documents are left out, its last file is " + files.ReportName + ", which lists them. Default: zip.",
		}, api.Query{Name: "after", About: "Resume the export after the document with this ID.", Schema: openapi.PathSchema("id")}),
	}, {
		Method: "GET", Path: "/documents/:id/file", Perm: auth.Read, Sees: "document.download", Page: true, Long: true, Handle: h.download,
		Summary: "Download a document as a searchable PDF, as text or as Markdown",
	}, {
		Method: "GET", Path: "/download/files", Perm: auth.Read, Sees: "document.export", Page: true, Long: true, Handle: h.exportListedFromPage,
		Summary: "Export the listed documents as a ZIP file",
	}, {
		Method: "POST", Path: "/many/download/files", Perm: auth.Read, Sees: "document.export", Page: true, Long: true, Handle: h.exportTicked,
		Summary: "Export the selected documents as a ZIP file",
	}}
}

// parseOptions returns an export with the format and the pattern in the parameters that get returns.
func (h Files) parseOptions(r *api.Request, get func(string) string, defaultPattern string) (export files.Export, err error) {
	if export.Format, err = rendition.ParseFormat(cmp.Or(get("format"), string(rendition.PDF))); err != nil {
		return export, err
	}
	r.SetAuditDetail(string(export.Format))
	export.Pattern, err = h.Service.ParsePattern(r.Context(), cmp.Or(get("name"), defaultPattern), export.Format)
	return export, err
}

// download sends the file of the document in the path. Like an original, the file is never run as part of this site.
func (h Files) download(r *api.Request) error {
	export, err := h.parseOptions(r, r.Query, filename.ByOriginal)
	if err != nil {
		return err
	}
	ctx, cancel := r.WhileConnected(r.Context())
	defer cancel()
	f, err := h.Service.Open(ctx, r.DocumentID(), export.Format)
	if err != nil {
		return err
	}
	r.SetHeader("Content-Type", export.Format.ContentType())
	r.SetHeader("Content-Security-Policy", "default-src 'none'; sandbox")
	name := path.Base(export.Pattern.Name(f.Record))
	if f.Info.Decrypted && r.Query("name") == "" { // a browser shows no header
		name = strings.TrimSuffix(name, ".pdf") + ".decrypted.pdf"
	}
	if f.Info.Note != "" {
		r.SetHeader("Recto-Note", f.Info.Note)
	}
	r.SetDownloadName(name)
	r.SendReader(struct {
		io.Reader
		io.Closer
	}{io.NewSectionReader(f, 0, f.Size()), f}, f.Size())
	return nil
}

// parseListed returns the export of the documents that the request's filters select.
func (h Files) parseListed(r *api.Request) (files.Export, error) {
	export, err := h.parseOptions(r, r.Query, filename.ByValues)
	if err != nil {
		return export, err
	}
	export.After = doc.ID(r.Query("after"))
	if export.Query, err = r.DocumentQuery(); err == nil {
		err = export.Query.Validate()
	}
	return export, err
}

func (h Files) exportListed(r *api.Request) error {
	export, err := h.parseListed(r)
	if err != nil {
		return err
	}
	return h.streamArchive(r, export)
}

// exportListedFromPage is like exportListed, but shows the form again if its input is invalid.
func (h Files) exportListedFromPage(r *api.Request) error {
	export, err := h.parseListed(r)
	if doc.CodeOf(err) == doc.Invalid {
		return h.Templates.renderListDownload(r, ui.FilesForm{Format: r.Query("format"), Name: r.Query("name"), Error: r.ShowError(err)})
	}
	if err != nil {
		return err
	}
	return h.streamArchive(r, export)
}

// exportTicked streams the files of the documents that are ticked in the list.
func (h Files) exportTicked(r *api.Request) error {
	_, selection, err := parseTicked(r)
	if err != nil {
		return err
	}
	form, _ := r.Form() // parseTicked has read it
	export, err := h.parseOptions(r, form.Get, filename.ByValues)
	if doc.CodeOf(err) == doc.Invalid {
		return h.Templates.renderSelectionDownload(r, ui.FilesForm{Format: form.Get("format"), Name: form.Get("name"), Error: r.ShowError(err)})
	}
	if err != nil {
		return err
	}
	export.IDs = selection.IDs
	for _, id := range export.IDs {
		if _, err := h.Service.Documents.Get(r.Context(), id); err != nil {
			r.AuditFailure(id, err)
		}
	}
	return h.streamArchive(r, export)
}

// streamArchive sends the files of export as an archive.
func (h Files) streamArchive(r *api.Request, export files.Export) error {
	export.Audit, export.Explain = r.DownloadAuditor(), r.ErrorExplainer()
	media, name, newArchive := "application/zip", "documents.zip", files.NewZIP
	if r.Query("archive") == "tar" {
		media, name, newArchive = "application/x-tar", "documents.tar", files.NewTar
	}
	return r.Stream(media, name, func(ctx context.Context, w io.Writer) error { return h.Service.Write(ctx, newArchive(w), export) })
}

// withDefaults returns form with the default pattern, unless it has one, and with the list of placeholders.
func withDefaults(r *api.Request, form ui.FilesForm) ui.FilesForm {
	if !r.Frame("").HasInvoices() {
		form.Name, form.Placeholders = cmp.Or(form.Name, "{date} {type} {number}"), strings.Replace(filename.Placeholders(), "{supplier} ", "", 1)
		return form
	}
	form.Name, form.Placeholders = cmp.Or(form.Name, filename.ByValues), filename.Placeholders()
	return form
}
