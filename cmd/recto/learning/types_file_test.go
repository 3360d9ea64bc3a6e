package learning

import (
	"cmp"
	"strings"
	"testing"
)

func TestTypeFileIsRefusedWithTheReason(t *testing.T) {
	const field = `{"name":"number","type":"identifier"`
	for rest, want := range map[string]string{
		field + `,"required":true}]}`:                 "",
		field + `,"requried":true}]}`:                 `unknown field "requried"`,
		field + `,"minimum":1}]}`:                     `unknown field "minimum"`,
		field + `}],"checks":["start<=end"]}`:         "write a sum of fields",
		field + `}],"checks":["net+tax=total"]}`:      `no amount or number called "net"`,
		field + `},{"name":"number","type":"text"}]}`: "duplicate name",
		field + `}]} {}`:                              "after top-level value",
	} {
		typ, err := parseTypeFile([]byte(`{"fields":[`+rest), "probe")
		if err = cmp.Or(err, typ.Validate()); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", rest, err, want)
		}
	}
}
