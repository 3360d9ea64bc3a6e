package cluster

import "testing"

func TestStoredName(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	expect := func(nodeID, want string) {
		t.Helper()
		if got, err := StoredName(dir, nodeID); err != nil || got != want {
			t.Fatalf("StoredName(%q) = %q, %v; want %q", nodeID, got, err, want)
		}
	}
	expect("n1", "")
	for _, name := range []string{"3f9a0c71be42", "renamed"} {
		c, err := Open(t.Context(), Config{Dir: dir, NodeID: "n1", Name: name})
		if err != nil {
			t.Fatal(err)
		}
		if err := c.tellOthers(t.Context()); err != nil {
			t.Error(err)
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
		expect("n1", name)
	}
	expect("n2", "")
}
