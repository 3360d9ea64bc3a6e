package doc_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestClusterView_Unsettled(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		want   string
		change func(*doc.ClusterView)
	}{
		{"", func(*doc.ClusterView) {}},
		{"", func(v *doc.ClusterView) { v.Members[0].State = doc.MemberRemoved; v.Members[0].Up = false }},
		{"", func(v *doc.ClusterView) { v.Members[1].State = doc.MemberDraining }},
		{"electing a leader", func(v *doc.ClusterView) { v.Leader = "" }},
		{"copies move", func(v *doc.ClusterView) { v.Steps = []doc.ClusterStep{{Text: "copies move"}} }},
		{"attic joins", func(v *doc.ClusterView) { v.Members[1].State = doc.MemberJoining }},
		{"attic leaves", func(v *doc.ClusterView) { v.Members[1].State = doc.MemberLeaving }},
		{"attic is unreachable", func(v *doc.ClusterView) { v.Members[1].Up = false }},
		{"attic is not ready", func(v *doc.ClusterView) { v.Members[1].Ready = false }},
		{"attic is catching up: a copy", func(v *doc.ClusterView) { v.Members[1].Behind = "a copy" }},
		{"cannot be written", func(v *doc.ClusterView) { v.Log.Works = false }},
		{"1 of 3 replicas", func(v *doc.ClusterView) { v.Log.Replicas = 1 }},
		{"files are being compared", func(v *doc.ClusterView) { v.Copies = doc.CopiesView{} }}, // nothing is known: no file counts as safe
		{"131 of 461 MB", func(v *doc.ClusterView) { v.Copies = doc.CopiesView{Due: 40, Bytes: 461e6, Copied: 131e6} }},
		{"3 to go", func(v *doc.ClusterView) { v.Copies = doc.CopiesView{Due: 3, Bytes: 5, Copied: 5} }},
	} {
		v := doc.ClusterView{Leader: "a", Log: doc.LogView{Replicas: 3, Want: 3, Works: true}, Copies: doc.CopiesView{Whole: true}, Members: []doc.Node{
			{Name: "cellar", State: doc.MemberActive, Up: true, Ready: true}, {Name: "attic", State: doc.MemberActive, Up: true, Ready: true},
		}}
		c.change(&v)
		if got := v.Unsettled(); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
