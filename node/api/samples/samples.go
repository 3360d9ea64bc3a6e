// Package samples serves the forms that add and remove the sample documents.
package samples

import (
	"bytes"
	"context"
	"errors"
	"io"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/packaging/samples"
)

// Documents stores and lists documents.
type Documents interface {
	Submit(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error)
	List(ctx context.Context, q doc.Query) (doc.List, error)
}

// Handlers adds and removes the sample documents.
type Handlers struct {
	Documents Documents
	// Erase erases a document, unless it is under legal hold.
	Erase func(ctx context.Context, id doc.ID, by string) (doc.Record, error)
}

// Routes returns the routes of the two forms.
func (h Handlers) Routes() []api.Route {
	return []api.Route{
		{Method: "POST", Path: "/samples", Perm: auth.Maintain, Page: true, Action: "samples.add", Summary: "Add the sample documents", Handle: h.addSamples},
		{Method: "POST", Path: "/samples/remove", Perm: auth.Maintain, Page: true, Long: true, Action: "samples.remove", Summary: "Remove the sample documents", Handle: h.removeSamples},
	}
}

// addSamples submits the samples, unless some are present, and redirects to the home page.
func (h Handlers) addSamples(r *api.Request) error {
	present, err := h.Documents.List(r.Context(), doc.Query{Channel: sample.Channel, Limit: 1})
	if err != nil {
		return err
	}
	if len(present.Documents) > 0 {
		r.AuditUnchanged()
		return r.Redirect("/")
	}
	for _, f := range samples.Files(time.Now()) {
		delivery := doc.Delivery{Name: f.Name, Channel: sample.Channel, Sender: r.Principal().String(), Priority: doc.Normal, Split: doc.SplitNever}
		if _, err := h.Documents.Submit(r.Context(), bytes.NewReader(f.Content), delivery); r.Audit(err) != nil {
			return err
		}
	}
	return r.Redirect("/")
}

// removeSamples erases the samples and redirects to the home page.
func (h Handlers) removeSamples(r *api.Request) error {
	present, err := h.Documents.List(r.Context(), doc.Query{Channel: sample.Channel})
	for _, d := range present.Documents {
		err = errors.Join(err, h.eraseSample(r, d.ID))
	}
	return forms.Redirect(r, "/", err)
}

// eraseAttempts is how often an erasure is tried. It conflicts with each revision that processing adds meanwhile,
// and a busy cluster may time out.
const eraseAttempts = 4

// eraseSample erases one sample, which may still be being processed.
func (h Handlers) eraseSample(r *api.Request, id doc.ID) (err error) {
	for range eraseAttempts {
		_, err = h.Erase(r.Context(), id, r.Principal().String())
		if code := doc.CodeOf(err); code != doc.Conflict && code != doc.Unavailable {
			break
		}
	}
	return err
}
