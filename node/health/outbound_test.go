package health

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

func TestOutboundWarningsAndEncryption(t *testing.T) {
	t.Parallel()
	f := Facts{
		Cluster: doc.ClusterView{Leader: "a", Members: []doc.Node{
			{ID: "a", Name: "new", Up: true, State: doc.MemberActive}, {ID: "b", Name: "old", Up: true, State: doc.MemberActive},
		}},
		Nodes: map[string]NodeFacts{"a": {
			DiskEncryption: EncryptionStatus{State: NotEncrypted}, Outbound: []outbound.Warning{{Code: outbound.WarnPlainText, Server: "db"}},
		}},
	}
	if got := evaluate(f); len(got) != 1 || got[0].Code != outbound.WarnPlainText || got[0].Severity != Warning || got[0].Node != "new" {
		t.Errorf("the problems are %+v, want only a warning about plain text", got)
	}
	want := []Encryption{{"disk", "new", NotEncrypted, ""}, {"disk", "old", EncryptionUnknown, ""}}
	if got := listEncryption(f); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestPlainTextIsNoted(t *testing.T) {
	t.Parallel()
	for address, want := range map[string]int{
		"http://10.0.0.5:8000/v1": 1, "udp://logs.example:514": 1, "https://erp.example": 0, "http://127.0.0.1:8430": 0, "/srv/scans": 0,
	} {
		if notes := connectionNotes([]doc.Connection{{Kind: doc.KindModel, Name: "gpu", At: address}}); len(notes) != want {
			t.Errorf("%s has the notes %q", address, notes)
		}
	}
}
