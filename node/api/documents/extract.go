package documents

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/result"
	"github.com/recto-edge/recto/node/result/preview"
	"github.com/recto-edge/recto/node/rules"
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

// Extractor serves the API call that extracts a file and stores nothing.
type Extractor struct {
	Preview func(context.Context, preview.Request) (preview.Outcome, error)
	Type    func(ctx context.Context, name string) (doc.Type, error) // returns a saved type
	Permit  func(auth.Principal) error                               // returns Forbidden if the caller may not use the call
	Spool   func() (Spool, error)
}

// Routes returns the API route of the call, and the routes of editor. They share their pipeline and their limits.
func (e Extractor) Routes(editor doctypes.Editor) []api.Route {
	part := func(description string) *openapi3.Schema {
		schema := openapi3.NewStringSchema().WithFormat("binary")
		schema.Description = description
		return schema
	}
	typeName := openapi3.NewStringSchema()
	typeName.Description = "The name of a saved document type, in place of a schema. Without either, the type is detected, and must be in your access scope."
	form := openapi3.NewObjectSchema().WithRequired([]string{"file"}).
		WithProperty("file", part("The document.")).
		WithProperty("schema", part("The JSON Schema, as a file or as text, up to 1 MB.")).
		WithProperty("type", typeName)
	form.Description = "A document, and optionally the schema or the saved type to whose shape it is extracted."
	running := make(chan struct{}, maxExtractions)
	editor.Permit, editor.Preview = e.Permit, e.Preview
	editor.Admit = func(c *api.Request, files doctypes.Files, run doctypes.PreviewFunc) error {
		receive := func(f *extractionForm, c *api.Request) error { return f.receiveFiles(c, files) }
		return e.admit(c, running, receive, func(ctx context.Context, f extractionForm) error {
			return run(ctx, f.request(c), f.files)
		})
	}
	return append(editor.Routes(), api.Route{
		Method: "POST", Path: api.Prefix + "/extract", Perm: auth.Submit, Of: api.ScopeAny, Action: "document.extract", Long: true,
		Summary: "Extract a file without storing it", Upload: fiber.MIMEMultipartForm, Form: form, Answer: doc.Extraction{},
		Query: []api.Query{
			{Name: "strict", About: "Respond with the status 422 if the verdict is incomplete or doubtful.", Schema: openapi3.NewBoolSchema()},
			{Name: "fail_unchecked", About: "Like strict, but also if a value cannot be checked.", Schema: openapi3.NewBoolSchema()},
			api.EncodingParameter(), api.ViewParameter(),
		},
		OtherResponses: []openapi.Response{
			{Status: fiber.StatusUnprocessableEntity, About: "The result fails strict or fail_unchecked.", Body: doc.Extraction{}},
		},
		Handle: func(c *api.Request) error {
			out, err := e.extract(c, running)
			if err != nil {
				return err
			}
			if c.QueryBool("strict") && jsonschema.FailsStrict(out.Extraction) ||
				c.QueryBool("fail_unchecked") && jsonschema.FailsUnchecked(out.Extraction) {
				c.SetStatus(fiber.StatusUnprocessableEntity)
			}
			if c.WantsShortView() {
				return c.JSON(out.Short())
			}
			return c.JSON(out.Full())
		},
	})
}

// extract returns the content of a form's file in the shape of the form's schema or type, or of its detected type.
func (e Extractor) extract(c *api.Request, running chan struct{}) (out result.File, err error) {
	err = e.admit(c, running, (*extractionForm).receive, func(ctx context.Context, form extractionForm) error {
		req, err := e.requestFor(c, form)
		if err != nil {
			return err
		}
		previewed, err := e.Preview(ctx, req)
		out = previewed.File
		return err
	})
	if err == nil {
		c.SetAuditDetail(fmt.Sprintf("type %s, pages %d, LLM requests %d", out.DetectedType, out.Pages, out.Usage.Questions))
	}
	return out, err
}

// admit receives a form and calls run, if the caller may extract files and running has a free slot.
func (e Extractor) admit(
	c *api.Request, running chan struct{},
	receive func(*extractionForm, *api.Request) error, run func(context.Context, extractionForm) error,
) error {
	if err := e.Permit(c.Principal()); err != nil {
		return err
	}
	select {
	case running <- struct{}{}:
		defer func() { <-running }()
	default:
		return doc.Errorf(doc.Unavailable, "this node is too busy to read the file: retry later")
	}
	spool, err := e.Spool()
	if err != nil {
		return err
	}
	defer func() { _ = spool.Close() }() // it was only read since the upload
	form := extractionForm{spool: spool}
	if err := receive(&form, c); err != nil {
		return err
	}
	if form.file != nil {
		c.SetAuditSubject(string(form.id))
	}
	ctx, cancel := context.WithTimeout(c.DetachedContext(), extractionTimeout)
	defer cancel()
	ctx, stop := c.WhileConnected(ctx) // nobody could fetch the result later
	defer stop()
	return run(ctx, form)
}

// requestFor returns the extraction that a complete form asks for. A type outside the caller's access scope is unknown.
func (e Extractor) requestFor(c *api.Request, form extractionForm) (req preview.Request, err error) {
	req = form.request(c)
	req.ChecksPayment = true
	if req.From.Encoding, err = api.ParseEncoding(c.Query("encoding")); err != nil {
		return req, err
	}
	if form.schema != nil {
		req.Type, req.IsAdHoc = *form.schema, true
		return req, nil
	}
	if form.typeName == "" {
		return req, nil
	}
	req.Type, err = e.Type(c.Context(), form.typeName)
	if doc.CodeOf(err) == doc.NotFound || !accessscope.FromContext(c.Context()).CoversType(form.typeName) {
		message := fmt.Sprintf("there is no document type %q", form.typeName)
		return req, &doc.Error{Code: doc.Invalid, Detail: doc.DetailUnknownType, Message: message}
	}
	if req.Type.Disabled {
		return req, doc.DisabledTypeError(req.Type.Name)
	}
	return req, err
}

// extractionForm holds the parts of a request, which may come in any order.
type extractionForm struct {
	spool    Spool
	file     *io.SectionReader
	files    []*io.SectionReader // of the type editor, beginning with file
	id       doc.ID              // that the file would have as a document
	schema   *doc.Type
	typeName string // in place of schema
}

// request returns a request for the form's file, without a type.
func (f *extractionForm) request(c *api.Request) preview.Request {
	return preview.Request{
		File: f.file, From: doc.Arrival{Channel: channelHTTP, Sender: c.Principal().String()},
		MayRead: c.Principal().May(auth.Read),
	}
}

func (f *extractionForm) hasType() bool { return f.schema != nil || f.typeName != "" }

// errExtractionForm is the error for any other body than a form with one file and at most one schema or type.
var errExtractionForm = doc.Errorf(doc.Invalid,
	"send a form with one part file and at most one part schema or type, as with curl -F file=@FILE -F schema=@SCHEMA")

// receive reads the whole form.
func (f *extractionForm) receive(c *api.Request) error {
	media, params, err := mime.ParseMediaType(c.Header(fiber.HeaderContentType))
	if err != nil || media != fiber.MIMEMultipartForm || params["boundary"] == "" {
		return errExtractionForm
	}
	for parts := multipart.NewReader(c.Body(), params["boundary"]); ; {
		part, err := parts.NextRawPart()
		switch {
		case errors.Is(err, io.EOF) && !c.BodyTruncated() && f.file != nil:
			return nil
		case errors.Is(err, io.EOF) && !c.BodyTruncated():
			err = errExtractionForm
		case err != nil:
			err = c.UploadError(err)
		case part.FormName() == "file" && f.file == nil:
			err = f.receiveFile(c, part)
		case part.FormName() == "schema" && !f.hasType():
			err = f.receiveSchema(c, part)
		case part.FormName() == "type" && !f.hasType():
			err = f.receiveTypeName(c, part)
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

// receiveFiles writes files to the spool, one after another.
func (f *extractionForm) receiveFiles(c *api.Request, files doctypes.Files) error {
	var offset int64
	for part, err := range files {
		if err != nil {
			return err
		}
		next := extractionForm{spool: f.spool}
		if err := next.receiveFile(c, part); err != nil {
			return err
		}
		if f.file == nil {
			f.file, f.id = next.file, next.id
		}
		f.files = append(f.files, io.NewSectionReader(f.spool, offset, next.file.Size()))
		offset += next.file.Size()
	}
	return nil
}

// receiveTypeName reads the name of a saved type.
func (f *extractionForm) receiveTypeName(c *api.Request, part io.Reader) error {
	const maxBytes = 100 // longer than any name
	raw, err := io.ReadAll(io.LimitReader(part, maxBytes))
	if err != nil {
		return c.UploadError(err)
	}
	f.typeName = strings.TrimSpace(string(raw))
	return nil
}

// receiveSchema converts the schema.
func (f *extractionForm) receiveSchema(c *api.Request, part io.Reader) error {
	raw, err := io.ReadAll(io.LimitReader(part, jsonschema.MaxSize+1))
	if err != nil {
		return c.UploadError(err)
	}
	t, err := jsonschema.Convert(raw, jsonschema.AdHocName)
	if f.schema = &t; err == nil {
		_, err = rules.Compile(t)
	}
	return err
}
