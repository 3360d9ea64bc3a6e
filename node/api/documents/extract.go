package documents

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
)

// Limits of the API call that extracts a file with a schema.
const (
	maxExtractions    = 64 // in progress on one node
	extractionTimeout = 30 * time.Minute
)

// Spool is a temporary file that is gone once it is closed.
type Spool interface {
	io.WriteCloser
	io.ReaderAt
}

// Extractor serves the API call that extracts a file with a JSON Schema and stores nothing.
type Extractor struct {
	// Extract returns the content of file as the type t. from has the channel and the sender. If show is not nil,
	// Extract calls it with the images of the first pages that have values.
	Extract func(ctx context.Context, file *io.SectionReader, t doc.Type, from doc.Arrival, show func(PageImage)) (doc.Extraction, error)
	Permit  func(auth.Principal) error // returns Forbidden if the caller may not use the call
	Spool   func() (Spool, error)
}

// Routes returns the API route of the call, and the routes of the page that tries a schema. They share their limits.
func (e Extractor) Routes() []api.Route {
	part := func(description string) *openapi3.Schema {
		schema := openapi3.NewStringSchema().WithFormat("binary")
		schema.Description = description
		return schema
	}
	form := openapi3.NewObjectSchema().WithRequired([]string{"file", "schema"}).
		WithProperty("file", part("The document.")).
		WithProperty("schema", part("The JSON Schema, as a file or as text, up to 1 MB."))
	form.Description = "A document, and the schema to whose shape it is extracted."
	running := make(chan struct{}, maxExtractions)
	return append(tryPage{e, running}.routes(), api.Route{
		Method: "POST", Path: api.Prefix + "/extract", Perm: auth.Submit, Of: api.ScopeAny, Action: "document.extract", Long: true,
		Summary: "Extract a file with a JSON Schema", Upload: fiber.MIMEMultipartForm, Form: form, Answer: doc.Extraction{},
		Query: []api.Query{
			{Name: "strict", About: "Respond with the status 422 if the result is incomplete or has a doubt.", Schema: openapi3.NewBoolSchema()},
			{Name: "fail_unchecked", About: "Like strict, but also if a value cannot be checked.", Schema: openapi3.NewBoolSchema()},
		},
		OtherResponses: []openapi.Response{
			{Status: fiber.StatusUnprocessableEntity, About: "The result fails strict or fail_unchecked.", Body: doc.Extraction{}},
		},
		Handle: func(c *api.Request) error {
			out, err := e.extract(c, running, (*extractionForm).receive, nil)
			if err != nil {
				return err
			}
			if c.QueryBool("strict") && jsonschema.FailsStrict(out) ||
				c.QueryBool("fail_unchecked") && jsonschema.FailsUnchecked(out) {
				c.SetStatus(fiber.StatusUnprocessableEntity)
			}
			return c.JSON(out)
		},
	})
}

// extract returns the content of a form's file in the shape of the form's schema. running has a slot for each extraction
// in progress, receive reads the form, and show is as for Extractor.Extract.
func (e Extractor) extract(
	c *api.Request, running chan struct{}, receive func(*extractionForm, *api.Request) error, show func(PageImage),
) (out doc.Extraction, err error) {
	if err := e.Permit(c.Principal()); err != nil {
		return out, err
	}
	select {
	case running <- struct{}{}:
		defer func() { <-running }()
	default:
		return out, doc.Errorf(doc.Unavailable, "this node is too busy to read the file: retry later")
	}
	spool, err := e.Spool()
	if err != nil {
		return out, err
	}
	defer func() { _ = spool.Close() }() // it was only read since the upload
	form := extractionForm{spool: spool}
	if err := receive(&form, c); err != nil {
		return out, err
	}
	c.SetAuditSubject(string(form.id))
	ctx, cancel := context.WithTimeout(c.DetachedContext(), extractionTimeout)
	defer cancel()
	ctx, stop := c.WhileConnected(ctx) // nobody could fetch the result later
	defer stop()
	out, err = e.Extract(ctx, form.file, *form.schema, doc.Arrival{Channel: channelHTTP, Sender: c.Principal().String()}, show)
	if err == nil {
		c.SetAuditDetail(fmt.Sprintf("type %s, pages %d, LLM requests %d", out.DetectedType, out.Pages, out.Usage.Questions))
	}
	return out, err
}

// extractionForm holds the parts of a request, which may come in any order.
type extractionForm struct {
	spool  Spool
	file   *io.SectionReader
	id     doc.ID // that the file would have as a document
	schema *doc.Type
}

// errExtractionForm is the error for any other body than a form with one file and one schema.
var errExtractionForm = doc.Errorf(doc.Invalid, "send a form with one part file and one part schema, as with curl -F file=@FILE -F schema=@SCHEMA")

// receive reads the whole form.
func (f *extractionForm) receive(c *api.Request) error {
	media, params, err := mime.ParseMediaType(c.Header(fiber.HeaderContentType))
	if err != nil || media != fiber.MIMEMultipartForm || params["boundary"] == "" {
		return errExtractionForm
	}
	for parts := multipart.NewReader(c.Body(), params["boundary"]); ; {
		part, err := parts.NextRawPart()
		switch {
		case errors.Is(err, io.EOF) && !c.BodyTruncated() && f.file != nil && f.schema != nil:
			return nil
		case errors.Is(err, io.EOF) && !c.BodyTruncated():
			err = errExtractionForm
		case err != nil:
			err = c.UploadError(err)
		case part.FormName() == "file" && f.file == nil:
			err = f.receiveFile(c, part)
		case part.FormName() == "schema" && f.schema == nil:
			err = f.receiveSchema(c, part)
		default:
			err = errExtractionForm
		}
		if err != nil {
			return err
		}
	}
}

// receiveFile copies the document to the spool.
func (f *extractionForm) receiveFile(c *api.Request, part io.Reader) error {
	source, digest := &file{src: part, max: c.Config().MaxBytes}, sha256.New()
	size, err := io.Copy(io.MultiWriter(f.spool, digest), source)
	if source.err != nil && !errors.Is(source.err, io.EOF) {
		return c.UploadError(source.err)
	}
	f.file, f.id = io.NewSectionReader(f.spool, 0, size), doc.IDFromDigest([sha256.Size]byte(digest.Sum(nil)))
	return err
}

// receiveSchema converts the schema.
func (f *extractionForm) receiveSchema(c *api.Request, part io.Reader) error {
	raw, err := io.ReadAll(io.LimitReader(part, jsonschema.MaxSize+1))
	if err != nil {
		return c.UploadError(err)
	}
	t, err := jsonschema.Convert(raw, jsonschema.AdHocName)
	f.schema = &t
	return err
}
