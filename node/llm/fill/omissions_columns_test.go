package fill_test

import (
	"encoding/json"
	"testing"
)

func TestVerdict_OnAColumnThatTheSchemaOmits(t *testing.T) {
	t.Parallel()
	const columns = `"parameter":{"type":"string"},"value":{"type":"number"},"unit":{"type":"string"},"flag":{"enum":["high","low"]}`
	for _, note := range []string{"", "H"} {
		d := withSchema(t, schemaWith(listProperty("rows", "", columns)), []string{
			"Analysis", "", "Determinand | Found | Unit | Method | Note", "Nitrate | 12.40 | mg/l | EN 7100",
			"Chloride | 10.94 | mg/l | EN 7126 | " + note, "Lead | 3.10 | ug/l | EN 7152",
		})
		rows := []object{
			{"parameter": "Nitrate", "value": json.Number("12.40"), "unit": "mg/l"},
			{"parameter": "Chloride", "value": json.Number("10.94"), "unit": "mg/l"},
			{"parameter": "Lead", "value": json.Number("3.10"), "unit": "ug/l"},
		}
		if note != "" {
			rows[1]["flag"] = "high"
		}
		expectDoubts(t, "note "+note, judge(t, d, object{"rows": rows}), "", "")
	}
}
