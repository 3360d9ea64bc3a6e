package learn

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// A trained model holds text of its documents: learned labels, and the vendors of its held-back predictions. Training
// again does not remove that text, because earlier models are kept, and too few documents may be left for a new model.
// A scrub compares each stored model with the present state of its documents, so it does not depend on any event.

// remainingText is the text that a model may keep after an erasure.
type remainingText struct {
	printed string // squashed: the remaining documents, and the labels of the type and of the shipped model
	vendors map[string]bool
}

// documentText is the text that one document may have left in a model.
type documentText struct{ printed, vendor string }

func newRemainingText(t doc.Type, shipped *lesson.Model, documents []documentText) remainingText {
	var printed strings.Builder
	vendors := map[string]bool{"": true}
	for _, x := range documents {
		vendors[x.vendor] = true
		printed.WriteString(x.printed)
	}
	for _, spec := range t.Fields {
		printed.WriteString(value.Squash(strings.Join(spec.Labels, " ")))
		if shipped != nil {
			printed.WriteString(strings.Join(slices.Collect(maps.Keys(shipped.Wording[spec.Name])), " "))
		}
	}
	return remainingText{printed.String(), vendors}
}

// removeOthers removes all other text from m, which must not be in use, and reports whether there was any.
func (r remainingText) removeOthers(m *lesson.Model) (changed bool) {
	for _, labels := range m.Wording {
		count := len(labels)
		maps.DeleteFunc(labels, func(form string, _ lesson.CaptionStats) bool { return !strings.Contains(r.printed, form) })
		changed = changed || len(labels) < count
	}
	numbered := map[string]string{}
	for i, s := range m.Held {
		if r.vendors[s.Group] {
			continue
		}
		if numbered[s.Group] == "" {
			numbered[s.Group] = fmt.Sprint("#", i)
		}
		m.Held[i].Group, changed = numbered[s.Group], changed || numbered[s.Group] != s.Group
	}
	return changed
}

// scrubModels removes the text of erased documents from all stored models, including those of deleted types.
func (l *Learner) scrubModels(ctx context.Context) error {
	if !l.cfg.Documents.IsComplete() {
		return errIndexIncomplete
	}
	names := l.storedModels().Keys("")
	for i, key := range names {
		names[i], _, _ = strings.Cut(key, "/")
	}
	var errs []error
	for _, name := range slices.Compact(names) {
		cache := map[string]documentText{}
		for _, e := range l.entries(name) {
			if err := l.scrubModel(ctx, name, e, cache); err != nil {
				errs = append(errs, fmt.Errorf("model %s of type %s: %w", short(bare(e.Digest)), name, err))
			}
		}
	}
	if !l.cfg.Documents.IsComplete() {
		return errIndexIncomplete
	}
	return errors.Join(errs...)
}

// loadRemainingText returns the text that a model may keep. Only the model's own documents count, because the erasure
// of another document would not scrub the model again. cache holds the documents that are already loaded, by ID.
func (l *Learner) loadRemainingText(
	ctx context.Context, typeName string, documents []string, cache map[string]documentText,
) (remainingText, error) {
	t, err := l.cfg.Documents.Type(ctx, typeName)
	if err != nil && doc.CodeOf(err) != doc.NotFound {
		return remainingText{}, err
	}
	var texts []documentText
	for _, id := range documents {
		r, _ := l.cfg.Documents.Known(doc.ID(id))
		if r.Review == nil || teachingType(r) != typeName {
			continue
		}
		if _, ok := cache[id]; !ok {
			if cache[id], err = l.loadText(ctx, r, t); err != nil {
				delete(cache, id)
				return remainingText{}, err
			}
		}
		texts = append(texts, cache[id])
	}
	if !l.cfg.Documents.IsComplete() {
		return remainingText{}, errIndexIncomplete
	}
	return newRemainingText(t, l.cfg.Shipped[typeName], texts), nil
}

// loadText returns the text of a reviewed document. A permanently unreadable document has none.
func (l *Learner) loadText(ctx context.Context, r doc.Record, t doc.Type) (documentText, error) {
	reading, err := l.loadWords(ctx, r)
	if ctx.Err() != nil || doc.CodeOf(err) == doc.Unavailable {
		return documentText{}, cmp.Or(ctx.Err(), err)
	}
	if err != nil {
		return documentText{}, nil
	}
	x := lessonOf(r, t, reading)
	var printed strings.Builder
	for _, row := range layout.Arrange(x.Reading).Rows {
		printed.WriteString(value.Squash(row.Text))
	}
	return documentText{printed.String(), x.Vendor}, nil
}

// scrubModel removes the text of erased documents from a model, unless its entry shows that this is done.
func (l *Learner) scrubModel(ctx context.Context, typeName string, e entry, cache map[string]documentText) error {
	hex := bare(e.Digest)
	documents, listErr := l.trainedOn(ctx, typeName, hex)
	gone := l.erasedAmong(documents)
	if listErr == nil && (len(gone) == 0 || e.Scrubbed && slices.Equal(gone, e.Gone)) {
		return nil
	}
	m, err := l.fetch(ctx, typeName, hex)
	switch {
	case doc.CodeOf(err) == doc.NotFound:
		return nil
	case listErr != nil:
		return listErr
	case doc.CodeOf(err) == doc.Invalid: // the file can be neither used nor rewritten
		l.log.Warn("deleting an unreadable model that was trained on an erased document", "type", typeName, "model", short(hex))
		return l.deleteModel(ctx, typeName, hex)
	case err != nil:
		return err
	}
	remaining, err := l.loadRemainingText(ctx, typeName, documents, cache)
	if err != nil {
		return err
	}
	e.Gone, e.Erased, e.Scrubbed = gone, len(gone), true
	if !remaining.removeOthers(m) {
		return l.storedModels().At(typeName+"/"+hex).Set(ctx, e)
	}
	return l.replaceModel(ctx, e, m, documents)
}

// replaceModel replaces the model of e by its changed copy m, which gets another digest.
func (l *Learner) replaceModel(ctx context.Context, e entry, m *lesson.Model, documents []string) error {
	typeName, old := m.Type, bare(e.Digest)
	body, err := m.Encode()
	if err != nil {
		return err
	}
	if m, err = lesson.DecodeModel(body); err != nil {
		return err
	}
	e.Digest = m.Digest()
	if err := l.keep(ctx, m, e, documents); err != nil {
		return err
	}
	if err := l.replaceInChoice(ctx, typeName, old, bare(e.Digest)); err != nil {
		return err
	}
	return l.deleteModel(ctx, typeName, old)
}

// DeleteOrphanedModels deletes the model files that have no entry and were trained on an erased document. A series of
// incremental backups restores such files. Call it only after a complete restore, when no further entries will arrive.
func (l *Learner) DeleteOrphanedModels(ctx context.Context) error {
	keys, err := l.cfg.Objects.Keys(ctx, modelsPrefix)
	errs := []error{err}
	for _, key := range keys {
		name, isList := strings.CutSuffix(strings.TrimPrefix(key, modelsPrefix), documentsSuffix)
		if !isList || l.storedModels().At(name).Exists() {
			continue
		}
		typeName, hex, _ := strings.Cut(name, "/")
		documents, err := l.trainedOn(ctx, typeName, hex)
		if len(l.erasedAmong(documents)) > 0 {
			err = l.deleteModelFiles(ctx, typeName, hex)
		}
		if doc.CodeOf(err) != doc.NotFound {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// erasedAmong returns the IDs of the erased documents among ids.
func (l *Learner) erasedAmong(ids []string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		r, ok := l.cfg.Documents.Known(doc.ID(id))
		return !ok || r.State != doc.StateErased
	})
}

// replaceInChoice makes the model next the live or the previous model of a type, if the model old is.
func (l *Learner) replaceInChoice(ctx context.Context, typeName, old, next string) error {
	if c := l.chosen(typeName); c.Live != old && c.Previous != old {
		return nil
	}
	err := l.storedChoices().At(typeName).Update(ctx, func(c choice, _ uint64, err error) (choice, error) {
		for _, model := range []*string{&c.Live, &c.Previous} {
			if *model == old {
				*model = next
			}
		}
		return c, err
	})
	l.takeUpChoices(ctx)
	return err
}

// deleteModel deletes the files of a model and then its entry, by which a failed deletion is found again.
func (l *Learner) deleteModel(ctx context.Context, typeName, hex string) error {
	if err := l.deleteModelFiles(ctx, typeName, hex); err != nil {
		return err
	}
	return l.storedModels().At(typeName + "/" + hex).Delete(ctx)
}

// deleteModelFiles deletes the list of documents last, because a scrub needs the list for as long as the model exists.
func (l *Learner) deleteModelFiles(ctx context.Context, typeName, hex string) error {
	for _, key := range []string{modelKey(typeName, hex), documentsKey(typeName, hex)} {
		if err := l.cfg.Objects.Delete(ctx, key); err != nil {
			return err
		}
	}
	return nil
}
