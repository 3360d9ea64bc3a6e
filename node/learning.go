package node

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/learn"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/background"
)

// partLearning is what was learned on this site, as readiness and status name it.
// It never keeps a node from being ready: what ships reads too.
const partLearning = "learning"

// loadPatience bounds what the start waits for models and memory: a store that is
// away is asked again in the background.
const loadPatience = 5 * time.Second

// learnParts is the document types, what people say of documents, and what was
// learned from it.
type learnParts struct {
	types   *doctypes.Catalogue
	learner *learn.Learner
	models  learn.Models
	reviews *review.Service
}

// prepareLearning takes up what was learned, before documents are read or the API
// asks for it.
func (n *Node) prepareLearning(ctx context.Context) error {
	shipped := map[string]*lesson.Model{}
	for name, b := range types.Models() {
		m, err := lesson.DecodeModel(b)
		if err != nil {
			return fmt.Errorf("the shipped model for %s: %w", name, err)
		}
		shipped[name] = m
	}
	n.learner = learn.New(learn.Config{
		State: n.members.State(), Objects: blob.ByteStore{Store: n.store}, Own: blob.ByteStore{Store: n.local},
		Documents: learn.IndexSource{Index: n.db.Index(), Words: n.worker.PageText, Types: n.types}, Shipped: shipped,
		Usual: doc.Target{Precision: reader.DefaultTarget.Precision, Delta: reader.DefaultTarget.Delta, MinGroups: reader.DefaultTarget.MinGroups, Apart: reader.DefaultTarget.Apart},
		After: n.cfg.Learn.After, Quiet: n.cfg.Learn.Quiet,
		Changed: n.showLearning, Turn: n.members.LeaderContext, Logger: n.log.With("component", "learning"),
	})
	n.models = learn.Models{Learner: n.learner, AskTrainer: n.askTrainer}
	n.reviews = &review.Service{Records: n.record, Reader: n.worker, Types: n.types, Learner: n.learner, Books: n.books, Decider: n.decider}
	n.reviews.Companies, n.decider.Templates = n.books.Companies, n.learner
	ctx, cancel := context.WithTimeout(ctx, loadPatience)
	defer cancel()
	n.learner.Load(ctx)
	return nil
}

// startLearning begins to learn, once the index knows the reviews.
func (n *Node) startLearning(context.Context) error {
	n.learner.Start()
	releaser := &review.Releaser{
		Dispatcher: &review.Dispatcher{Service: n.reviews, State: n.members.State()},
		Knowledge:  n.learner.Knowledge, Logger: n.log.With("component", "learning"),
	}
	work := background.New()
	work.Every(review.ReleaseInterval, releaser.Run)
	n.onStop(partLearning, func(context.Context) error {
		work.Stop()
		return n.learner.Close()
	})
	return nil
}

// showLearning shows in the status when a chosen model cannot be used.
func (n *Node) showLearning() {
	n.parts.set(partLearning, partOK, strings.Join(n.learner.Trouble(), "; "))
}

// maxModels bounds the list of a type's models, in bytes.
const maxModels = 4 << 20

// askTrainer asks the member that leads, which trains for all, where that is not
// this one.
func (n *Node) askTrainer(ctx context.Context, q learn.TrainerRequest) (answer doc.ModelList, elsewhere bool, err error) {
	leader := n.members.Leader()
	if leader == "" || leader == n.id.Node {
		return answer, false, nil
	}
	return answer, true, n.members.Post(ctx, leader, "/train", q, maxModels, &answer)
}
