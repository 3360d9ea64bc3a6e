package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership/plan"
)

func TestAdvice(t *testing.T) {
	t.Parallel()
	some := func(n int, down ...int) []doc.Node {
		out := []doc.Node{{Name: "old", State: doc.MemberRemoved}}
		for i := range n {
			out = append(out, doc.Node{Name: fmt.Sprintf("m%d", i), State: doc.MemberActive, Up: !slices.Contains(down, i)})
		}
		return out
	}
	for _, c := range []struct {
		all  []doc.Node
		want string
	}{
		{some(1), "One node"},
		{some(2), "Two nodes"},
		{some(2, 1), "Too few"},
		{some(3), "any one of them may fail"},
		{some(3, 2), "No other node may fail. Unreachable: m2."},
		{some(3, 0, 1), "Too few"},
		{some(4, 3), "No other node"},
		{some(5), "any two of them"},
		{some(5, 4), "One more node may fail"},
		{some(5, 0, 4), "No other node may fail. Unreachable: m0, m4."},
	} {
		if got := plan.Advice(doc.ClusterView{Members: c.all, Copies: doc.CopiesView{Whole: true}}, 0); !strings.Contains(got, c.want) {
			t.Errorf("%d: %q, want %q in it", len(c.all)-1, got, c.want)
		}
	}
}

// While copies are made, one member has what no other has.
func TestAdviceWhileGrowing(t *testing.T) {
	t.Parallel()
	var all []doc.Node
	for _, name := range []string{"a", "b", "c"} {
		all = append(all, doc.Node{Name: name, State: doc.MemberActive, Up: true})
	}
	all[1].Needed = "the document log is"
	const want = "b must not fail yet: the document log is still being copied to the other nodes."
	if got := plan.Advice(doc.ClusterView{Members: all}, 0); got != want {
		t.Errorf("got %q", got)
	}
	if got := plan.Advice(doc.ClusterView{Members: all}, 4*time.Minute); got != want+" That takes about 4 minutes more." {
		t.Errorf("got %q", got)
	}
}

// What is not known of the log's copies counts as not there.
func TestAdvice_WithoutCopiesOfTheLog(t *testing.T) {
	t.Parallel()
	v := doc.ClusterView{Log: doc.LogView{Want: 3}, Copies: doc.CopiesView{Whole: true}}
	for _, name := range []string{"a", "b", "c"} {
		v.Members = append(v.Members, doc.Node{Name: name, State: doc.MemberActive, Up: true})
	}
	for replicas, want := range map[int]string{0: "No node may fail", 1: "No node may fail", 3: "any one of them may fail"} {
		v.Log.Replicas = replicas
		if got := plan.Advice(v, 0); !strings.Contains(got, want) {
			t.Errorf("%d copies: %q", replicas, got)
		}
	}
}

// Files that are not known to be copied are a step that is left, as long as it can be taken.
func TestFiles(t *testing.T) {
	t.Parallel()
	v := doc.ClusterView{Members: []doc.Node{{State: doc.MemberActive, Up: true}, {State: doc.MemberActive, Up: true}}}
	if s := plan.FileReplicationSteps(v, 0); len(s) != 1 || s[0].Done >= 0 {
		t.Errorf("not known: %+v", s)
	}
	v.Copies = doc.CopiesView{Bytes: 461e6, Copied: 131e6, Due: 40}
	if s := plan.FileReplicationSteps(v, 3*time.Minute); len(s) != 1 || !strings.Contains(s[0].Text, "131 of 461 MB, about 3 minutes more") || s[0].Done < 0.28 || s[0].Done > 0.29 {
		t.Errorf("under way: %+v", s)
	}
	v.Members[1].Up = false
	if s := plan.FileReplicationSteps(v, 0); len(s) != 0 {
		t.Errorf("with one away: %+v", s)
	}
	v.Members[1].Up, v.Copies = true, doc.CopiesView{Whole: true}
	if s := plan.FileReplicationSteps(v, 0); len(s) != 0 {
		t.Errorf("whole: %+v", s)
	}
}
