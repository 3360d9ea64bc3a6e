package learn

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/store/setting"
)

// Sections of the control state. What is large lies in the object store: a model
// under models/<type>/<sha256>.model, the documents it was trained on beside it.
const (
	kindModel  = "model"        // <type>/<sha256>: entry
	kindChoice = "model_choice" // <type>: choice
	kindTarget = "target"       // <type>: doc.Targets
)

// Parts of the object keys of a model.
const (
	modelsPrefix    = "models/"
	documentsSuffix = ".documents.json"
)

// keptAside is how many models of a type are kept beside the live and the
// previous one.
const keptAside = 5

// entry is what the registry knows of a model beside its file.
type entry struct {
	doc.ModelInfo
	Set  string   `json:"set"`            // digest of the lessons it was made from
	Gone []string `json:"gone,omitempty"` // documents it was trained on that are erased
	// Scrubbed reports that the model has no text of the documents in Gone.
	Scrubbed bool `json:"scrubbed,omitempty"`
}

// choice is which model is live; "" is the shipped one.
type choice struct {
	Live     string    `json:"live"`
	Previous string    `json:"previous"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
	Why      string    `json:"why"`
}

// bare gives the hexadecimal digits of a model's digest.
func bare(digest string) string {
	if _, hex, ok := strings.Cut(digest, "@sha256:"); ok {
		return hex
	}
	return digest
}

// A model is named by what it says, which need not be the digest of its bytes:
// hence the extension, for a bare digest would promise that.
func modelKey(typeName, hex string) string { return modelsPrefix + typeName + "/" + hex + ".model" }

func documentsKey(typeName, hex string) string {
	return modelsPrefix + typeName + "/" + hex + documentsSuffix
}

// entries gives the models of a type that were made here, newest first.
func (l *Learner) entries(typeName string) []entry {
	var out []entry
	for _, e := range l.storedModels().List(typeName + "/") {
		if e.Err != nil {
			l.log.Error("cannot read the entry of a model; leaving it out", "key", e.Key, "error", e.Err)
			continue
		}
		out = append(out, e.Value)
	}
	slices.SortFunc(out, func(a, b entry) int { return b.MadeAt.Compare(a.MadeAt) })
	return out
}

func (l *Learner) chosen(typeName string) choice {
	c, _, err := l.storedChoices().At(typeName).Get()
	if err != nil {
		l.log.Error("cannot read which model was chosen; using the shipped one", "type", typeName)
	}
	return c
}

// storedModels returns the entries of the trained models, by type and digest.
func (l *Learner) storedModels() setting.Group[entry] {
	return setting.NewGroup[entry](l.cfg.State, kindModel)
}

// storedChoices returns the choice of the live model, by type.
func (l *Learner) storedChoices() setting.Group[choice] {
	return setting.NewGroup[choice](l.cfg.State, kindChoice)
}

// storedTargets returns the accuracy targets, by type.
func (l *Learner) storedTargets() setting.Group[doc.Targets] {
	return setting.NewGroup[doc.Targets](l.cfg.State, kindTarget)
}

// keep stores a model with its entry and the documents it was trained on.
func (l *Learner) keep(ctx context.Context, m *lesson.Model, e entry, documents []string) error {
	hex := bare(m.Digest())
	body, err := m.Encode()
	if err != nil {
		return err
	}
	list, err := json.Marshal(documents)
	if err != nil {
		return fmt.Errorf("store model: %w", err)
	}
	err = errors.Join(l.cfg.Objects.Put(ctx, modelKey(m.Type, hex), body), l.cfg.Objects.Put(ctx, documentsKey(m.Type, hex), list))
	if err == nil {
		err = l.storedModels().At(m.Type+"/"+hex).Set(ctx, e)
	}
	if err != nil {
		return fmt.Errorf("store model: %w", err)
	}
	return nil
}

// fetch reads a model of a type: Invalid when its file is cut, of another version
// or another model, NotFound when there is none.
func (l *Learner) fetch(ctx context.Context, typeName, hex string) (*lesson.Model, error) {
	body, err := l.cfg.Objects.Get(ctx, modelKey(typeName, hex))
	if doc.DetailOf(err) == doc.DetailDamaged { // seen by the store, and nobody has a good copy
		return nil, doc.Errorf(doc.Invalid, "the file of model %s is truncated or damaged: it cannot be used", short(hex))
	}
	if err != nil {
		return nil, fmt.Errorf("model %s: %w", short(hex), err)
	}
	m, err := lesson.DecodeModel(body)
	if err != nil {
		return nil, err
	}
	if bare(m.Digest()) != hex || m.Type != typeName {
		return nil, doc.Errorf(doc.Invalid, "the file of model %s for %s is damaged: it contains a different model", short(hex), typeName)
	}
	return m, nil
}

func short(hex string) string { return hex[:min(8, len(hex))] }

// prune drops the oldest models beyond those that are kept.
func (l *Learner) prune(ctx context.Context, typeName string) {
	c, aside := l.chosen(typeName), 0
	for _, e := range l.entries(typeName) {
		hex := bare(e.Digest)
		if hex == c.Live || hex == c.Previous {
			continue
		}
		if aside++; aside <= keptAside {
			continue
		}
		if err := l.deleteModel(ctx, typeName, hex); err != nil {
			l.log.Warn("cannot remove an old model", "type", typeName, "error", err)
		}
	}
}

// trainedOn gives the documents that a model was trained on.
func (l *Learner) trainedOn(ctx context.Context, typeName, hex string) ([]string, error) {
	raw, err := l.cfg.Objects.Get(ctx, documentsKey(typeName, hex))
	if err != nil {
		return nil, err
	}
	var out []string
	if err := json.Unmarshal(raw, &out); err != nil {
		return nil, fmt.Errorf("documents of model %s: %w", short(hex), err)
	}
	return out, nil
}

// find gives the model that name means: "" for the shipped one, else its digits.
func (l *Learner) find(typeName, name string) (hex string, err error) {
	if name == doc.AsShipped {
		return "", nil
	}
	want := bare(name)
	var found []string
	for _, e := range l.entries(typeName) {
		if strings.HasPrefix(bare(e.Digest), want) {
			found = append(found, bare(e.Digest))
		}
	}
	if m := l.cfg.Shipped[typeName]; m != nil && strings.HasPrefix(bare(m.Digest()), want) {
		found = append(found, "")
	}
	switch {
	case want == "" || len(found) == 0:
		return "", doc.Errorf(doc.NotFound, "there is no model %q of type %s", name, typeName)
	case len(found) > 1:
		return "", doc.Errorf(doc.Invalid, "%q matches %d models of type %s: give more digits", name, len(found), typeName)
	}
	return found[0], nil
}
