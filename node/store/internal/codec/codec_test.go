package codec

import (
	"encoding/json"
	"reflect"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestEarlierReleasesReadAllOrAFailure(t *testing.T) {
	for rows, stateBefore := range map[int]doc.State{10: doc.StateDone, 10_000: doc.StateFailed} {
		table := doc.Field{Name: "rows", Type: doc.Table, Rows: make([][]doc.Field, rows)}
		for i := range 5 * rows {
			table.Rows[i/5] = append(table.Rows[i/5], doc.Field{Name: "amount", Value: strconv.Itoa(i), Page: i / 250})
		}
		r := doc.Record{Revision: 3, State: doc.StateDone, Result: &doc.Result{Fields: []doc.Field{table}}}
		body, err := Encode(r)
		if err != nil || len(body) > MaxEncoded {
			t.Fatalf("%d rows take %d bytes: %v", rows, len(body), err)
		}
		if got, err := Decode(body); err != nil || !reflect.DeepEqual(got, r) {
			t.Errorf("%d rows have changed: %v", rows, err)
		}
		var old doc.Record
		err = json.Unmarshal(body, &old)
		if err != nil || old.Revision != 3 || old.State != stateBefore || (old.Result == nil) != IsCompressed(body) {
			t.Errorf("an earlier release reads %d rows as %s: %v", rows, old.State, err)
		}
	}
}
