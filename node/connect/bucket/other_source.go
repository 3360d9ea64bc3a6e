package bucket

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/review/decision"
)

// A file is stored once, with the details of the source that delivered it first. Whoever reads a bucket may have no access
// to that source, so a result has only what follows from the file itself.

var (
	errCorrectedElsewhere = &doc.Error{
		Code:    doc.Forbidden,
		Message: "the values are left out, because another source delivered this file first and a reviewer has corrected it: get the document through the API",
	}
	errRejectedElsewhere = &doc.Error{
		Code: doc.Invalid, Detail: doc.DetailRejected, Message: "another source delivered this file first, and it was rejected",
	}
)

// withoutOtherSources returns r, the result of the object key with the import record e, without what other sources have
// added to its documents.
func (w *watcher) withoutOtherSources(key string, e objectRecord, r Result) Result {
	arrival := doc.Arrival{Channel: "bucket", Sender: doc.BucketSender(w.name), ReceivedAt: e.At}
	isOwn, parents := map[doc.ID]bool{}, map[doc.ID]doc.ID{}
	all := slices.Concat([]doc.Record{r.Record}, r.Documents) // containers first
	for i, d := range all {
		for _, child := range d.Children {
			parents[child] = d.ID
		}
		isImported := d.Origin != nil && d.Origin.Bucket == w.addr.bucketURL() && strings.HasPrefix(d.Origin.Key, w.addr.prefix)
		if isOwn[d.ID] = d.Sender == arrival.Sender || isImported || isOwn[d.Parent]; isOwn[d.ID] {
			continue
		}
		a := arrival
		if a.Parent = parents[d.ID]; i == 0 {
			a.Name, a.Origin = baseName(key), &doc.Origin{Bucket: w.addr.bucketURL(), Key: key, Mark: e.Mark, Version: e.Version}
		}
		all[i] = asDuplicate(d, a)
	}
	return Result{Record: all[0], Documents: all[1:], PDFs: r.PDFs}
}

// asDuplicate returns the document r of another source as a delivery with the arrival a. It copies only the listed members,
// so that a new member of a record is left out.
func asDuplicate(r doc.Record, a doc.Arrival) doc.Record {
	a.ID, a.SHA256, a.Size = r.ID, r.SHA256, r.Size
	out := doc.Record{
		Arrival: a, Revision: r.Revision, State: r.State, Reason: r.Reason, UpdatedAt: r.UpdatedAt, Children: r.Children,
		Role: r.Role, Replaced: lifecycle.IsReplaced(r), Duplicate: true,
	}
	if r.Reason != nil && r.Reason.Detail == doc.DetailRejected {
		out.Reason = errRejectedElsewhere
	}
	if decision.IsCorrected(r) {
		if out.Reason == nil {
			out.Reason = errCorrectedElsewhere
		}
		return out
	}
	for _, reason := range r.ReviewReasons {
		out.ReviewReasons = append(out.ReviewReasons, doc.ReviewReason{Code: reason.Code, Field: reason.Field})
	}
	out.Result, out.Verdict, out.Payment, out.HasSchema, out.Behind = r.Result, r.Verdict, r.Payment, r.HasSchema, r.Behind
	out.Data, out.DataCurrency, out.DataCurrencies, out.DataUnits = r.Data, r.DataCurrency, r.DataCurrencies, r.DataUnits
	out.DataProblems, out.DataDoubts, out.DataUnchecked = r.DataProblems, r.DataDoubts, r.DataUnchecked
	out.DataStatuses, out.DataHandwritten = r.DataStatuses, r.DataHandwritten
	return out
}
