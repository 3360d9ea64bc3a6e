package review

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// markReviewed records that a reviewer entered or confirmed f, including its cells.
func markReviewed(f *doc.Field) {
	accept.Record(f, accept.Reviewed)
	accept.ForCells(f, markReviewed)
}

// markReviewedLike marks f as reviewed, with only those cells that are reviewed in old, which has the same data. No
// reviewer has seen a column that was added to the type later.
func markReviewedLike(f *doc.Field, old doc.Field) {
	accept.Record(f, accept.Reviewed)
	f.Rows = slices.Clone(f.Rows)
	for i, row := range f.Rows {
		f.Rows[i] = slices.Clone(row)
		for k, cell := range row {
			if seen := validate.Cell(old.Rows[i], cell.Name); seen != nil && accept.Has(*seen, accept.Reviewed) {
				markReviewed(&f.Rows[i][k])
			}
		}
	}
}

// markTableReviewed records that a reviewer looked through the table f.
func markTableReviewed(f *doc.Field) {
	accept.Record(f, accept.TableReviewed)
	accept.ForCells(f, markTableReviewed)
}

// markApproved records that f and its cells were approved with their document. A value that is already accepted does
// not need the approval. Nobody is asked about an accepted table, so its unverified cells stay unverified.
func markApproved(f *doc.Field) {
	if !f.Accepted {
		accept.Record(f, accept.Approved)
		accept.ForCells(f, markApproved)
	}
}

// recheck returns fs with the checks repeated after a correction. A field whose sum check has the same outcome as
// before gains no evidence.
func recheck(t doc.Type, fs []doc.Field) []doc.Field {
	out := slices.Clone(fs)
	validate.ResetSumChecks(out)
	out = validate.Fields(t, out)
	recordTableSums(t, out)
	for i, f := range fs {
		if sameElements(f.Checks, out[i].Checks) && sameElements(f.FailedChecks, out[i].FailedChecks) {
			f.Rows = out[i].Rows
			out[i] = f
		}
	}
	return out
}

func sameElements(a, b []string) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(s string) bool { return !slices.Contains(b, s) })
}

// decideValues derives the acceptance of fs after a review. The reviewer saw the sums and chose which values to correct,
// so the other values stay accepted. The exception is an optional value that now fails a check.
func decideValues(t doc.Type, fs []doc.Field) []doc.Field {
	fs = slices.Clone(fs)
	decided, isAnyKept := accept.Decide(t, fs), false
	for i, f := range decided {
		if fs[i].Accepted && !f.Accepted && (t.RequiresVerified(f.Name) || len(f.FailedChecks) == 0) {
			accept.Record(&fs[i], accept.Kept)
			isAnyKept = true
		}
	}
	if !isAnyKept {
		return decided
	}
	return accept.Decide(t, fs)
}
