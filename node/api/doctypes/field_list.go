package doctypes

import (
	"encoding/json"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// SchemaOf returns the JSON Schema that a user means by text. Text that begins like JSON is the schema itself. Any other
// text is a list of fields, such as "Lease: tenant, start date, rents (year, amount)".
func SchemaOf(text string) []byte {
	text = strings.TrimSpace(strings.TrimPrefix(text, "\ufeff"))
	if strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[") {
		return []byte(text)
	}
	t := parseDescription(text)
	title := ""
	if t.Title != "" {
		title = `"title":` + quoteJSON(t.Title) + ","
	}
	return []byte("{" + title + objectKeywords(t.Fields) + "}")
}

// objectKeywords returns the keywords of the schema of an object with the given fields, which keep their order.
func objectKeywords(fields []doc.FieldSpec) string {
	properties := make([]string, len(fields))
	for i, f := range fields {
		keywords := `"type":"string","format":` + quoteJSON(string(f.Type))
		switch f.Type {
		case doc.Table:
			keywords = `"type":"array","items":{` + objectKeywords(f.Columns) + "}"
		case doc.Money, doc.Number, doc.Percent:
			keywords = `"type":"number"`
		case doc.Text, doc.Identifier, doc.Name, doc.Address, doc.Duration:
			keywords = `"type":"string"`
		}
		if len(f.Labels) > 0 && f.Labels[0] != titleFromName(f.Name) { // the printed label
			keywords += `,"title":` + quoteJSON(f.Labels[0])
		}
		properties[i] = quoteJSON(f.Name) + ":{" + keywords + "}"
	}
	return `"type":"object","properties":{` + strings.Join(properties, ",") + "}"
}

func quoteJSON(text string) string {
	quoted, _ := json.Marshal(text) // a string always encodes
	return string(quoted)
}
