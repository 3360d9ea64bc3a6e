package extract

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// exactAccept is the minimum confidence at which a value from an exact source is accepted. Values picked from
// words are not accepted until their confidence is calibrated, because missing the accuracy target is worse than
// an extra review.
const exactAccept = 0.99

// markAccepted sets Accepted on the values that need no review. These are values from exact sources (XML, barcode,
// machine-readable zone) that pass all checks, values whose calibrated confidence meets the type's accuracy
// target, and values that those confirm, such as tables that add up and the rest of an identity document.
func markAccepted(t doc.Type, values []doc.Field, knowledge lesson.Knowledge) {
	acceptValues(values, knowledge)
	for i := range values { // values that the page confirms need no threshold, whoever the sender is
		values[i].Accepted = values[i].Accepted || ConfirmedByPage(t, values[i])
	}
	t.AcceptTables(values)
	if len(t.Needed) > 0 {
		acceptMRZ(values)
	}
}

// ConfirmedByPage reports whether a value is accepted regardless of its confidence, because the page itself
// confirms the value and no check contradicts it.
func ConfirmedByPage(t doc.Type, f doc.Field) bool {
	return len(t.Needed) > 0 && isPageConfirmed(f) && len(f.FailedChecks) == 0
}

// acceptValues sets Accepted, by confidence alone, on values from exact sources (XML, barcode, machine-readable
// zone) that failed no check, and on values that reach the thresholds learned from reviews.
func acceptValues(fs []doc.Field, knowledge lesson.Knowledge) {
	for i := range fs {
		f := &fs[i]
		exact := f.Source == doc.FromXML || f.Source == doc.FromMRZ || f.Source == doc.FromBarcode
		f.Accepted = exact && f.Confidence >= exactAccept && len(f.FailedChecks) == 0 || knowledge.Accepts(*f)
		for _, row := range f.Rows {
			acceptValues(row, lesson.Knowledge{}) // cells picked from words are not accepted one by one
		}
	}
}

// mrzAccept is the minimum confidence at which a value without a check digit is accepted on an identity document
// whose check digits are valid. Clearly read names score higher.
const mrzAccept = 0.9

// acceptMRZ accepts the values in an identity document's machine-readable zone if all check digits are valid as
// read, which indicates that the rest was read correctly too. The document number and a full date of birth must be
// among the checked values, because fewer digits can match by chance on a document without such a zone.
func acceptMRZ(fs []doc.Field) {
	number, birth := false, false
	for _, f := range fs {
		if f.Source != doc.FromMRZ {
			continue
		}
		if len(f.FailedChecks) > 0 || slices.Contains(f.Checks, "check-digit") && !f.Accepted {
			return
		}
		number = number || f.Name == "number" && f.Accepted
		birth = birth || f.Name == "birth_date" && f.Accepted && len(f.Value) == len("2006-01-02")
	}
	if !number || !birth {
		return
	}
	for i := range fs {
		f := &fs[i]
		// The whole zone includes free text that only the final check digit covers, and visas lack that digit.
		covered := f.Name != "mrz" || len(f.Checks) > 0
		if f.Source == doc.FromMRZ && f.Confidence >= mrzAccept && covered {
			f.Accepted = true
		}
	}
}
