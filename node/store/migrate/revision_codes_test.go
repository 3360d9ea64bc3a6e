package migrate

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// formerNotice classifies a warning as Recto 0.9.0 did.
func formerNotice(text string) doc.Notice {
	contains := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
	}
	n := doc.Notice{Text: text, Again: strings.HasSuffix(text, "scan the page again")}
	n.Question = formerTypeUncertain(text) || strings.HasPrefix(text, "another document may begin on page ")
	n.Asks = n.Question || contains("the e-invoice data says", "The e-invoice does not add up", "The e-invoice is marked as a test",
		"no machine-readable zone was found", "a part of the picture is missing", "others may be missing", "calls itself a copy",
		"may not be an invoice")
	n.NotifySender = n.Again || contains("was left out", "is cut off or damaged", "it contains no file that Recto can read")
	return n
}

func formerTypeUncertain(text string) bool {
	return strings.HasPrefix(text, "no document type fits this document") || strings.HasPrefix(text, "the document type is not certain")
}

// Each line of the test data has a warning of Recto 0.9.0 and the code that replaced it. With or without that code,
// the warning has the effects that it had in 0.9.0, except that every warning that holds now asks for action.
func TestWarningsWithoutCodes_BehaveAsBefore(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("testdata/warnings-0.9.0.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		code, text, _ := strings.Cut(strings.TrimSpace(line), "\t")
		for _, details := range [][]doc.Warning{nil, {{Code: doc.WarningCode(code), Text: text}}} {
			r := doc.Result{Warnings: []string{text}, WarningDetails: details}
			Result(&r)
			got, want := r.Notices()[0], formerNotice(text)
			want.Asks = want.Asks || got.Code.Hold() != "" && got.Code.Hold().Reason() == doc.ReasonWarning
			if want.Code = got.Code; got != want || r.IsTypeUncertain() != formerTypeUncertain(text) {
				t.Errorf("got %+v, want %+v", got, want)
			}
		}
		lookedUp := []doc.WarningCode{doc.WarnPageUnreadable, doc.WarnPossibleSplit, doc.WarnNewAccount, doc.WarnSupplierBlocked, doc.WarnValueNotFound}
		if got := warningOf(text).Code; got != doc.WarningCode(code) && (slices.Contains(lookedUp, got) || slices.Contains(lookedUp, doc.WarningCode(code))) {
			t.Errorf("%q has the code %s, want %s", text, got, code)
		}
	}
}

func TestWarningsWithoutCodes_HaveParameters(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]doc.Warning{
		"could not be read: it is damaged":                                          doc.NewWarning(doc.WarnPageUnreadable, "it is damaged"),
		"page 3: 14 words of hidden text were ignored":                              doc.NewWarning(doc.WarnHiddenText, 14).OnPage(3),
		"the account is not one that Oak had before: confirm it with them":          doc.NewWarning(doc.WarnNewAccount, "Oak"),
		"the account is not one that Oak had before: call them on 1 before you pay": doc.NewWarning(doc.WarnNewAccount, "Oak", "1"),
	} {
		if got := Reading(doc.Reading{Pages: []doc.Page{{Warnings: []string{text}}}}).Pages[0].WarningDetails[0]; !got.Equal(want) || got.Text != text {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestTextsDecideWhichWarningsExist(t *testing.T) {
	t.Parallel()
	details := []doc.Warning{{Code: doc.WarnLLMFailed, Text: "same"}, {Code: doc.WarnScanEmpty, Text: "same"}, doc.NewWarning(doc.WarnMRZMissing)}
	var got []doc.WarningCode
	for _, w := range pairWarnings([]string{"another document may begin on page 2", "same", "same", "unknown"}, details) {
		got = append(got, w.Code)
	}
	if want := []doc.WarningCode{doc.WarnPossibleSplit, doc.WarnLLMFailed, doc.WarnScanEmpty, doc.WarnOther}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRejectionsWithoutCodes(t *testing.T) {
	t.Parallel()
	upgraded := func(e *doc.Error) doc.Rejection {
		r := doc.Record{Reason: e}
		upgradeRevision(&r)
		return r.Reason.AsRejection()
	}
	const id = "de3b4wzz6kye37bbg17fyphzax"
	for message, want := range map[string]doc.Rejection{
		"it was delivered before":                            {Code: doc.RejectedDuplicate},
		"it was delivered before: document " + id:            {Code: doc.RejectedDuplicate, Document: id},
		"it was delivered before: same as " + id:             {Code: doc.RejectedDuplicate, Note: "same as " + id},
		"it was replaced by a correction: document " + id:    {Code: doc.RejectedCorrected, Document: id},
		"its pages belong to other documents now":            {Code: doc.RejectedResplit},
		"the account X is not the supplier's: do not pay it": {Code: doc.RejectedFraud},
		"a person rejected it: it was delivered before":      {Code: doc.RejectedOther, Note: "it was delivered before"},
	} {
		if got := upgraded(doc.Unreadable(doc.DetailRejected, message, nil)); got != want || got.RefersTo(id) != strings.Contains(message, id) {
			t.Errorf("%q without a code: got %+v, want %+v", message, got, want)
		}
		if got := upgraded(want.Reason("any wording")); got != want {
			t.Errorf("reworded: got %+v, want %+v", got, want)
		}
		if got := upgraded((doc.Rejection{Code: doc.RejectedNotOurs}).Reason(message)); got != (doc.Rejection{Code: doc.RejectedNotOurs}) {
			t.Errorf("%q overrules the stored code: %+v", message, got)
		}
		if got := upgraded(doc.Unreadable(doc.DetailDamaged, message, nil)); got != (doc.Rejection{}) {
			t.Errorf("a damaged file counts as rejected: %+v", got)
		}
	}
}
