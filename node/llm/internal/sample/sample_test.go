package sample

import (
	"strings"
	"testing"
)

func TestRequestsContainTheWholeSample(t *testing.T) {
	t.Parallel()
	for i, test := range All() {
		q := test.Request()
		for _, line := range lines {
			if !strings.Contains(q.User, line) {
				t.Errorf("test %d lacks the line %q:\n%s", i, line, q.User)
			}
		}
		if q.Longest == 0 || len(q.Schema) == 0 || q.Sending.Document != "" {
			t.Errorf("test %d: %+v", i, q.Sending)
		}
	}
	if n := strings.Count(Long.Request().User, fillerLine); n != fillerLines {
		t.Errorf("the long test has %d filler lines, want %d", n, fillerLines)
	}
	if strings.Contains(string(Short.Request().Schema), "iban") || !strings.Contains(string(Full.Request().Schema), "iban") {
		t.Error("only the full test must ask for all fields")
	}
}

func TestCheck(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		response, read string
		isRight        bool
	}{
		{`{"invoice_number":"KN-40417","invoice_date":"17.03.2026","gross_total":1487.5}`, "invoice_number: KN-40417, invoice_date: 2026-03-17, gross_total: 1487.50", true},
		{`{"gross_total":"1.487,50 EUR"}`, "invoice_number: null ≠ KN-40417", true},
		{`{"gross_total":"1.487.50"}`, "gross_total: 1487.50", true},
		{`{"invoice_number":"KN-40417","gross_total":237.5}`, " ≠ 1487.50", false},
		{"The total\nis 1.487,50.", "The total is 1.487,50.", false},
	} {
		if read, isRight := Short.Check(t.Context(), c.response); !strings.Contains(read, c.read) || isRight != c.isRight {
			t.Errorf("%s: got %q, %t; want %q, %t", c.response, read, isRight, c.read, c.isRight)
		}
	}
}
