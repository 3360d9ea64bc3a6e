package batches

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/templates"
)

// ListExported returns the invoices that a download with the template t must leave out, because the batches for the same
// system have booked them or their corrections.
func (s *Service) ListExported(ctx context.Context, t accounting.ExportTemplate) (map[doc.ID]bool, error) {
	return s.listExported(ctx, t.Format, &templateState{renderer: &templates.Renderer{Template: t}})
}

// ListExportedToDatev is ListExported for a DATEV file. If all is set, the download leaves out no invoice.
func (s *Service) ListExportedToDatev(ctx context.Context, all bool) (map[doc.ID]bool, error) {
	if all {
		return nil, nil
	}
	return s.listExported(ctx, accounting.FormatDatev, nil)
}

func (s *Service) listExported(ctx context.Context, format doc.ExportFormat, template *templateState) (map[doc.ID]bool, error) {
	all, err := s.ledger.load(ctx)
	if err != nil {
		return nil, err
	}
	past, err := historyFor(doc.TypeBooked, accounting.BatchRequest{Format: format}, template, all)
	for id := range past.exported {
		past.replaced[id] = true
	}
	return past.replaced, err
}
