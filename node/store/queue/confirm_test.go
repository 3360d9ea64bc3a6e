package queue

import (
	"encoding/json"
	"testing"
)

// A former leader's own claim counts for nothing once the other replicas have moved on.
func TestMajorityLeader(t *testing.T) {
	t.Parallel()
	const (
		aLeads = `{"leader":"a","replicas":[{"name":"b"},{"name":"c"}]}`
		bLeads = `{"leader":"b","replicas":[{"name":"a"},{"name":"c"}]}`
	)
	for name, c := range map[string]struct {
		reports map[string]string
		want    string
	}{
		"leader and one follower":      {map[string]string{"a": aLeads, "b": `{"leader":"a"}`}, "a"},
		"leader alone":                 {map[string]string{"a": aLeads}, ""},
		"followers without the leader": {map[string]string{"b": `{"leader":"a"}`, "c": `{"leader":"a"}`}, ""},
		"election":                     {map[string]string{"a": aLeads, "b": `{}`, "c": `{}`}, ""},
		"former leader and successor":  {map[string]string{"a": aLeads, "b": bLeads}, ""},
		"successor with a majority":    {map[string]string{"a": aLeads, "b": bLeads, "c": `{"leader":"b"}`}, "b"},
		"vote from outside the group":  {map[string]string{"a": aLeads, "d": `{"leader":"a"}`}, ""},
		"replicas without a vote yet":  {map[string]string{"a": `{"leader":"a","replicas":[{"name":"b","pending":true}]}`}, "a"},
	} {
		replicas := map[string]streamAnswer{}
		for server, report := range c.reports {
			var s streamAnswer
			if err := json.Unmarshal([]byte(report), &s.Cluster); err != nil {
				t.Fatal(err)
			}
			replicas[server] = s
		}
		if got, ok := majorityLeader(replicas); got.Cluster.Leader != c.want || ok != (c.want != "") {
			t.Errorf("%s: got leader %q, want %q", name, got.Cluster.Leader, c.want)
		}
	}
}
