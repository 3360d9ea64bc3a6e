package e2e_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

func TestTypePage_IdentifyingFieldsHoldASecondCopy(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	e.p.addType(withMembers(t, referralFile, `{"review": "never"}`))
	deliver := func(name, start, sessions string) doc.Record {
		page := "Referral\n\nPatient:   P-4711\nName:   Ines Marlowe\nStart:   " + start + " March 2026\nEnd:   28 March 2026\nSessions:   " + sessions
		return e.p.deliver(name, "referral", seriestest.Document{Pages: []string{page}}.PDF())
	}
	first := deliver("first.pdf", "14", "6") // before the type names its identifying fields

	e.openPage("/types/referral?tab=rules")
	e.expect("[data-proposed]", "Patient + Start")
	for _, field := range []string{"patient", "start"} {
		e.do("choose "+field, chromedp.Click(chromedp.CSS("[name=identified_by][value="+field+"]")))
	}
	e.shot("rules-identifying")
	e.submitForm(`.form-acts [value=save]`)
	e.p.addType(referralFile)
	if got := e.storedType("referral").IdentifiedBy; !slices.Equal(got, []string{"patient", "start"}) {
		t.Fatalf("the stored identifying fields are %v", got)
	}
	if other := deliver("other.pdf", "21", "6"); first.State != doc.StateDone || other.State != doc.StateDone {
		t.Fatalf("forms of different dates are %s and %s", first.State, other.State)
	}
	second := deliver("second.pdf", "14", "8")
	if second.State != doc.StateReview || len(second.Twins) != 1 || second.Twins[0].ID != first.ID {
		t.Fatalf("the copy is %s with the duplicates %+v", second.State, second.Twins)
	}

	e.openPage("/review/" + string(second.ID))
	e.shot("duplicate-fields")
	e.expect("[data-before] table", "Patient", "P-4711")
	e.expect("[data-before] .differs", "Sessions", "8", "6")
	e.do("replace the earlier form", chromedp.Click(chromedp.CSS(`[data-before] [value^=correction]`)))
	e.p.until("the copy replaces the first form", func() bool {
		return e.p.record(second.ID).State == doc.StateDone && e.p.record(first.ID).State == doc.StateFailed
	})
	if shown := e.p.command("", "types", "show", "referral"); !strings.Contains(shown, `"identified_by"`) {
		t.Errorf("the type's file lacks its identifying fields:\n%s", shown)
	}
}
