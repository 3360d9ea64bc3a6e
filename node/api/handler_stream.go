package api

import (
	"context"
	"log/slog"
	"time"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/doc"
)

// DownloadAuditor returns a function that records in the audit log that the caller downloaded a document. Unlike the
// Request, the function may be used while a response is streamed. It fails only if Config.StrictReads is set.
func (r *Request) DownloadAuditor() func(context.Context, doc.ID) error {
	s, requestID := r.c.s, r.c.id
	template := r.c.newAuditEvent(time.Now(), "document.download", fiber.StatusOK)
	template.Detail = r.c.detail
	return func(ctx context.Context, id doc.ID) error {
		event := template
		event.At, event.Document = time.Now().UTC(), id
		switch {
		case s.cfg.Deed == nil:
		case s.cfg.StrictReads:
			ctx, cancel := context.WithTimeout(ctx, auditWriteTimeout)
			defer cancel()
			return s.cfg.Deed(ctx, event)
		default:
			s.auditReadAsync(event, requestID)
		}
		return nil
	}
}

// ErrorExplainer returns a function like ErrorMessage that may be used while a response is streamed. It translates
// only for pages, and logs internal errors.
func (r *Request) ErrorExplainer() func(error) string {
	s, requestID, language, isPage := r.c.s, r.c.id, r.c.language(), r.c.route.page
	return func(err error) string {
		if doc.CodeOf(err) == doc.Internal {
			s.log.Error("part of a request failed", slog.String("request_id", requestID), slog.Any("error", err))
		}
		message := fail(err, requestID).body.Message
		if isPage {
			return s.ui.In(language).Said(message)
		}
		return message
	}
}
