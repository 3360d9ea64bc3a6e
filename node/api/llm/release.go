package llm

import (
	"cmp"
	"fmt"
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// releaseBacklog releases the waiting documents that the body selects, and responds with their number.
func (h handlers) releaseBacklog(r *api.Request) error {
	out, err := h.runRelease(r, *r.Input().(*doc.LLMRelease))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// releaseBacklogForm releases all waiting documents, and renders the page with their number.
func (h handlers) releaseBacklogForm(r *api.Request, _ url.Values) error {
	out, err := h.runRelease(r, doc.LLMRelease{})
	if err == nil {
		err = h.renderPage(r, ui.LLMSettings{IsReleased: true, Released: out.Documents})
	}
	return cmp.Or(err, errRendered)
}

func (h handlers) runRelease(r *api.Request, selected doc.LLMRelease) (doc.LLMReleaseResult, error) {
	out, err := h.ReleaseBacklog(r.Context(), selected)
	r.SetAuditSubject(selected.Type)
	r.SetAuditDetail(fmt.Sprintf("documents: %d", out.Documents))
	return out, r.Audit(err)
}
