package doc

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestFindings_AreDefinedOnceAndInFull(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, f := range findings.rows {
		if seen[f.code] || f == (finding{code: f.code, note: f.note}) {
			t.Errorf("%s must have one entry, which names a list", f.code)
		}
		seen[f.code] = true
		if f.hold != nil && (f.hold.sentence == "" || !slices.Contains(ReasonCodes(), HoldCode(f.code).Reason())) {
			t.Errorf("the hold %s needs a sentence and a review reason", f.code)
		}
		if f.warning == nil && f.hold == nil && f.note == "" {
			t.Errorf("%s has no message, so the reference needs a note", f.code)
		}
	}
}

func TestEveryWarningDeclaresItsHold(t *testing.T) {
	t.Parallel()
	reportsLoss := regexp.MustCompile(`missing|not read|truncated|cut off`)
	for _, code := range WarningCodes() {
		if hold := code.Hold(); hold != "" && !slices.Contains(HoldCodes(), hold) {
			t.Errorf("the warning %s must declare a hold, or noHold", code)
		}
		isAcceptedLoss := code == WarnLLMReleased // an administrator has decided to go on without the model
		if code.Hold() == "" && reportsLoss.MatchString(code.spec().format) && !isAcceptedLoss {
			t.Errorf("the warning %s says that something is lost, but does not hold", code)
		}
		if code.Hold() == "" && (code.Has(TraitTypeSpecific) || code.spec().problem != "") {
			t.Errorf("the warning %s describes a hold that it does not raise", code)
		}
	}
}

func TestEveryReasonHasAHold(t *testing.T) {
	t.Parallel()
	for _, reason := range ReasonCodes() {
		if reason.Title() == "" || reason.Summary() == "" {
			t.Errorf("the review reason %s lacks its title or its summary", reason)
		}
		if reason == ReasonWarning || reason == ReasonLayoutChanged { // these stand for several holds, which results store
			continue
		}
		if hold := reason.Hold(); !slices.Contains(HoldCodes(), hold) || hold.Reason() != reason {
			t.Errorf("no hold yields the review reason %s", reason)
		}
	}
}

// The test replaces the table, so it must not run in parallel.
func TestNewFinding_NeedsOneEntry(t *testing.T) {
	const code, text = "torn_page", "page 2 is torn"
	original := findings
	t.Cleanup(func() { findings = original })
	findings = newFindingTable(original.rows, []finding{{code: code,
		warning: &warningSpec{params: []string{"page"}, traits: TraitRescan, format: "page %d is torn"},
		hold:    &holdSpec{clearedBy: byApproval | bySecondReader, impact: ImpactProblem, sentence: "Check the page."},
		reason:  &reasonSpec{severity: severityControl, mandatory: true, evidence: textEvidence, title: "Torn page", summary: "A page was torn."},
	}})

	var result Result
	result.AddWarnings(NewWarning(code, 2))
	record, reasons := Record{Result: &result}, []ReviewReason{{Code: code, Value: text}}
	if !slices.Equal(result.Warnings, []string{text}) || result.WarningDetails[0].Params["page"] != "2" || !result.Notices()[0].Again {
		t.Errorf("warnings %q, details %+v", result.Warnings, result.WarningDetails)
	}
	if !result.HasHold(code) || result.Route != RouteReview || !slices.Equal(result.Flags, reasons) {
		t.Fatalf("holds %+v, route %s, flags %v", result.Holds, result.Route, result.Flags)
	}
	if got := record.ExtractionReasons(Type{}); !slices.Equal(got, reasons) || !got[0].Code.IsMandatory() {
		t.Errorf("review reasons %v", got)
	}
	if impact, as := result.Holds[0].Impact(); impact != ImpactProblem || as != code {
		t.Errorf("impact %d as %q, want a problem", impact, as)
	}
	if record.Review = (&Review{}); len(record.OpenHolds()) > 0 {
		t.Error("an approval does not clear the hold")
	}
	if !slices.Contains(WarningCodes(), code) || !slices.Contains(HoldCodes(), code) || !slices.Contains(ReasonCodes(), code) {
		t.Error("a list of codes, which OpenAPI and the web interface read, lacks the finding")
	}
	const row = "| `torn_page` | warning, hold, reason | *page {page} is torn* As a hold: *Check the page.* | " +
		"new scan; cleared by approval, second reader; problem |"
	if !strings.Contains(findingReference(), row) {
		t.Errorf("the reference has %q", findingRow(findings.byCode[code]))
	}
	for _, name := range []string{"WarnTornPage", "HoldTornPage", "ReasonTornPage"} {
		if !strings.Contains(findingConstants(t), name) {
			t.Errorf("the constant %s is not generated", name)
		}
	}
}

func TestFlags_FollowTheHolds(t *testing.T) {
	t.Parallel()
	var r Result
	r.AddHolds(ReviewHold{Code: HoldCancelled})
	r.DescribeHolds(func(h *ReviewHold) { h.Quote = "VOID" })
	if want := []ReviewReason{{Code: ReasonCancelled, Value: "VOID"}}; !slices.Equal(r.Flags, want) {
		t.Errorf("flags %v, want %v", r.Flags, want)
	}
}
