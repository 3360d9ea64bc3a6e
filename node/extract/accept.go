package extract

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// exactAccept is the confidence from which a value of an exact source is
// accepted. Values picked from words are not accepted before their confidence
// is calibrated: a broken promise is worse than a question too many.
const exactAccept = 0.99

// accept marks what may be used without a look: values of exact sources that no
// check contradicts, what was picked from words with the confidence that the type's
// target asks for, and what such values prove: tables that add up to them, and the rest of
// an identity paper.
func accept(t doc.Type, fs []doc.Field, k lesson.Knowledge) {
	acceptValues(fs, k)
	for i := range fs { // no promise is needed for what the page itself proves, whoever wrote the document
		fs[i].Accepted = fs[i].Accepted || ConfirmedByPage(t, fs[i])
	}
	t.AcceptTables(fs)
	if len(t.Needed) > 0 {
		acceptPaper(fs)
	}
}

// ConfirmedByPage reports whether a value is accepted regardless of its confidence, because the page itself
// confirms the value and no check contradicts it.
func ConfirmedByPage(t doc.Type, f doc.Field) bool {
	return len(t.Needed) > 0 && proven(f) && len(f.FailedChecks) == 0
}

func acceptValues(fs []doc.Field, k lesson.Knowledge) {
	for i := range fs {
		f := &fs[i]
		exact := f.Source == doc.FromXML || f.Source == doc.FromMRZ || f.Source == doc.FromBarcode
		f.Accepted = exact && f.Confidence >= exactAccept && len(f.FailedChecks) == 0 || k.Accepts(*f)
		for _, row := range f.Rows {
			acceptValues(row, lesson.Knowledge{}) // cells picked from words are not accepted one by one
		}
	}
}

// paperAccept is the confidence from which values without a check digit are accepted on an
// identity paper whose check digits hold. Names that were read well have more.
const paperAccept = 0.9

// acceptPaper accepts what the machine-readable zone of an identity paper says when all of
// its check digits hold as they were read: a zone that is read so well there is read well
// elsewhere. The number and a whole date of birth must be among them, for fewer digits hold
// by chance on papers that have no zone at all.
func acceptPaper(fs []doc.Field) {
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
		// The zone as a whole holds free text too, which its last digit alone covers: visas have none.
		covered := f.Name != "mrz" || len(f.Checks) > 0
		if f.Source == doc.FromMRZ && f.Confidence >= paperAccept && covered {
			f.Accepted = true
		}
	}
}
