package exports

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/batches"
	"github.com/recto-edge/recto/node/export/templates"
)

const (
	batchesPath  = "/api/v1/export/batches"
	actionCreate = "export.create"
)

// Batches serves the API routes and pages of numbered export batches.
type Batches struct {
	Service   *batches.Service
	Templates *templates.Service
	// DisplayName returns the name of a user or API key, such as "anna" for "user:anna".
	DisplayName func(principal string) string
}

// Routes returns the routes of export batches. The service checks that the access scope covers the type of a batch.
func (h Batches) Routes() []api.Route {
	filters := slices.DeleteFunc(api.Filters(), func(q api.Query) bool { return q.Name == "state" })
	for i, q := range filters {
		if q.Name == "type" {
			filters[i].About = "Document type of the batch. Default: the type of the template, or else invoice."
		}
	}
	number := []openapi.Parameter{{Name: "batch", In: openapi3.ParameterInPath, About: "Number of an export batch.", Schema: openapi3.NewIntegerSchema().WithMin(1)}}
	return []api.Route{{
		Method: "POST", Path: batchesPath + "/preview", Perm: auth.Read, Long: true, Query: filters,
		Summary: "Preview an export batch", Body: accounting.BatchRequest{}, Answer: accounting.BatchPreview{}, Handle: h.preview,
	}, {
		Method: "POST", Path: batchesPath, Perm: auth.Review, Action: actionCreate, Long: true, Query: filters, Status: http.StatusCreated,
		Summary: "Create an export batch", Body: accounting.BatchRequest{}, Answer: accounting.BatchDetails{}, Handle: h.create,
	}, {
		Method: "GET", Path: batchesPath, Perm: auth.Read,
		Summary: "List export batches", Answer: []accounting.Batch{}, Handle: func(r *api.Request) error {
			all, err := h.Service.List(r.Context())
			return respond(r, all, err)
		},
	}, {
		Method: "GET", Path: batchesPath + "/:batch", Perm: auth.Read, Long: true, Params: number,
		Summary: "Get an export batch with its documents and warnings", Answer: accounting.BatchDetails{}, Handle: func(r *api.Request) error {
			b, err := h.Service.Get(r.Context(), batchNumber(r))
			return respond(r, b, err)
		},
	}, {
		Method: "GET", Path: batchesPath + "/:batch/file", Perm: auth.Read, Sees: "export.download", Long: true, Params: number,
		Summary: "Download the file of an export batch", Media: exportMediaTypes(), Handle: h.download,
	}, {
		Method: "GET", Path: "/api/v1/documents/:id/exports", Perm: auth.Read,
		Summary: "List the export batches that contain a document", Answer: []accounting.ExportMark{}, Handle: func(r *api.Request) error {
			marks, err := h.Service.Marks(r.Context(), r.DocumentID())
			return respond(r, marks, err)
		},
	}, {
		Method: "POST", Path: "/api/v1/export/datev/omissions", Perm: auth.Read, Long: true, Query: append(api.Filters(), allParameter()),
		Summary: "List the invoices that a DATEV export leaves out", Body: doc.Datev{}, Answer: []accounting.Omission{}, Handle: h.datevOmissions,
	},
		{Method: "GET", Path: "/exports", Perm: auth.Read, Page: true, Long: true, Summary: "Preview and list export batches", Handle: h.listPage},
		{Method: "POST", Path: "/exports", Perm: auth.Review, Page: true, Long: true, Action: actionCreate,
			Summary: "Create an export batch", Handle: h.createFromPage},
		{Method: "GET", Path: "/exports/:batch", Perm: auth.Read, Page: true, Long: true, Summary: "Show an export batch", Handle: h.batchPage},
	}
}

// respond sends v as JSON, unless err is set.
func respond(r *api.Request, v any, err error) error {
	if err != nil {
		return err
	}
	return r.JSON(v)
}

// batchNumber returns the batch number in the path. An invalid number yields 0, which no batch has.
func batchNumber(r *api.Request) int {
	n, err := strconv.Atoi(r.RawParam("batch"))
	if err != nil {
		return 0
	}
	return n
}

func (h Batches) preview(r *api.Request) error {
	q, err := r.DocumentQuery()
	if err != nil {
		return err
	}
	req := *r.Input().(*accounting.BatchRequest)
	req.Language = cmp.Or(req.Language, r.Language())
	p, err := h.Service.Preview(r.Context(), q, req)
	return respond(r, p, err)
}

func (h Batches) create(r *api.Request) error {
	q, err := r.DocumentQuery()
	if err != nil {
		return err
	}
	b, err := h.createAudited(r, q, *r.Input().(*accounting.BatchRequest))
	if err == nil {
		r.SetHeader("Location", batchesPath+"/"+strconv.Itoa(b.Number))
	}
	return respond(r, b, err)
}

// createAudited creates a batch and records its number and the digest of its file in the request's audit event.
func (h Batches) createAudited(r *api.Request, q doc.Query, req accounting.BatchRequest) (accounting.BatchDetails, error) {
	req.Language = cmp.Or(req.Language, r.Language())
	b, err := h.Service.Create(r.Context(), q, req, r.Principal().String())
	if err == nil {
		r.SetAuditSubject(strconv.Itoa(b.Number))
		r.SetAuditDetail(b.FileName + " sha256:" + b.SHA256)
	}
	return b, err
}

func (h Batches) download(r *api.Request) error {
	b, file, err := h.Service.Open(r.Context(), batchNumber(r))
	if err != nil {
		return err
	}
	r.SetHeader("Content-Type", batches.MediaType(b.Format))
	r.SetDownloadName(b.FileName)
	r.SendReader(file, b.Size)
	return nil
}

func (h Batches) datevOmissions(r *api.Request) error {
	q, err := r.DocumentQuery()
	if err != nil {
		return err
	}
	omitted, err := h.Service.DatevOmissions(r.Context(), q, *r.Input().(*doc.Datev), r.QueryBool("all"))
	return respond(r, omitted, err)
}
