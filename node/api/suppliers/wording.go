package suppliers

import (
	"fmt"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// getWordingSettings responds with the settings for unread wording as JSON.
func (h handlers) getWordingSettings(r *api.Request) error { return r.JSON(h.books.WordingSettings()) }

// setWordingSettings replaces the settings for unread wording with the JSON body, and responds with them.
func (h handlers) setWordingSettings(r *api.Request) error {
	settings := *r.Input().(*doc.WordingSettings)
	if err := h.saveWordingSettings(r, settings); err != nil {
		return err
	}
	return r.JSON(settings)
}

// saveWordingSettings stores the settings for unread wording, and adds their value to the request's audit event.
func (h handlers) saveWordingSettings(r *api.Request, settings doc.WordingSettings) error {
	r.SetAuditDetail(fmt.Sprintf("review_wording=%t", !settings.AllowUnread))
	return h.books.SetWordingSettings(r.Context(), settings)
}
