package batches

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/store/blob"
)

// rowsName is the folder, below a batch's, of a manifest with the Rows that the batch's own manifest lacks. It is part
// of the data format.
const rowsName = "rows/"

// errRowsUnknown means that the rows of a file cannot be assigned to its documents.
var errRowsUnknown = errors.New("the rows of the file do not match its documents")

// rewrite stores and returns the edition that has the members of from, except those for which isGone is true and those
// that are erased. It copies the rows from the file, because neither the settings nor the code that wrote them need
// still exist. The edition has no members if none remains. Errors: errRowsUnknown, and those of isLost.
func (s *Service) rewrite(ctx context.Context, b storedBatch, from edition, isGone func(doc.ID) bool) (to edition, err error) {
	if len(from.Rows) == 0 && b.TemplateDefinition != nil {
		if from.Rows, err = s.loadRows(ctx, b); err != nil {
			return edition{}, err
		}
	}
	var invoices []accounting.Invoice
	stays := map[doc.ID]bool{}
	for i, m := range from.Members {
		r, err := s.exportedRevision(ctx, m)
		if err != nil {
			return edition{}, err
		}
		if stays[m.ID] = r.State != doc.StateErased && !isGone(m.ID); !stays[m.ID] {
			continue
		}
		invoice := b.withAmount(templates.Describe(r), r)
		if b.Format == accounting.FormatDatev {
			invoice.Currency = "EUR"
		}
		to.Members, invoices = append(to.Members, m), append(invoices, invoice)
		if len(from.Rows) == len(from.Members) {
			to.Rows = append(to.Rows, from.Rows[i])
		}
	}
	if len(to.Members) == 0 {
		return edition{}, nil
	}
	file, err := blob.ReadAll(ctx, s.cfg.Store, from.fileKey, maxFileSize)
	if err != nil {
		return edition{}, err
	}
	if file, err = filterFile(b, from, file, stays); err != nil {
		return edition{}, errors.Join(errRowsUnknown, err)
	}
	to.Totals = sumByCurrency(invoices)
	err = s.storeEdition(ctx, b.header, &to, file)
	return to, err
}

// filterFile returns the file of e with only the rows of the members for which stays is true.
func filterFile(b storedBatch, e edition, file []byte, stays map[doc.ID]bool) (out []byte, err error) {
	isMatched := true
	byID := func(id string) bool {
		keep, isMember := stays[doc.ID(id)]
		isMatched = isMatched && isMember
		return keep
	}
	switch {
	case b.Format == accounting.FormatDatev:
		out, err = datev.FilterBookings(file, byID)
	case b.TemplateDefinition == nil:
		out, err = export.FilterRows(file, export.Layout{Format: b.Format}, byID)
	case len(e.Rows) != len(e.Members):
		return nil, errRowsUnknown
	default: // a template need not have a column with the ID
		var owners []doc.ID
		for i, m := range e.Members {
			owners = append(owners, slices.Repeat([]doc.ID{m.ID}, e.Rows[i])...)
		}
		rows := 0
		out, err = templates.FilterRows(*b.TemplateDefinition, file, func(string) bool {
			rows++
			return rows <= len(owners) && stays[owners[rows-1]]
		})
		isMatched = rows == len(owners)
	}
	if err == nil && !isMatched {
		err = errRowsUnknown
	}
	return out, err
}

// exportedRevision returns the document m with the values that were exported, or its tombstone. It returns the zero
// record if the document is missing.
func (s *Service) exportedRevision(ctx context.Context, m member) (doc.Record, error) {
	ctx = accessscope.Unrestricted(ctx)
	r, err := s.cfg.Documents.Get(ctx, m.ID)
	if doc.CodeOf(err) == doc.NotFound {
		return doc.Record{}, nil
	}
	if err != nil || r.State == doc.StateErased || r.Revision == m.Revision {
		return r, err
	}
	revisions, err := s.cfg.Documents.Revisions(ctx, m.ID)
	if err != nil {
		return r, fmt.Errorf("read the revisions of exported document %s: %w", m.ID, err)
	}
	types, err := s.cfg.Types.List(ctx)
	for _, revision := range revisions { // after a restore, two revisions may have the number
		if revision.State == doc.StateErased {
			return revision, nil
		}
		if revision.Revision == m.Revision && (r.Revision != m.Revision || !m.hasValuesOf(r)) {
			r = derive.ForExport(types, revision)
		}
	}
	return r, err
}

// loadRows returns the number of rows of each member of b, whose manifest does not record
// them. It returns nil if they are unknown.
func (s *Service) loadRows(ctx context.Context, b storedBatch) ([]int, error) {
	if templates.HasOneRowEach(*b.TemplateDefinition) {
		return slices.Repeat([]int{1}, len(b.Members)), nil
	}
	keys, err := s.listKeys(ctx, b.folder()+rowsName)
	if err != nil || len(keys) == 0 {
		return nil, err
	}
	m, err := s.ledger.readManifest(ctx, keys[0])
	return m.Rows, err
}

// saveMissingRows counts and stores the rows of the members of b, unless they are known. An erased member cannot be
// counted, so it must be called before the first erasure.
func (s *Service) saveMissingRows(ctx context.Context, b storedBatch) error {
	if b.TemplateDefinition == nil || len(b.Rows) > 0 {
		return nil
	}
	rows, err := s.loadRows(ctx, b)
	if len(rows) > 0 || err != nil && !isLost(err) {
		return err
	}
	for _, m := range b.Members {
		r, err := s.exportedRevision(ctx, m)
		if err != nil || r.Result == nil {
			return err
		}
		rows = append(rows, templates.CountRows(*b.TemplateDefinition, r))
	}
	encoded, err := json.Marshal(manifest{Rows: rows})
	if err != nil {
		return err
	}
	return blob.ByteStore{Store: s.cfg.Store}.Put(ctx, path.Join(b.folder(), rowsName, manifestName+hexDigest(encoded)+".json"), encoded)
}
