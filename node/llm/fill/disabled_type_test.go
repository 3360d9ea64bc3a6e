package fill_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDocumentOfDisabledType_ReachesNoModel(t *testing.T) {
	t.Parallel()
	model, d := answering(nil), extracted(t, doc.FromOCR, nil, firstInvoice)
	d.Result.AddWarnings(doc.NewWarning(doc.WarnTypeDisabled, "identity"))
	if got := readWith(t, model, doc.CloudPage, d); len(model.requests) > 0 || !got.HasWarning(doc.WarnTypeDisabled) {
		t.Errorf("%d requests, warnings %v", len(model.requests), got.Warnings)
	}
}
