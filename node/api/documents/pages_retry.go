package documents

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/doc"
)

// retryForm handles the form that reprocesses a document, and redirects to the document's page. The form may
// specify another document type or character encoding, or the password of an encrypted file.
func (s *server) retryForm(c *api.Request) error {
	id := c.DocumentID()
	if !id.Valid() {
		return doc.Errorf(doc.NotFound, "there is no document at this address")
	}
	v, err := c.Form()
	if err != nil {
		return err
	}
	o := api.RetryOptions{Type: v.Get("type"), Password: v.Get("password"), By: c.Principal().String()}
	if o.Encoding, err = api.ParseEncoding(v.Get("encoding")); err == nil {
		_, err = s.ports.Documents.Retry(c.Context(), id, o)
	}
	return forms.Redirect(c, "/documents/"+string(id), err)
}
