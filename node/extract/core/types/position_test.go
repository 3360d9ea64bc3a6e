package types_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestParseNamesTheLine(t *testing.T) {
	for name, third := range map[string]string{
		"missing comma": `"title": "a" "fields": []` + "\n}",
		"wrong type":    `"fields": "none"` + "\n}",
		"unknown key":   `"feilds": []` + "\n}",
		"cut off":       `"fields": [` + "\n",
	} {
		if _, err := types.Parse([]byte("{\n\"name\": \"feilds\",\n" + third)); err == nil || !strings.Contains(err.Error(), "line 3: ") {
			t.Errorf("%s: got %v, want line 3", name, err)
		}
	}
}
