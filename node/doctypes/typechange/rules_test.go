package typechange

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRenameUpdatesRules(t *testing.T) {
	const former, added = `code != "code" and all(items, .bin == bins[code].bin)`, `key != "code" and all(rows, .shelf == bins[key].bin)`
	for hasSchema, want := range map[bool]string{true: former, false: added} {
		for _, check := range []string{former, added} {
			before, after := slipType(t, "code", "string", "items", "bin"), slipType(t, "key", "string", "rows", "shelf")
			if after.Rules = []doc.Rule{{Check: check, Message: "Wrong."}}; !hasSchema {
				before.Schema, after.Schema = nil, nil
			}
			after, err := Rename(before, after, map[string]string{"code": "key", "items": "rows", "items.bin": "shelf"})
			if err != nil || after.Rules[0].Check != want {
				t.Errorf("with a schema: %t: %s became %v, %v", hasSchema, check, after.Rules, err)
			}
		}
	}
}
