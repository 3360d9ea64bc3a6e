package documents

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/telemetry"
)

const (
	channelHTTP = "http"
	maxField    = 4 * doc.MaxMetadataBytes // bytes of a form field other than a file; JSON may be indented and escaped
)

// delivery is what the request says about all its files.
func (s *server) delivery(c *api.Request) (d doc.Delivery, err error) {
	d = doc.Delivery{
		Channel: channelHTTP, Sender: c.Principal().String(),
		Type: c.Query("type"), Priority: doc.Priority(cmp.Or(c.Query("priority"), string(doc.Normal))), Split: doc.Splitting(c.Query("split")),
	}
	d.Type = cmp.Or(d.Type, c.DeviceType())
	d.Traceparent = telemetry.Traceparent(c.Context())
	d.Reference, d.Join = c.Query("reference"), doc.JoinOrder(c.Query("join"))
	if d.Encoding, err = api.ParseEncoding(c.Query("encoding")); err != nil {
		return d, err
	}
	d.Metadata, err = doc.ParseMetadata(c.Query("metadata"))
	return d, err
}

// put takes one file as the body.
func (s *server) put(c *api.Request) error {
	wait, err := parseWait(c)
	if err != nil {
		return err
	}
	if media, _, _ := mime.ParseMediaType(c.Header(fiber.HeaderContentType)); media == fiber.MIMEMultipartForm {
		return doc.Errorf(doc.Invalid, "PUT takes the bytes of one file as the body; to send a form use POST")
	}
	name, err := c.Param("id")
	if err != nil {
		return err
	}
	if c.ContentLength() > c.Config().MaxBytes {
		return api.FileTooLarge(c.Config().MaxBytes)
	}
	d, err := s.delivery(c)
	if err != nil {
		return err
	}
	d.Name = api.CleanFileName(name)
	var r doc.Receipt
	if d.Join != "" {
		r, err = s.submitJoined(c, d, c.Body(), noMoreFiles)
	} else {
		r, err = s.submit(c, c.Body(), d)
	}
	if err != nil {
		return err
	}
	if settled, ok := s.await(c, []doc.Receipt{r}, wait); ok {
		c.SetStatus(fiber.StatusOK)
		return respondInView(c, settled[0])
	}
	c.SetHeader(fiber.HeaderLocation, api.Prefix+"/documents/"+string(r.ID))
	return c.JSON(r)
}

// upload answers for the files of a form.
func (s *server) upload(c *api.Request) error {
	wait, err := parseWait(c)
	if err != nil {
		return err
	}
	receipts, err := s.receive(c)
	if err != nil {
		return err
	}
	settled, ok := s.await(c, receipts, wait)
	if !ok {
		return c.JSON(receipts)
	}
	c.SetStatus(fiber.StatusOK)
	if !c.WantsShortView() {
		return c.JSON(settled)
	}
	short := make([]doc.ShortResult, len(settled))
	for i, rec := range settled {
		short[i] = c.ShortView(rec)
	}
	return c.JSON(short)
}

// receive takes the files of a form as they arrive. It gives their receipts when
// all of them are durable. After an error, an *api.PartialUploadError names those that are.
func (s *server) receive(c *api.Request) ([]doc.Receipt, error) {
	media, params, err := mime.ParseMediaType(c.Header(fiber.HeaderContentType))
	if err != nil || media != fiber.MIMEMultipartForm || params["boundary"] == "" {
		return nil, doc.Errorf(doc.Invalid, "send files as %s, or one file as the body of PUT %s/documents/{name}", fiber.MIMEMultipartForm, api.Prefix)
	}
	delivery, err := s.delivery(c)
	if err != nil {
		return nil, err
	}
	body := &formBody{src: c.Body(), closing: []byte("\n--" + params["boundary"] + "--")}
	form := &form{body: body, reader: multipart.NewReader(body, params["boundary"]), delivery: delivery, s: s}
	for {
		part, err := form.nextPart(c)
		if err != nil {
			return nil, form.withStored(err)
		}
		if part == nil {
			break
		}
		if form.delivery.Join != "" && part.FileName() != "" {
			return form.takeJoined(c, part)
		}
		if err := form.take(c, part); err != nil {
			return nil, form.withStored(err)
		}
	}
	if len(form.receipts) == 0 {
		return nil, doc.Errorf(doc.Invalid, "the form contains no file")
	}
	return form.receipts, nil
}

// form is an upload in progress.
type form struct {
	s        *server
	body     *formBody
	reader   *multipart.Reader
	delivery doc.Delivery
	receipts []doc.Receipt
}

// withStored adds the files that the form has stored so far to err.
func (f *form) withStored(err error) error {
	if len(f.receipts) == 0 {
		return err
	}
	return &api.PartialUploadError{Err: err, Stored: f.receipts}
}

// nextPart returns the next field or file of the form, or nil after the last one.
func (f *form) nextPart(c *api.Request) (*multipart.Part, error) {
	part, err := f.reader.NextRawPart()
	if errors.Is(err, io.EOF) && !c.BodyTruncated() && (f.body.isClosed || f.delivery.Join == "") {
		return nil, nil
	}
	if err != nil {
		return nil, c.UploadError(err)
	}
	return part, nil
}

func (f *form) take(c *api.Request, part *multipart.Part) error {
	if part.FileName() == "" {
		return f.field(c, part)
	}
	if len(f.receipts) == c.Config().MaxFiles {
		return doc.Errorf(doc.TooLarge, "more than %d files in one upload", c.Config().MaxFiles)
	}
	d := f.delivery
	d.Name = api.CleanFileName(part.FileName())
	r, err := f.s.submit(c, part, d)
	if err != nil {
		return err
	}
	f.receipts = append(f.receipts, r)
	return nil
}

// field takes a form field that says something about the files after it.
func (f *form) field(c *api.Request, part *multipart.Part) error {
	raw, err := io.ReadAll(io.LimitReader(part, maxField+1))
	if err != nil {
		return c.UploadError(err)
	}
	value := string(raw)
	switch name := part.FormName(); {
	case len(raw) > maxField:
		return doc.Errorf(doc.Invalid, "form field %q is too long", name)
	case len(f.receipts) > 0:
		return doc.Errorf(doc.Invalid, "form field %q must come before the files", name)
	case value == "":
	case name == "type" && regexp.MustCompile(openapi.PathSchema("type").Pattern).MatchString(value):
		f.delivery.Type = value
	case name == "priority" && slices.Contains(doc.Priorities, doc.Priority(value)):
		f.delivery.Priority = doc.Priority(value)
	case name == "split" && doc.Splitting(value) == doc.SplitNever:
		f.delivery.Split = doc.SplitNever
	case name == "join" && slices.Contains(doc.JoinOrders, doc.JoinOrder(value)):
		f.delivery.Join = doc.JoinOrder(value)
	case name == "reference":
		f.delivery.Reference = value
	case name == "encoding":
		f.delivery.Encoding, err = api.ParseEncoding(value)
		return err
	case name == "metadata":
		f.delivery.Metadata, err = doc.ParseMetadata(value)
		return err
	case name == "type", name == "priority", name == "split", name == "join":
		return doc.Errorf(doc.Invalid, "form field %s: invalid value %q", name, value)
	default:
		return doc.Errorf(doc.Invalid, "unknown form field %q: use type, priority, split, join, encoding, reference, metadata, and files", name)
	}
	return nil
}

// submit hands one file to intake. A file counts as delivered only when its
// sender's last byte was seen, whatever intake says.
func (s *server) submit(c *api.Request, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	f := &file{src: r, max: c.Config().MaxBytes}
	receipt, err := s.ports.Documents.Submit(c.Context(), f, d)
	switch {
	case f.err != nil && f.err != io.EOF:
		return doc.Receipt{}, c.UploadError(f.err)
	case err != nil:
		return doc.Receipt{}, err
	case f.err == nil:
		return doc.Receipt{}, fmt.Errorf("intake acknowledged a file it has not read to its end (%d bytes)", f.read)
	}
	return receipt, nil
}

// file bounds one file of an upload and remembers how it ended.
type file struct {
	src       io.Reader
	read, max int64
	err       error
}

// Read implements io.Reader.
func (f *file) Read(p []byte) (int, error) {
	if f.err != nil {
		return 0, f.err
	}
	n, err := f.src.Read(p)
	f.read += int64(n)
	if f.read > f.max {
		err = api.FileTooLarge(f.max)
	}
	f.err = err
	return n, err
}

// waitParameter returns the query parameter that parseWait reads.
func waitParameter(description string) api.Query {
	return api.Query{Name: "wait", About: description, Schema: openapi3.NewStringSchema().WithMaxLength(16)}
}

// parseWait reads ?wait: a duration, or seconds. Waiting shows the result, so it
// needs the permission to read.
func parseWait(c *api.Request) (time.Duration, error) {
	v := c.Query("wait")
	if v == "" {
		return 0, nil
	}
	if !c.Principal().May(auth.Read) { // of the roles that may upload, only auth.Station may not read
		return 0, doc.Errorf(doc.Forbidden, "the role Device (station) may upload documents but not read results: "+
			"omit wait, or use a key with the role Integration")
	}
	d, err := time.ParseDuration(v)
	if n, nerr := strconv.Atoi(v); nerr == nil {
		d, err = time.Duration(n)*time.Second, nil
	}
	if err != nil || d < 0 || d > c.Config().MaxWait {
		return 0, doc.Errorf(doc.Invalid, "wait: use a time up to %s, such as 30s", c.Config().MaxWait)
	}
	return d, nil
}

// await waits for all documents to settle and says whether they did. Everything
// is durable by then, so trouble while waiting only means that the receipts are
// the answer.
func (s *server) await(c *api.Request, receipts []doc.Receipt, d time.Duration) ([]doc.Record, bool) {
	if d <= 0 {
		return nil, false
	}
	ctx, cancel := context.WithTimeout(c.DetachedContext(), d)
	defer cancel()
	out := make([]doc.Record, 0, len(receipts))
	for _, r := range receipts {
		rec, err := s.awaitUpload(ctx, r)
		if err != nil || !rec.IsProcessed() {
			return nil, false
		}
		out = append(out, rec)
	}
	return out, true
}
