package cluster

import "testing"

func TestMemberAnswers_JoiningNodeIsNoMember(t *testing.T) {
	t.Parallel()
	key, _, err := newKey()
	if err != nil {
		t.Fatal(err)
	}
	bell, err := newDoorbell(key)
	if err != nil {
		t.Fatal(err)
	}
	defer bell.close()
	addr, err := bell.listen("127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if IsClusterNode(t.Context(), Config{}, addr.String()) {
		t.Error("a node that is waiting to join counts as a member")
	}
}
