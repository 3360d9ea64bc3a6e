package reader

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
)

// UserError converts a processing error to a user-facing doc.Error without the wrapped cause.
func UserError(err error) *doc.Error {
	var e *doc.Error
	if errors.As(err, &e) {
		return &doc.Error{Code: e.Code, Detail: e.Detail, Message: e.Message}
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return doc.Unreadable(doc.DetailTimeout, "processing exceeded this node's time limit (limits.file_timeout); retry, or raise the limit", nil)
	}
	return &doc.Error{Code: doc.Internal, Message: "Recto could not process the file because of an internal error; the file is not at fault: " + err.Error()}
}
