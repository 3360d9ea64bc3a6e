package reader

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
)

// Reason converts a processing error to a user-facing doc.Error without the wrapped cause.
func Reason(err error) *doc.Error {
	var e *doc.Error
	if errors.As(err, &e) {
		return &doc.Error{Code: e.Code, Detail: e.Detail, Message: e.Message}
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return doc.Unreadable(doc.DetailTimeout, "reading took longer than this node allows (limits.file_timeout); retry, or raise the limit", nil)
	}
	return &doc.Error{Code: doc.Internal, Message: "an internal error, not the file, kept Recto from reading it: " + err.Error()}
}
