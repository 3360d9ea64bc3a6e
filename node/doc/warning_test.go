package doc

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var formatVerb = regexp.MustCompile(`%(\.0)?[%sqdf]`)

// sampleArgs returns an operand for each verb of format.
func sampleArgs(format string) (args []any) {
	samples := map[string]any{"%s": "x", "%q": "x", "%d": 7, "%.0f": 7.0}
	for _, verb := range formatVerb.FindAllString(format, -1) {
		if verb != "%%" {
			args = append(args, samples[verb])
		}
	}
	return args
}

func TestNewWarning(t *testing.T) {
	t.Parallel()
	for _, code := range WarningCodes() {
		spec := code.spec()
		args := sampleArgs(spec.format)
		if w := NewWarning(code, args...); len(args) != len(spec.params) || len(w.Params) != len(args) || strings.Contains(w.Text, "%!") {
			t.Errorf("%s has the parameters %q, but gives %+v", code, spec.params, w)
		}
		if spec.short != "" && len(sampleArgs(spec.short)) != len(args)-1 {
			t.Errorf("%s: the short format must omit one parameter", code)
		}
	}
	page := NewWarning(WarnResolutionReduced, 71.6)
	got, err := json.Marshal(page.OnPage(2))
	want := `{"code":"resolution_reduced","params":{"dpi":"72","page":"2"},"text":"page 2: the page is so large that it was read at 72 dpi"}`
	if err != nil || string(got) != want || len(page.Params) != 1 {
		t.Errorf("got %s, %v; the page's own warning has %v", got, err, page.Params)
	}
}

func TestNotices_IgnoreTheWording(t *testing.T) {
	t.Parallel()
	for _, code := range WarningCodes() {
		spec := code.spec()
		w := NewWarning(code, sampleArgs(spec.format)...)
		var original Result
		original.AddWarnings(w)
		for _, text := range []string{"", "anything", "x was left out", "scan the page again", "may not be an invoice", "calls itself a copy"} {
			var r, stored Result
			r.AddWarnings(Warning{Code: code, Params: w.Params, Text: text})
			encoded, err := json.Marshal(r)
			if err != nil || json.Unmarshal(encoded, &stored) != nil {
				t.Fatalf("%s: %v", encoded, err)
			}
			want := original.Notices()[0]
			want.Text = text
			if got := stored.Notices(); !slices.Equal(got, []Notice{want}) || stored.IsTypeUncertain() != original.IsTypeUncertain() {
				t.Errorf("%s as %q: got %+v, want %+v", code, text, got, want)
			}
		}
	}
}

func TestResult_KeepsBothListsInStep(t *testing.T) {
	t.Parallel()
	codes := func(r Result) (out []WarningCode) {
		for _, w := range r.WarningDetails {
			out = append(out, w.Code)
		}
		return out
	}
	var r Result
	r.AddWarnings(Warning{Code: WarnPossibleSplit, Text: "split"})
	r.AddWarnings(Warning{Code: WarnLLMFailed, Text: "same"}, Warning{Code: WarnScanEmpty, Text: "same"}, Warning{Code: WarnOther})
	clear(r.AllWarnings()) // a copy
	before, want := r, []WarningCode{WarnPossibleSplit, WarnLLMFailed, WarnScanEmpty, WarnOther}
	r.RemoveWarnings(WarnPossibleSplit, WarnLLMFailed)
	if got := codes(before); !slices.Equal(got, want) || before.HasWarning(WarnMRZMissing) {
		t.Errorf("the copy has %q, want %q", got, want)
	}
	if !slices.Equal(codes(r), want[2:]) || !slices.Equal(r.Warnings, WarningTexts(r.WarningDetails)) {
		t.Errorf("after the removal: %q, %+v", r.Warnings, r.WarningDetails)
	}
	if r.RemoveWarnings(want...); r.Warnings == nil || len(r.Warnings) > 0 || r.WarningDetails != nil {
		t.Errorf("without warnings: %#v, %#v", r.Warnings, r.WarningDetails)
	}
	if r.AddWarnings(Warning{Code: "of_a_later_release"}); !r.Notices()[0].Asks {
		t.Error("an unknown code does not need a reviewer's action")
	}
}
