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

// markAccepted sets the Accepted flag on the extracted values that need no human review. knowledge holds the
// confidence thresholds learned from reviews. A value is accepted in these cases:
//   - It comes from an exact source (XML, barcode, machine-readable zone) and passes all checks.
//   - Its calibrated confidence meets the accuracy target of the document type t.
//   - Other evidence confirms it, as for a table that adds up or an identity document with valid check digits.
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

// ConfirmedByPage reports whether other evidence on the page, such as amounts that add up, confirms the extracted
// value f. No check may contradict the value. Such a value is accepted without review, whatever its confidence. t
// is the document's type.
func ConfirmedByPage(t doc.Type, f doc.Field) bool {
	return len(t.Needed) > 0 && isPageConfirmed(f) && len(f.FailedChecks) == 0
}

// acceptValues sets the Accepted flag of each field in fs according to its confidence. A confident value from an
// exact source (XML, barcode, machine-readable zone) is accepted if it failed no check. Any other value must reach
// the threshold in knowledge, which was learned from reviews.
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

// acceptMRZ marks the fields read from an identity document's machine-readable zone (MRZ) as needing no review. It
// does so only if all check digits are valid as read, which indicates that the rest was read correctly too. The
// document number and a full date of birth must be among the checked values. Fewer check digits could match by
// chance on a document that has no MRZ.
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
