package batches

import (
	"context"
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/store/setting"
)

// lastRestore describes the last restore of another cluster's backup. That cluster may have exported documents after
// the backup, in batches of which nothing is known here.
type lastRestore struct {
	BackupAt  time.Time `json:"backup_at"`
	LastBatch int       `json:"last_batch"` // the highest batch number after the restore
}

func (s *Service) lastRestore() setting.Setting[lastRestore] {
	return setting.New[lastRestore](s.cfg.State, "export_restore", "last")
}

// NoteRestore records that a backup of another cluster was restored, so that batches need a confirmation before they
// export documents again. backupAt is the time of the backup.
func (s *Service) NoteRestore(ctx context.Context, backupAt time.Time) error {
	headers, err := s.ledger.headers()
	if err != nil {
		return err
	}
	err = s.lastRestore().Update(ctx, func(r lastRestore, _ uint64, _ error) (lastRestore, error) {
		if backupAt.After(r.BackupAt) { // an older backup may follow, to supply missing originals
			r.BackupAt = backupAt
		}
		if len(headers) > 0 {
			r.LastBatch = headers[len(headers)-1].Number
		}
		return r, nil
	})
	if err != nil {
		return fmt.Errorf("record the restore for export batches: %w", err)
	}
	return nil
}

// checkRestore sets p.RestoredFrom if p may repeat a lost batch. That applies to the first batch for a destination
// after a restore, which may have documents that were sent again, and to any batch with documents from the backup.
func (s *Service) checkRestore(ctx context.Context, p *plan, past history) error {
	restore, version, err := s.lastRestore().Get()
	if version == 0 || err != nil || len(p.Invoices) == 0 {
		return err
	}
	isFirst := true
	for _, last := range past.exported {
		isFirst = isFirst && last.batch <= restore.LastBatch
	}
	mayRepeat := isFirst
	for i := 0; i < len(p.manifest.Members) && !mayRepeat; i++ {
		r, err := s.cfg.Documents.Get(ctx, p.manifest.Members[i].ID)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		}
		mayRepeat = r.ReceivedAt.Before(restore.BackupAt)
	}
	if mayRepeat {
		p.RestoredFrom = restore.BackupAt
	}
	return nil
}

// afterRestoreError returns the error for a batch that lacks the confirmation after a restore.
func afterRestoreError(backupAt time.Time) error {
	err := doc.Errorf(doc.Conflict, "no batch was created because a backup from %s was restored, and its documents may have been "+
		"exported since: compare the preview with your accounting software, and confirm the batch (--after-restore)",
		backupAt.UTC().Format("2006-01-02 15:04 UTC"))
	err.Detail = accounting.DetailAfterRestore
	return err
}
