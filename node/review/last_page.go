package review

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// AuditLastPage is the detail in the audit event of an approval which states that the last page is not needed.
const AuditLastPage = "last_page_not_needed"

// MayDismissLastPage reports whether the caller may state that the last page of documents like r is not needed. The
// caller's access scope must cover all documents of the type, because the statement releases documents from any source.
func MayDismissLastPage(ctx context.Context, r doc.Record) bool {
	if r.Result == nil {
		return false
	}
	_, lacksLastPage := r.Result.LastPageHold()
	return lacksLastPage && accessscope.FromContext(ctx).CoversType(r.Result.Type)
}

// checkLastPageStatement returns an error if c states that the last page is not needed, but may not do so for r.
func checkLastPageStatement(ctx context.Context, r doc.Record, c doc.Correction) error {
	if !c.LastPageNotNeeded {
		return nil
	}
	if r.Result == nil {
		return notProcessedError(r)
	}
	switch _, lacksLastPage := r.Result.LastPageHold(); {
	case !c.Approve || c.Type != "" && c.Type != r.Result.Type:
		return doc.Errorf(doc.Invalid, "last_page_not_needed is part of an approval: send it with approve, and without another type")
	case !lacksLastPage:
		return doc.Errorf(doc.Invalid, "last_page_not_needed applies only if the last page is missing, and no other: leave it out")
	case !MayDismissLastPage(ctx, r):
		return doc.Errorf(doc.Forbidden, "last_page_not_needed requires access to all documents of the type: leave it out")
	}
	return nil
}
