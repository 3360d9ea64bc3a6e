package fill_test

import (
	"fmt"
	"slices"
	"testing"
)

// The work of checking a table grows with its rows, and not with their square. Allocations stand for the work, because
// they do not depend on the machine's load. They are counted for the whole process, so the test is not parallel.
func TestComplete_WorkIsProportionalToTheRows(t *testing.T) {
	schema := schemaWith(listProperty("rows", "", `"port":{"type":"string"},`+berthColumns))
	countAllocations := func(count int) float64 {
		page, rows := append(slices.Clone(berths[:3]), "Port: Leith"), []object{}
		for i := range count {
			vessel, fee := fmt.Sprintf("V-%d", 1000+7*i), 100.25+float64(13*i)
			page = append(page, fmt.Sprintf("%s | North | %.2f", vessel, fee))
			rows = append(rows, object{"port": "Leith", "vessel": vessel, "quay": "North", "fee": fee})
		}
		d := withSchema(t, schema, page)
		return testing.AllocsPerRun(1, func() { expectDoubts(t, "right", judge(t, d, object{"rows": rows}), "", "") })
	}
	if short, long := countAllocations(15), countAllocations(60); long > 5*short {
		t.Errorf("15 rows need %.0f allocations, and 60 rows %.0f", short, long)
	}
}
