package readcheck

import (
	"slices"
	"testing"
)

func TestConfirm(t *testing.T) {
	leader := func(term, index uint64) Report {
		return Report{Group: "g", Term: term, Index: index, Voters: []string{"a", "b", "c"}, Quorum: 2}
	}
	follower := func(term uint64) Report { return Report{Group: "g", Term: term} }
	for name, tc := range map[string]struct {
		reports map[string]Report
		want    Confirmation
	}{
		"a leader and a follower":       {map[string]Report{"a": leader(3, 7), "b": follower(3)}, Confirmation{7, []string{"a", "b"}}},
		"this node is the best witness": {map[string]Report{"a": leader(3, 7), "b": follower(3), "c": follower(3)}, Confirmation{7, []string{"a", "c"}}},
		"a former and a new leader":     {map[string]Report{"a": leader(3, 7), "b": leader(4, 9), "c": follower(4)}, Confirmation{9, []string{"b", "c"}}},
		"a single node":                 {map[string]Report{"c": {Index: 5, Voters: []string{"c"}, Quorum: 1}}, Confirmation{5, []string{"c"}}},
		"a leader alone":                {reports: map[string]Report{"c": leader(3, 7)}},
		"a follower in a later term":    {reports: map[string]Report{"a": leader(3, 7), "b": follower(4)}},
		"a follower of another group":   {reports: map[string]Report{"a": leader(3, 7), "b": {Group: "h", Term: 3}}},
		"a node without a vote":         {reports: map[string]Report{"a": leader(3, 7), "d": follower(3)}},
		"no leader":                     {reports: map[string]Report{"a": follower(3), "b": follower(3)}},
	} {
		got, ok := Confirm(tc.reports, "c")
		if ok != (tc.want.Nodes != nil) || got.Index != tc.want.Index || !slices.Equal(got.Nodes, tc.want.Nodes) {
			t.Errorf("%s: %v, %t, want %v", name, got, ok, tc.want)
		}
	}
}
