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
			findings := export.Findings(r.withVerdict(all))[i]
			var lines []string
			titles := jsonschema.Titles{Of: c.title}
			if prefix == readablePrefix && len(findings) > 0 {
				typ, _ := types.Find(all, r.Kind()) // a deleted type has no titles
				titles.Fields = typ.Fields
			}
			for _, f := range findings {
				lines = append(lines, strings.TrimPrefix(strings.TrimPrefix(f.Pointer, "/")+": "+titles.InWarning(f.Message), ": "))
			}
			return strings.Join(lines, "\n"), ""
		})
	}
	c.add(prefix+"handwritten", c.translate("excel", "handwritten"), export.Text, func(r *rowData) (string, string) {
		return strings.Join(r.withVerdict(all).DataHandwritten, "\n"), ""
	})
}

// withVerdict returns the document with its verdict, which is derived once for all rows and columns.
func (d *documentData) withVerdict(all []doc.Type) doc.Record {
	if d.judged == nil {
		d.judged = new(result.Of(all, d.Record, false))
	}
	return *d.judged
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
