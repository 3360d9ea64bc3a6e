package templates

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/result"
)

// addVerdict adds a source for each list of the verdict, and for the handwritten values. all has the types of the exported documents.
func (c *catalogue) addVerdict(prefix string, all []doc.Type) {
	for i, list := range export.VerdictLists {
		c.add(prefix+list, c.translate("excel", list), export.Text, func(r *rowData) (string, string) {
			if r.findings == nil {
				r.findings = export.Findings(result.Of(all, r.Record, false))
			}
			var lines []string
			titles := jsonschema.Titles{Of: c.title}
			if prefix == readablePrefix && len(r.findings[i]) > 0 {
				typ, _ := types.Find(all, r.Kind()) // a deleted type has no titles
				titles.Fields = typ.Fields
			}
			for _, f := range r.findings[i] {
				lines = append(lines, strings.TrimPrefix(strings.TrimPrefix(f.Pointer, "/")+": "+titles.InWarning(f.Message), ": "))
			}
			return strings.Join(lines, "\n"), ""
		})
	}
	c.add(prefix+"handwritten", c.translate("excel", "handwritten"), export.Text, func(r *rowData) (string, string) {
		return strings.Join(result.Of(all, r.Record, false).DataHandwritten, "\n"), ""
	})
}

// defaultVerdictSources returns the sources of the verdict, if documents of typ can finish with open holds.
func defaultVerdictSources(typ doc.Type) []string {
	if !types.IsCustom(typ) {
		return nil
	}
	return prefixed(documentPrefix, export.VerdictLists...)
}

const itemStatusSource = documentPrefix + "line_items_status"

// addItemStatus adds the source that states whether the line items of an invoice are complete.
func (c *catalogue) addItemStatus() {
	c.addDerived(itemStatusSource, export.Text, func(r *rowData) (string, string) {
		if status := export.LineItemStatus(r.Record); status != "" {
			return c.translate("template_items", status), ""
		}
		return "", ""
	})
}
