package learning

import (
	"strings"
	"testing"
)

func TestSchemaReplacesABuiltInTypeOnlyByName(t *testing.T) {
	t.Parallel()
	schema := []byte(`{"title": "PurchaseOrder", "properties": {"total": {"type": "number"}}}`)
	if _, err := parseTypeFile(schema, ""); err == nil || !strings.Contains(err.Error(), "--name purchase_order") {
		t.Errorf("without a name: %v", err)
	}
	if got, err := parseTypeFile(schema, "purchase_order"); err != nil || got.Name != "purchase_order" {
		t.Errorf("with the name: %s, %v", got.Name, err)
	}
}
