package worker

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/reader"
)

// appendOutcome appends next, the revision that follows reading, and returns the revision that was appended.
// If next is too large for the log, the document fails with that cause: a retry would produce the same result.
func (w *Worker) appendOutcome(ctx context.Context, reading, next doc.Record) (doc.Record, error) {
	_, err := w.cfg.Log.Append(ctx, next)
	if doc.CodeOf(err) != doc.TooLarge {
		return next, err
	}
	w.log.Warn("the result is too large to store", "id", reading.ID, "error", err)
	next, err = failedRevision(reading, doc.Errorf(doc.TooLarge,
		"the extracted data is larger than 4 MB, the limit for one document (about 4,000 line items): split the document, or enter it by hand"))
	if err != nil {
		return next, err
	}
	_, err = w.cfg.Log.Append(ctx, next)
	return next, err
}

// failedRevision returns the revision after rec in which the document has failed.
func failedRevision(rec doc.Record, reason *doc.Error) (doc.Record, error) {
	next, err := rec.Next(doc.StateFailed, byWorker, time.Now().UTC())
	next.Reason = reason
	return next, err
}

// partRefused returns the reason why a container fails after intake refused one of its files.
func partRefused(part extract.Part, err error) *doc.Error {
	cause := reader.Reason(err)
	if cause.Code == doc.TooLarge {
		return doc.Errorf(doc.TooLarge, "%s was not imported: it is larger than the limit for one file. Send a smaller file, or raise limits.max_bytes", part.Name)
	}
	reason := doc.Errorf(cause.Code, "%s was not imported: %s", part.Name, cause.Message)
	reason.Detail = cause.Detail
	return reason
}
