package learn

import (
	"context"
	"maps"
	"slices"
	"time"
)

// ForgetType removes, on all nodes, what a type has learned and its review settings, so that a later type of the same name
// inherits nothing. Call it before the type is deleted.
func (l *Learner) ForgetType(ctx context.Context, typeName string) error {
	if err := l.WaitCurrent(ctx); err != nil {
		return err
	}
	l.mu.Lock()
	teachers := slices.Sorted(maps.Keys(l.stateOf(typeName).teachers)) // reviewed as this type, and read as another since
	l.mu.Unlock()
	if err := l.ForgetLayout(ctx, teachers); err != nil {
		return err
	}
	if err := l.DeleteFreeAreas(ctx, typeName); err != nil {
		return err
	}
	if err := l.storedTargets().At(typeName).Delete(ctx); err != nil {
		return err
	}
	if stored := l.storedChoices().At(typeName); stored.Exists() { // not deleted, because nodes follow the existing choices
		if err := stored.Overwrite(ctx, choice{At: time.Now().UTC(), Why: "the type was deleted"}); err != nil {
			return err
		}
	}
	objects, err := l.cfg.Objects.Keys(ctx, modelsPrefix+typeName+"/")
	if err != nil {
		return err
	}
	for _, key := range l.storedModels().Keys(typeName + "/") {
		if err := l.storedModels().At(key).Delete(ctx); err != nil {
			return err
		}
	}
	return l.deleteObjects(ctx, objects)
}
