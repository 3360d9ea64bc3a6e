package node

import (
	"cmp"
	"context"
	"io"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/batches"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/export/ubl"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/lag"
)

// batchSweepInterval is how often the leader looks for export files that contain erased documents.
const batchSweepInterval = 10 * time.Minute

// openBatches creates the services for export templates and numbered batches.
func (n *Node) openBatches() {
	n.templates = templates.New(templates.Config{
		State: n.members.State(), Types: n.types, Documents: n.exportSource(), MasterData: n.masterData, Payments: n.payments(),
		Exported: func(ctx context.Context, t accounting.ExportTemplate) (map[doc.ID]bool, error) {
			return n.batches.ListExported(ctx, t)
		},
		DisplayName: func(principal string) string { return n.auth.DisplayName(principal) },
	})
	n.batches = batches.New(batches.Config{
		Lineage: n.record, Payments: n.payments(),
		Templates: n.templates, Translator: func(language string) export.Translator { return n.labels(language) },
		State: n.members.State(), Store: n.store, Types: n.types, MasterData: n.masterData,
		Documents: export.IndexedSource{Source: n.exportSource(), Index: n.record},
		CatchUp:   n.catchUpWithSuppliers,
	})
}

// startBatchSweep starts the periodic sweep of the batches. It reads documents as exports do, and so needs the suppliers.
func (n *Node) startBatchSweep() {
	sweeper := background.New()
	sweeper.Every(batchSweepInterval, func(ctx context.Context) {
		ctx, done, isLeader := n.members.LeaderContext(ctx)
		defer done()
		if !isLeader {
			return
		}
		if err := n.batches.Sweep(ctx); err != nil && ctx.Err() == nil {
			n.log.Warn("cannot check export batches for erased documents and missing identities; will retry", "error", err)
		}
	})
	n.onStop("export batches", func(context.Context) error { sweeper.Stop(); return nil })
}

// exportSource returns the documents as all exports read them.
func (n *Node) exportSource() export.Source {
	return export.Source{Store: n.record, Types: n.types, Payments: n.payments(), Withdrawals: withdrawals{n}}
}

// catchUpWithSuppliers waits until this node has all acknowledged changes, and its suppliers reflect them.
func (n *Node) catchUpWithSuppliers(ctx context.Context) error {
	if err := lag.RequireCurrent(ctx); err != nil {
		return err
	}
	if err := n.members.AwaitCurrent(ctx); err != nil {
		return err
	}
	if err := n.books.WaitLoaded(ctx); err != nil {
		return err
	}
	return n.books.Reload(ctx)
}

// exportAdapter provides document exports to the API: tabular files, UBL and DATEV batches.
type exportAdapter struct{ n *Node }

// Export prepares the export of the documents that req selects. It returns a description of the export file and a
// function that writes the file's content. translate returns the translation of one label in the file, given the
// label's group and key in the translation catalogue.
func (x exportAdapter) Export(ctx context.Context, req doc.Export, translate func(group, word string) string) (doc.File, func(context.Context, io.Writer) error, error) {
	if req.Readable {
		open := x.n.templates.NewWorkbook
		if len(req.IDs) > 0 { // ticked in the browser
			open = x.n.templates.NewCompleteWorkbook
		}
		b, err := open(ctx, req, translate)
		if err != nil {
			return doc.File{}, nil, err
		}
		return b.File, b.Write, nil
	}
	f, err := export.Open(ctx, x.n.exportSource(), x.n.types, req)
	if err != nil {
		return doc.File{}, nil, err
	}
	return f.File, f.Write, nil
}

// UBL returns a document as UBL XML. That format must state the amount to pay, so it fails with Conflict for an invoice
// whose payment is withheld.
func (x exportAdapter) UBL(ctx context.Context, id doc.ID) ([]byte, error) {
	if err := lag.RequireCurrent(ctx); err != nil {
		return nil, err
	}
	r, err := x.n.exportSource().Get(ctx, id)
	if err = cmp.Or(err, x.n.payments().CheckPays()); err != nil {
		return nil, err
	}
	if r.State == doc.StateFailed && r.Reason != nil { // rejected, or a duplicate of a booked document
		return nil, &doc.Error{Code: doc.Conflict, Message: "this document is not posted: " + r.Reason.Error()}
	}
	if why := booking.WhyWithheld(r); why != "" && r.Result != nil && r.Kind() == doc.TypeBooked {
		return nil, doc.Errorf(doc.Conflict, "the invoice %s", why.Explanation())
	}
	return ubl.Write(ubl.WithBuyerVATID(r, x.n.masterData().Companies()))
}

// Datev returns the documents that match q as a DATEV booking batch. Unless all is set, it leaves out those of
// earlier DATEV batches.
func (x exportAdapter) Datev(ctx context.Context, q doc.Query, settings doc.Datev, all bool) ([]byte, error) {
	if err := cmp.Or(lag.RequireCurrent(ctx), x.n.payments().CheckPays()); err != nil {
		return nil, err
	}
	exported, err := x.n.batches.ListExportedToDatev(ctx, all)
	if err != nil {
		return nil, err
	}
	return datev.BatchWithout(ctx, x.n.exportSource(), q, settings, exported)
}
