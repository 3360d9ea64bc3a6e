package migrate

import "testing"

func TestSwitchPaymentsOff_KeepsOtherChoices(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ wording, payments string }{
		"wording is reviewed":       {`{"allow_unread":false}`, ""},
		"payments were switched on": {`{"allow_unread":true}`, `{"pays":true}`},
		"the setting is damaged":    {`{`, ""},
	} {
		if changes := switchPaymentsOff("wording", []byte(c.wording), func(string, string) []byte { return []byte(c.payments) }); len(changes) > 0 {
			t.Errorf("%s: got the changes %q", name, changes)
		}
	}
}
