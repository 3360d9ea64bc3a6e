package documents

import (
	"bytes"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"strings"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/packaging/samples"
	"github.com/recto-edge/recto/ui"
)

// tryPage serves the page on which a user tries a schema on a file. It differs from the API call only in its form and in
// how it presents the result.
type tryPage struct {
	extractor Extractor
	running   chan struct{}
}

func (p tryPage) routes() []api.Route {
	return []api.Route{
		{Method: "GET", Path: "/try", Perm: auth.Submit, Of: api.ScopeAny, Page: true, Summary: "Show the form that tries a JSON Schema", Handle: p.showForm},
		{
			Method: "POST", Path: "/try", Perm: auth.Submit, Of: api.ScopeAny, Page: true, Action: "document.extract", Long: true,
			Summary: "Try a JSON Schema on a file", Handle: p.showResult,
		},
	}
}

func (p tryPage) showForm(c *api.Request) error {
	if err := p.extractor.Permit(c.Principal()); err != nil {
		return err
	}
	return c.Render(ui.PageTry, ui.Try{Frame: c.Frame("")})
}

// showResult extracts the file of the form, and renders the form again with the result or the error.
func (p tryPage) showResult(c *api.Request) error {
	var form tryForm
	var images []PageImage
	out, err := p.extractor.extract(c, p.running, form.receive, func(image PageImage) { images = append(images, image) })
	view := ui.Try{Frame: c.Frame(""), Schema: form.text, TypeTitle: form.title, Sample: form.isSample}
	if err == nil {
		view.Result, err = tryResultView(out, images)
	}
	if err != nil {
		view.Error = c.ShowError(err)
		return c.Render(ui.PageTry, view)
	}
	view.Result.FileName = form.fileName
	view.Result.Command, view.Result.NeedsSchemaFile = curlCommand(c.Origin(), form.fileName, form.schema)
	return c.Render(ui.PageTry, view)
}

// tryForm holds what the user has entered.
type tryForm struct {
	text, title string // a schema or a list of fields; the title for saving it as a type
	isSample    bool   // the sample stands in for a missing file or text
	fileName    string
	schema      []byte // compact JSON
}

// receive reads the page's form, and puts its file and its schema into f.
func (t *tryForm) receive(f *extractionForm, c *api.Request) error {
	if err := t.receiveParts(f, c); err != nil {
		return err
	}
	if t.isSample = t.isSample && f.file == nil; t.isSample {
		file, schema := samples.Lease()
		if t.fileName = file.Name; strings.TrimSpace(t.text) == "" {
			t.text = schema
		}
		if err := f.receiveFile(c, bytes.NewReader(file.Content)); err != nil {
			return err
		}
	}
	if f.file == nil {
		return doc.Errorf(doc.Invalid, "there is no document to read: choose a file")
	}
	if err := f.receiveSchema(c, bytes.NewReader(doctypes.SchemaOf(t.text))); err != nil {
		return err
	}
	t.schema = f.schema.Schema
	return nil
}

func (t *tryForm) receiveParts(f *extractionForm, c *api.Request) error {
	media, params, err := mime.ParseMediaType(c.Header(fiber.HeaderContentType))
	if err != nil || media != fiber.MIMEMultipartForm || params["boundary"] == "" {
		return errExtractionForm
	}
	texts, seen := map[string]*string{"schema": &t.text, "title": &t.title, "sample": new(string)}, map[string]bool{}
	for parts := multipart.NewReader(c.Body(), params["boundary"]); ; {
		part, err := parts.NextRawPart()
		if errors.Is(err, io.EOF) && !c.BodyTruncated() {
			t.isSample = seen["sample"]
			return nil
		} else if err != nil {
			return c.UploadError(err)
		}
		name := part.FormName()
		if seen[name] || name != "file" && texts[name] == nil {
			return errExtractionForm
		}
		if seen[name] = true; name != "file" {
			raw, err := io.ReadAll(io.LimitReader(part, jsonschema.MaxSize+1)) // a longer schema is refused when it is converted
			if err != nil {
				return c.UploadError(err)
			}
			*texts[name] = string(raw)
		} else if part.FileName() != "" { // a browser sends the part even if no file is chosen
			t.fileName = api.CleanFileName(part.FileName())
			if err := f.receiveFile(c, part); err != nil {
				return err
			}
		}
	}
}
