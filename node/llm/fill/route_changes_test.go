package fill_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRoute_ChangeOfAnUndoubtedValue(t *testing.T) {
	t.Parallel()
	const (
		lastDoor = `,{"mark":"D3","width":1000,"glazed":false}`
		right    = `{"site":"Larch Court","keys":"Tobin Rusk","doors":[{"mark":"D1","width":900,"glazed":true},` +
			`{"mark":"D2","width":800,"glazed":false}` + lastDoor + `]}`
	)
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(right) }
	doubted, otherKeys := with("Larch Court", "Unprinted Hall"), with("Tobin Rusk", "Mara Oswell")
	for name, c := range map[string]struct {
		settings        doc.LLMSettings
		a, b, c         string
		steps, findings string
	}{
		"repaired": {routeOf("a", "b", "c"), doubted, right, "", "a:first:not_used b:doubt:used", ""},
		"changed":  {routeOf("a", "b"), doubted, otherKeys, "", "a:first:not_used b:doubt:used", "disputed models_differ"},
		"dropped":  {routeOf("a", "b"), doubted, with(`"Tobin Rusk"`, "null"), "", "a:first:not_used b:doubt:used", "models_differ"},
		"filled":   {routeOf("a", "b"), with("Larch Court", "Unprinted Hall", `"Tobin Rusk"`, "null"), right, "", "a:first:not_used b:doubt:used", ""},
		"a cell": {routeOf("a", "b"), doubted, with(`800,"glazed":false`, `800,"glazed":true`), "",
			"a:first:not_used b:doubt:used", "disputed models_differ"},
		"a doubted cell": {routeOf("a", "b"), with("800", "850"), right, "", "a:first:not_used b:doubt:used", ""},
		"a cell beside a doubted one": {routeOf("a", "b"), with("800", "850"), with(`1000,"glazed":false`, `1000,"glazed":true`), "",
			"a:first:not_used b:doubt:used", "disputed models_differ"},
		"a missing row": {routeOf("a", "b"), with(lastDoor, ""), right, "", "a:first:not_used b:doubt:used", ""},
		"the third agrees with the first": {routeOf("a", "b", "c"), doubted, otherKeys, right,
			"a:first:not_used b:doubt:not_used c:doubt:used", ""},
		"the third agrees with the second": {routeOf("a", "b", "c"), doubted, otherKeys, otherKeys,
			"a:first:not_used b:doubt:not_used c:doubt:agreed", ""},
		"the third agrees with neither": {routeOf("a", "b", "c"), doubted, otherKeys, with("Tobin Rusk", "Ada Finch"),
			"a:first:not_used b:doubt:not_used c:doubt:used", "disputed models_differ"},
		"agreed in one field, and repaired in another": {routeOf("a", "b"), with("Tobin Rusk", "T. Ruskin", "800", "850"),
			with("Tobin Rusk", "T. Ruskin"), "", "a:first:not_used b:doubt:used", ""},
		"compared, with null for false": {comparing("a", "b"), right, with("false", "null"), "", "a:first:not_used b:comparison:agreed", ""},
		"compared, with a shorter name": {comparing("a", "b"), right, with("Tobin Rusk", "Tobin"), "",
			"a:first:not_used b:comparison:used", "disputed models_differ"},
	} {
		d := withSchema(t, schemaWith(`"site":{"type":"string"},"keys":{"type":"string"}`,
			listProperty("doors", "", `"mark":{"type":"string"},"width":{"type":"number"},"glazed":{"type":"boolean"}`)), []string{
			"Door schedule", "", "Site: Larch Court", "", "Mara Oswell and Ada Finch have left everything with Tobin Rusk until the work ends.", "",
			"Mark | Width | Glazed", "D1 | 900 | Yes", "D2 | 800 | ", "D3 | 1000 | ",
		})
		got := answeringFields(t, map[string]string{"a": c.a, "b": c.b, "c": c.c}).complete(t, c.settings, d)
		if findings := findingCodes(verdictOn(t, d, got)); describeSteps(got) != c.steps || findings != c.findings {
			t.Errorf("%s:\n got %q, findings %q\nwant %q, findings %q", name, describeSteps(got), findings, c.steps, c.findings)
		}
	}
}
