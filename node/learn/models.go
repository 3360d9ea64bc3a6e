package learn

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// Models implements the API for the models and accuracy targets of document types.
type Models struct {
	Learner *Learner
	// AskTrainer forwards a request to the node that trains for the cluster. forwarded is false, and nothing is
	// sent, if that is this node or there is no leader.
	AskTrainer func(ctx context.Context, q TrainerRequest) (response doc.ModelList, forwarded bool, err error)
}

// TrainerRequest requests the training status of a document type or, if Train is set, a training run.
type TrainerRequest struct {
	Type  string `json:"type"`
	Train bool   `json:"train"`
}

// Models returns the models and training status of a document type.
func (m Models) Models(ctx context.Context, typeName string) (doc.ModelList, error) {
	return m.queryTrainer(ctx, TrainerRequest{Type: typeName})
}

// Train requests that a new model be trained for the named document type. Training runs in the background once
// there is spare capacity. It returns the type's models and training status. The last argument is ignored.
func (m Models) Train(ctx context.Context, typeName, _ string) (doc.ModelList, error) {
	return m.queryTrainer(ctx, TrainerRequest{Type: typeName, Train: true})
}

// queryTrainer sends q, a request to train a model or to report training status, to the node that trains models
// for the cluster. It handles q locally if that is this node or there is no leader. If a forwarded status request
// fails, it returns this node's own list of models.
func (m Models) queryTrainer(ctx context.Context, q TrainerRequest) (doc.ModelList, error) {
	if _, err := m.lookUpType(ctx, q.Type); err != nil {
		return doc.ModelList{}, err
	}
	response, forwarded, err := m.AskTrainer(ctx, q)
	if !forwarded || err != nil && !q.Train {
		return m.HandleTrainerRequest(ctx, q)
	}
	return response, err
}

// HandleTrainerRequest handles the training request q on this node, regardless of which node trains for the cluster, and returns
// the document type's models and training status.
func (m Models) HandleTrainerRequest(ctx context.Context, q TrainerRequest) (doc.ModelList, error) {
	t, err := m.lookUpType(ctx, q.Type)
	if err != nil {
		return doc.ModelList{}, err
	}
	if q.Train {
		m.Learner.askForTraining(q.Type)
	}
	out := m.Learner.listModels(q.Type)
	out.Labels = m.Learner.Knowledge()[q.Type].Labels(t)
	return out, nil
}

// Activate makes the given model the one used for a document type, on behalf of user, and returns the type's
// updated list of models.
func (m Models) Activate(ctx context.Context, typeName, model, user string) (doc.ModelList, error) {
	if _, err := m.lookUpType(ctx, typeName); err != nil {
		return doc.ModelList{}, err
	}
	return m.Learner.Activate(ctx, typeName, model, user)
}

// Targets returns the accuracy targets of a document type and their effects.
func (m Models) Targets(ctx context.Context, typeName string) (doc.TargetReport, error) {
	t, err := m.lookUpType(ctx, typeName)
	if err != nil {
		return doc.TargetReport{}, err
	}
	return m.Learner.Targets(t), nil
}

// PutTargets sets the accuracy targets of a document type and returns their effects.
func (m Models) PutTargets(ctx context.Context, typeName string, targets doc.Targets, _ string) (doc.TargetReport, error) {
	t, err := m.lookUpType(ctx, typeName)
	if err != nil {
		return doc.TargetReport{}, err
	}
	return m.Learner.PutTargets(ctx, t, targets)
}

func (m Models) lookUpType(ctx context.Context, name string) (doc.Type, error) {
	return m.Learner.cfg.Documents.Type(ctx, name)
}

// listModels returns the trained and built-in models of a document type known to this node, with their states.
func (l *Learner) listModels(typeName string) doc.ModelList {
	l.mu.Lock()
	s := l.stateOf(typeName)
	out := doc.ModelList{Type: typeName, Live: digestOf(s.live), Models: []doc.ModelInfo{}, Reviewed: len(s.verdicts), Training: s.training, Warning: s.warning}
	l.mu.Unlock()
	c := l.chosen(typeName)
	shipped := doc.ModelInfo{Digest: digestOf(l.cfg.Shipped[typeName]), State: doc.ModelShipped, Why: "built-in rules, which need no training"}
	if m := l.cfg.Shipped[typeName]; m != nil {
		shipped.Why = "came with Recto"
		shipped.MadeAt, shipped.Documents, shipped.Vendors, shipped.Labels = m.Card.MadeAt, m.Card.Documents, m.Card.Vendors, m.Card.Labels
	}
	for _, e := range l.entries(typeName) {
		e.State = doc.ModelAside
		out.Models = append(out.Models, e.ModelInfo)
	}
	out.Models = append(out.Models, shipped)
	for i := range out.Models {
		m := &out.Models[i]
		hex := bare(m.Digest)
		if m.State == doc.ModelShipped {
			hex = ""
		}
		switch {
		case hex == c.Live:
			m.State = doc.ModelLive
			if c.Why != "" {
				m.Why = c.Why
			}
			if c.By != byTraining {
				m.ChosenBy = c.By
			}
		case hex == c.Previous && !c.At.IsZero():
			m.State = doc.ModelPrevious
		}
	}
	return out
}
