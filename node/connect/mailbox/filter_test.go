package mailbox

import (
	"slices"
	"testing"

	"github.com/emersion/go-imap/v2"

	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestFilter_Senders(t *testing.T) {
	t.Parallel()
	m := Mailbox{From: []string{"Anna@one.example", "two.example", "@three.example"}}
	for from, want := range map[string]bool{
		"anna@ONE.example": true, "joanna@one.example": false, "a@two.example": true, "a@mail.two.example": true,
		"a@nottwo.example": false, "a@two.example.org": false, "a@three.example": true, "": false,
	} {
		if m.matchesFilter(from, "") != want {
			t.Errorf("%q: want %v", from, want)
		}
	}
	for _, who := range []string{"*@one.example", "anna@", ""} {
		if (Mailbox{From: []string{who}}).checkFilter() == nil {
			t.Errorf("%q is taken for a sender", who)
		}
	}
}

// What the filter leaves out stays as it is, and is taken when the filter is put right.
func TestFilter_LeavesTheRestAlone(t *testing.T) {
	t.Parallel()
	s, graph := newServer(t), newMicrosoft(t)
	c := s.client()
	for n := range 3 {
		s.put(c, letter(n, 10))
		graph.put("inbox", n)
	}
	for _, x := range []struct {
		m      Mailbox
		marked func() int
	}{
		{s.setting(), func() int { _, seen := s.count(c, "INBOX", imap.FlagSeen); return seen }},
		{graph.setting(), func() int { _, taken, _ := graph.count("inbox"); return taken }},
	} {
		d, kept := &door{names: map[[32]byte]string{}}, settingtest.New()
		var want []string
		for _, n := range []string{"2", "1"} {
			x.m.From, x.m.Subject = []string{"b.example"}, "rechnung "+n+"/ä"
			want = slices.Insert(want, 0, "Rechnung "+n+"-Ä.eml mailbox:in ")
			one := run(t, d, kept, x.m)
			s.until("it is taken", func() bool { return x.marked() >= len(want) })
			one.Stop()
			if got := d.all(); !slices.Equal(got, want) || x.marked() != len(want) {
				t.Errorf("%s: %q with %d marked, want %q", x.m.Address, got, x.marked(), want)
			}
		}
	}
}
