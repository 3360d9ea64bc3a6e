package learn

import (
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review"
)

// referrals learns a layout from reviews, and reads further documents with it.
type referrals struct {
	*testing.T
	docType doc.Type
	memory  *remembered
}

func newReferrals(t *testing.T, format doc.FieldType) *referrals {
	specs := []doc.FieldSpec{{Name: "patient", Type: format, Labels: []string{"patient no"}, Required: true}}
	return &referrals{t, doc.Type{Name: "referral", Fields: specs}, new(remembered).clone()}
}

func (s *referrals) read(patient string) (doc.Result, doc.Reading) {
	words := reading("Parkside Family Practice", "Referral for physiotherapy", "Patient no: "+patient, "Total: 12.50 EUR",
		"Please treat the patient named above and send us your report.")
	picked := fields.PickWith(words, s.docType, lesson.Knowledge{Memory: s.memory.Memory})
	return doc.Result{Type: s.docType.Name, TypeRevision: s.docType.Revision(), Fields: picked}, words
}

// enter reviews a document that prints one value, with another. It reports whether the entry was found on the page.
func (s *referrals) enter(printed, entered string, c doc.Correction) (isFound bool) {
	s.Helper()
	n := len(s.memory.Teachers)
	result, words := s.read(printed)
	r := doc.First(doc.Arrival{ID: doc.IDFromDigest([32]byte{byte(n), 1})})
	r.State, r.Result, c.Fields = doc.StateReview, &result, map[string]*string{"patient": &entered}
	r, err := review.Correct(r, s.docType, words, c, "anna", time.Unix(int64(n+1), 0))
	if err != nil {
		s.Fatal(err)
	}
	s.memory = s.memory.clone()
	s.memory.add(s.docType, learnDocument(s.memory.Memory, r, s.docType, words, coveringEmail{}))
	return !r.Result.HasWarning(doc.WarnValueNotFound)
}

func (s *referrals) expect(when, printed, want string, isVerified bool) {
	s.Helper()
	result, words := s.read(printed)
	v := s.memory.Memory.ReadByConfirmed(s.docType, words).Values["patient"]
	if got := doc.JoinValues(result.Values("patient")); got != want || (v.State == induction.Verified) != isVerified {
		s.Errorf("%s: got %q with the doubts %v, want %q with verified = %t", when, got, v.Doubts, want, isVerified)
	}
}

func TestLearnDocument_UnfoundEntryDoesNotRewriteText(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		pattern, entry string
		format         doc.FieldType
	}{
		"zeros of a code": {"0000%d", "%d", doc.Identifier},
		"zeros of a text": {"0000%d", "%d", doc.Text},
		"decimal zeros":   {"7%d.00", "7%d", doc.Text},
		"date notation":   {"%d.03.2026", "2026-03-%d", doc.Text},
		"decimal comma":   {"0%d,50", "%d.5", doc.Text},
		"prefix":          {"PX%d77", "%d77", doc.Identifier},
	} {
		for _, approve := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " ", approve), func(t *testing.T) {
				s, printed := newReferrals(t, c.format), func(n int) string { return fmt.Sprintf(c.pattern, n) }
				for _, n := range []int{13, 14} {
					s.enter(printed(n), printed(n), doc.Correction{Approve: true})
				}
				for _, n := range []int{15, 16} {
					if s.enter(printed(n), fmt.Sprintf(c.entry, n), doc.Correction{Approve: approve}) {
						t.Fatal("the entry was found on the page")
					}
					s.expect(fmt.Sprint("after entry ", n), printed(27), printed(27), true)
				}
			})
		}
	}
}

func TestLearnDocument_TwoPointedEntriesRewriteText(t *testing.T) {
	t.Parallel()
	s := newReferrals(t, doc.Identifier)
	for _, patient := range []string{"004711", "000815"} {
		s.enter(patient, patient, doc.Correction{Approve: true})
	}
	_, words := s.read("000042")
	pointed := doc.Correction{Approve: true, Places: map[string][]doc.Place{"patient": {{Page: 1, Box: words.Pages[0].Words[8].Box}}}}
	s.enter("000042", "42", pointed)
	s.expect("after one entry", "020304", "020304", false)
	s.enter("000900", "900", pointed)
	s.expect("after two entries", "020304", "20304", false)
}
