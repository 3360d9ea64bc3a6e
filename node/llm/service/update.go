package service

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/result/preview"
	"github.com/recto-edge/recto/node/store/setting"
)

// updateJob requests that all outdated documents of a type are processed again. It lists none of them, because an
// updated document is no longer outdated.
type updateJob struct {
	By    string            `json:"by"`
	Scope accessscope.Scope `json:"scope"`
}

// updateJobs returns the jobs in the shared state, by type name.
func (s *Service) updateJobs() setting.Group[updateJob] {
	return setting.NewGroup[updateJob](s.cfg.Gate.State, "type_update")
}

// scanOutdated calls visit for the finished and waiting documents that another definition of t has read, until visit
// returns false. It leaves out a reopened document until its approval, because processing would finish it.
func (s *Service) scanOutdated(ctx context.Context, t doc.Type, visit func(doc.Record) bool) error {
	revision := t.Revision()
	return s.scan(ctx, doc.Query{Type: t.Name}, func(r doc.Record) bool {
		isSettled := r.Result != nil && (r.State == doc.StateDone || r.State == doc.StateReview)
		isReopened := typechange.WasFinished(r) &&
			slices.Contains(r.ReviewReasons, doc.ReviewReason{Code: doc.ReasonApprovalRequired})
		return !isSettled || isReopened || lifecycle.IsContainer(r) || r.Result.TypeRevision == revision || visit(r)
	})
}

// EstimateUpdate returns the number of documents that UpdateDocuments would process, and the likely cost.
func (s *Service) EstimateUpdate(ctx context.Context, typeName string) (preview.Update, error) {
	out := preview.Update{IsRunning: s.updateJobs().At(typeName).Version() != 0}
	t, err := s.cfg.Types.Get(ctx, typeName)
	if err != nil {
		return out, err
	}
	history, err := s.cfg.TypeHistory(ctx, typeName)
	if err != nil {
		return out, err
	}
	settings, err := s.effectiveSettings()
	if err != nil {
		return out, err
	}
	if out.InProgress, err = s.countInProgress(ctx, t); err != nil {
		return out, err
	}
	var usage recentUsage
	var sample []doc.Record
	risks := map[string][]typechange.Risk{} // by the revision of the type
	err = s.scanOutdated(ctx, t, func(r doc.Record) bool {
		if out.Documents++; r.IsApproved() {
			out.Approved++
		}
		revision := r.Result.TypeRevision
		if _, isKnown := risks[revision]; !isKnown {
			risks[revision] = nil
			if change := typechange.Between(history, r, t); change != nil {
				risks[revision] = typechange.Risks(change.Former, t)
			}
		}
		out.Losses = typechange.CountLosses(out.Losses, risks[revision], r)
		usage.add(r, false)
		d := fill.Document{Record: r, Type: t, Result: *r.Result}
		if typechange.WasFinished(r) {
			d.Update = typechange.Between(history, r, t)
		}
		if fill.MayRequest(settings, d) {
			if out.Requests += max(1, r.Result.Usage.Questions); len(sample) < forecastPreviews {
				sample = append(sample, r)
			}
		}
		return true
	})
	if out.Currency = settings.Currency; usage.questions > 0 {
		out.Micros = int64(float64(out.Requests) * s.costPerRequest(ctx, usage))
	} else {
		out.Micros = int64(out.Requests) * s.meanMaxCost(ctx, t, sample)
	}
	return out, err
}

// FindLosses returns the values that documents would lose if draft replaced the stored type of its name.
func (s *Service) FindLosses(ctx context.Context, draft doc.Type) (losses []typechange.Loss, err error) {
	stored, err := s.cfg.Types.Get(ctx, draft.Name)
	if doc.CodeOf(err) == doc.NotFound {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	risks := typechange.Risks(stored, draft)
	if len(risks) == 0 {
		return nil, nil
	}
	err = s.scan(ctx, doc.Query{Type: draft.Name}, func(r doc.Record) bool {
		if r.State != doc.StateFailed && !lifecycle.IsContainer(r) {
			losses = typechange.CountLosses(losses, risks, r)
		}
		return true
	})
	return losses, err
}

// countInProgress returns the number of documents whose reading as t has not finished.
func (s *Service) countInProgress(ctx context.Context, t doc.Type) (count int, err error) {
	revision := t.Revision()
	visit := func(r doc.Record) bool {
		if !r.State.Settled() || r.AwaitsModel() && r.Result.TypeRevision == revision {
			count++
		}
		return true
	}
	for _, state := range []doc.State{doc.StateReceived, doc.StateQueued, doc.StateReading, doc.StateHeld, doc.StateReview} {
		if err := s.scan(ctx, doc.Query{Type: t.Name, State: state}, visit); err != nil {
			return 0, err
		}
	}
	return count, nil
}

// meanMaxCost builds the requests of some documents without sending them, and returns the mean upper bound of a
// document's cost.
func (s *Service) meanMaxCost(ctx context.Context, t doc.Type, sample []doc.Record) (micros int64) {
	for _, r := range sample {
		d := s.storedDocument(r, t)
		d.Fresh = true
		requests, _ := egress.Preview(ctx, func(ctx context.Context) error { // only this function could fail
			s.previewFiller.Complete(ctx, d)
			return nil
		})
		for _, q := range requests {
			micros += q.Most.Micros
		}
	}
	return micros / int64(max(1, len(sample)))
}

// UpdateDocuments processes all documents in the caller's access scope again that an earlier definition of the type has
// read, and returns their number. It works in the background. If this node stops, the leader continues.
func (s *Service) UpdateDocuments(ctx context.Context, typeName, actor string) (count int, err error) {
	t, err := s.cfg.Types.Get(ctx, typeName)
	if err != nil {
		return 0, err
	}
	if err := s.scanOutdated(ctx, t, func(doc.Record) bool { count++; return true }); err != nil || count == 0 {
		return 0, err
	}
	if err := s.updateJobs().At(typeName).Set(ctx, updateJob{actor, accessscope.FromContext(ctx)}); err != nil {
		return 0, err
	}
	s.work.Go(func(ctx context.Context) { s.runUpdateJob(ctx, typeName) })
	return count, nil
}

// runUpdateJob runs the stored job of a type and deletes it. The job stays for the leader's next round if it fails, or
// if this node is already running a job.
func (s *Service) runUpdateJob(ctx context.Context, typeName string) {
	if !s.updating.TryLock() {
		return
	}
	defer s.updating.Unlock()
	stored := s.updateJobs().At(typeName)
	job, version, err := stored.Get()
	if version == 0 {
		return
	}
	if err == nil {
		err = s.requeueOutdated(accessscope.NewContext(ctx, job.Scope), typeName, job.By)
	}
	if err == nil && stored.Version() == version {
		err = stored.Delete(ctx)
	}
	if err != nil && ctx.Err() == nil && doc.CodeOf(err) != doc.Unavailable {
		s.cfg.Logger.Warn("cannot update all documents of the type; retrying", "type", typeName, "error", err)
	}
}

func (s *Service) requeueOutdated(ctx context.Context, typeName, actor string) error {
	t, err := s.cfg.Types.Get(ctx, typeName)
	if doc.CodeOf(err) == doc.NotFound {
		return nil
	} else if err != nil {
		return err
	}
	var inProgress []doc.Record
	scanErr := s.scanOutdated(ctx, t, func(r doc.Record) bool {
		if _, textErr := s.cfg.Reader.PageText(ctx, r); doc.DetailOf(textErr) == doc.DetailPassword {
			s.cfg.Logger.Warn("cannot update the document without its password", "id", r.ID)
			return true
		}
		if typechange.WasFinished(r) || r.Review != nil {
			r.Type = t.Name // detecting another type would discard its values
		}
		if inProgress, err = s.awaitFreeTurn(ctx, inProgress); err == nil {
			inProgress, err = append(inProgress, r), s.requeueDocument(ctx, r, actor)
		}
		return err == nil
	})
	if err != nil {
		return err
	}
	return scanErr
}

// isUpdate reports whether r is a finished document that is processed again because its type has been edited.
func (s *Service) isUpdate(ctx context.Context, r doc.Record) bool {
	if !typechange.WasFinished(r) {
		return false
	}
	t, err := s.cfg.Types.Get(ctx, r.Result.Type)
	if err != nil {
		return false
	}
	change, _ := s.cfg.TypeHistory.Find(ctx, r, t) // the worker reports an unreadable history
	return change != nil
}
