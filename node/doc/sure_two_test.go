package doc

import (
	"testing"
	"time"
)

// From an amount on, two people approve the same values; nobody counts twice, and no program counts.
func TestTwoPeople(t *testing.T) {
	t.Parallel()
	typ := Type{TwoFrom: "5000"}
	of := func(total string) Result {
		return Result{Type: "invoice", Fields: []Field{{Name: "seller_name", Value: "Apex"}, {Name: "gross_total", Value: total}}}
	}
	for total, want := range map[string]bool{"4999.99": false, "5000.00": true, "-5000.00": true, "": true} {
		if got := typ.NeedsTwoApprovals(of(total)); got != want {
			t.Errorf("%q: %v", total, got)
		}
	}
	if (Type{}).NeedsTwoApprovals(of("1000000.00")) {
		t.Error("nobody asked for it")
	}
	r := Record{}
	for i, step := range []struct {
		by, total string
		want      int
	}{
		{"worker", "6000.00", 0}, {"key:erp", "6000.00", 0}, {"user:anna", "6000.00", 1}, {"user:anna", "6000.00", 1}, {"worker", "6000.00", 1},
		{"user:bob", "6500.00", 1}, {"user:anna", "6500.00", 2}, {"worker", "6500.00", 2}, {"worker", "6000.00", 0},
	} {
		result := of(step.total)
		r.By, r.Result, r.UpdatedAt = step.by, &result, time.Unix(int64(i), 0)
		if step.by != "worker" {
			r.Review = &Review{By: r.By, At: r.UpdatedAt}
		}
		if got := r.CountApprovals(step.by != "worker"); got != step.want {
			t.Errorf("step %d, %s at %s: %d people, want %d", i, step.by, step.total, got, step.want)
		}
	}
}
