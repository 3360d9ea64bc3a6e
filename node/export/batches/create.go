package batches

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	maxAttempts    = 10        // plans per request, while other batches or changes invalidate them
	maxFileSize    = 256 << 20 // bytes; the blob store holds an object in memory while storing it
	catchUpTimeout = 20 * time.Second
)

// errOutdated means that a plan must be made again, and that nothing of it remains stored.
var errOutdated = doc.Errorf(doc.Conflict, "the batch was not created because its documents kept changing: try again")

// Create stores the next batch and returns it once it is durable. by identifies the caller. Errors: Invalid,
// TooLarge, Conflict (nothing to export, no req.AfterRestore, or req.Expect does not match), Unavailable (the batch may exist).
func (s *Service) Create(ctx context.Context, q doc.Query, req accounting.BatchRequest, by string) (accounting.BatchDetails, error) {
	select {
	case s.creating <- struct{}{}:
		defer func() { <-s.creating }()
	case <-ctx.Done():
		return accounting.BatchDetails{}, context.Cause(ctx)
	}
	for range maxAttempts {
		if b, err := s.tryCreate(ctx, q, req, by); !errors.Is(err, errOutdated) {
			return b, err
		}
	}
	return accounting.BatchDetails{}, errOutdated
}

// tryCreate plans and commits a batch once.
func (s *Service) tryCreate(ctx context.Context, q doc.Query, req accounting.BatchRequest, by string) (out accounting.BatchDetails, err error) {
	if err := s.catchUp(ctx); err != nil {
		return out, err
	}
	p, err := s.newPlan(ctx, q, req, true)
	switch {
	case err != nil:
		return out, err
	case len(p.Invoices) == 0:
		return out, &doc.Error{Code: doc.Conflict, Detail: accounting.DetailEmptyBatch,
			Message: "no batch was created because there is no document to export: the preview lists what is left out"}
	case !p.RestoredFrom.IsZero() && !req.AfterRestore:
		return out, afterRestoreError(p.RestoredFrom)
	case req.Expect != "" && req.Expect != p.Digest:
		return out, doc.Errorf(doc.Conflict, "no batch was created because the documents have changed since the preview: check the new preview")
	}
	file, err := s.render(ctx, p)
	if err != nil {
		return out, err
	}
	h := header{Batch: accounting.Batch{
		Number: p.number, Format: p.format, All: req.All, CreatedAt: time.Now().UTC().Truncate(time.Second), CreatedBy: by,
		Documents: len(p.Invoices), Totals: p.Totals, FileName: downloadName(p.format, p.number), Size: int64(len(file)), SHA256: hexDigest(file),
	}}
	if p.Type != "" {
		h.Type, h.FileName = p.Type, fmt.Sprintf("%s-%04d.%s", p.Type, p.number, p.format)
	}
	if t := p.manifest.TemplateDefinition; t != nil {
		h.Template, h.TemplateName, h.Destination = t.ID, t.Name, t.Destination
		h.Settled, h.Manual = p.template.selected == doc.BillsSettled, p.template.selected == doc.BillsManual
		h.FileName = fmt.Sprintf("%s-%04d.%s", templates.BillsFileStem(*t, req.Bills), p.number, t.Format)
	}
	if err := s.commit(ctx, h, p.manifest, file); err != nil {
		return out, err
	}
	return accounting.BatchDetails{
		Batch: h.Batch, Invoices: p.Invoices, Omitted: p.Omitted, Changes: []accounting.Change{}, EarlierChanges: p.Changes,
		TemplateDefinition: p.manifest.TemplateDefinition,
	}, nil
}

// catchUp calls Config.CatchUp with a timeout.
func (s *Service) catchUp(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	return s.cfg.CatchUp(ctx)
}

// commit stores a batch's manifest, file and header, in that order. Every file thus has a manifest by which Sweep
// finds its documents, even if the node dies before it writes the header.
func (s *Service) commit(ctx context.Context, h header, m manifest, file []byte) error {
	encoded, err := json.Marshal(m)
	if err != nil {
		return err
	}
	folder := Prefix + strings.ToLower(rand.Text()) + "/"
	h.ManifestKey, h.FileKey = folder+manifestName+hexDigest(encoded)+".json", folder+fileName+h.SHA256+".bin"
	objects := blob.ByteStore{Store: s.cfg.Store}
	if err := objects.Put(ctx, h.ManifestKey, encoded); err != nil {
		return fmt.Errorf("store the document list of the batch: %w", err)
	}
	if err := objects.Put(ctx, h.FileKey, file); err != nil {
		return fmt.Errorf("store the file of the batch: %w", err)
	}
	err = setting.New[header](s.cfg.State, stateKind, strconv.Itoa(h.Number)).Put(ctx, h, 0)
	if doc.CodeOf(err) == doc.Conflict {
		if s.cfg.Store.Delete(ctx, h.FileKey) == nil {
			_ = s.cfg.Store.Delete(ctx, h.ManifestKey) // a leftover manifest is harmless
		}
		return errOutdated
	}
	if err != nil {
		return &doc.Error{Code: doc.Unavailable, Message: "the cluster did not confirm the batch, but may have stored it: check the list of batches before you try again", Err: err}
	}
	// Purge could not see this batch if it ran before the commit. After an error, the periodic Sweep takes over.
	if s.catchUp(ctx) == nil {
		_ = s.Sweep(ctx)
	}
	return nil
}

// render returns the file of a planned batch.
func (s *Service) render(ctx context.Context, p *plan) ([]byte, error) {
	if p.datev != nil {
		return p.file, nil
	}
	if p.template != nil {
		return s.renderTemplate(ctx, p)
	}
	planned := plannedDocuments{s.cfg.Documents, p.manifest.Members}
	f, err := export.Open(ctx, planned, s.cfg.Types, doc.Export{Format: p.format, Query: doc.Query{Type: p.docType()}})
	if err != nil {
		return nil, err
	}
	var file boundedBuffer
	err = f.Write(ctx, &file)
	return file.content.Bytes(), err
}

// plannedDocuments implements export.Documents for the members of a plan.
type plannedDocuments struct {
	docs    Documents
	members []member
}

// Select returns the members that follow the ID after. It fails with errOutdated if a member has changed.
func (d plannedDocuments) Select(ctx context.Context, _ doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error) {
	start, exact := slices.BinarySearchFunc(d.members, after, func(m member, id doc.ID) int { return cmp.Compare(m.ID, id) })
	if exact {
		start++
	}
	for _, m := range d.members[start:min(start+limit, len(d.members))] {
		r, err := d.docs.Get(ctx, m.ID)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return nil, "", err
		}
		if r.State != doc.StateDone || m.changeIn(r) != "" {
			return nil, "", errOutdated
		}
		found, last = append(found, r), m.ID
	}
	return found, last, nil
}

// boundedBuffer is a writer that holds at most maxFileSize bytes.
type boundedBuffer struct{ content bytes.Buffer }

// Write implements io.Writer.
func (b *boundedBuffer) Write(p []byte) (int, error) {
	if b.content.Len()+len(p) > maxFileSize {
		return 0, doc.Errorf(doc.TooLarge, "the file of a batch holds at most %d MB: choose a shorter period", maxFileSize>>20)
	}
	return b.content.Write(p)
}

// downloadName returns the file name of a batch of invoices. DATEV imports only files whose name begins with EXTF_.
func downloadName(format doc.ExportFormat, number int) string {
	if format == accounting.FormatDatev {
		return fmt.Sprintf("EXTF_Buchungsstapel_%04d.csv", number)
	}
	return fmt.Sprintf("invoices-%04d.%s", number, format)
}

// MediaType returns the media type of a batch file in the given format.
func MediaType(format doc.ExportFormat) string {
	if format == accounting.FormatDatev {
		return "text/csv; charset=windows-1252"
	}
	return format.MediaType()
}

func hexDigest(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}
