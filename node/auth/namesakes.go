package auth

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// KindFormerUser maps a user name to the times at which each of its removed users got it, oldest first.
const KindFormerUser = "former_user"

const userSourcePrefix = string(ByPassword) + ":"

// isUserSource reports whether a source of documents names a user.
func isUserSource(source string) bool { return strings.HasPrefix(source, userSourcePrefix) }

// bindUserNames returns the scope s in which each user name stands for one person: the last one who had the name when s
// was granted, or else the first who got it.
func (a *Auth) bindUserNames(s storedScope) (accessscope.Scope, error) {
	bound := accessscope.Scope{Types: s.Types}
	for _, source := range s.Sources {
		if !isUserSource(source) {
			bound.Sources = append(bound.Sources, a.cfg.SourceNames(source)...)
			continue
		}
		starts, _, err := a.listNameStarts(strings.TrimPrefix(source, userSourcePrefix))
		if err != nil {
			return accessscope.Nobody, err
		}
		var since, until time.Time
		for i, start := range starts {
			if i > 0 && start.After(s.Granted) {
				until = start
				break
			}
			since = start
		}
		bound = bound.WithUploads(source, since, until)
	}
	return bound, nil
}

// listNameStarts returns when each user of a name got it, oldest first, and the version of the stored part of that list.
func (a *Auth) listNameStarts(name string) (starts []time.Time, version uint64, err error) {
	if version, _, err = a.load(KindFormerUser, name, &starts); err != nil {
		return nil, 0, err
	}
	switch since, err := a.nameHeldSince(name); {
	case doc.CodeOf(err) == doc.NotFound:
	case err != nil:
		return nil, 0, err
	case !slices.ContainsFunc(starts, since.Equal):
		starts = append(starts, since)
	}
	slices.SortFunc(starts, time.Time.Compare) // a restore can bring back a removed user
	return starts, version, nil
}

// nameHeldSince returns when the present user of that name got the name. The account of an external user is created
// again whenever the user's groups change, so the reservation of the name counts instead. Errors: NotFound.
func (a *Auth) nameHeldSince(name string) (time.Time, error) {
	acc, _, err := a.account(name)
	if err == nil && acc.From == "" {
		return acc.CreatedAt, nil
	}
	o, _, isReserved, ownerErr := a.ownerOf(name)
	if ownerErr != nil || isReserved {
		return o.Since, ownerErr
	}
	return time.Time{}, err
}

// noteFormerUser remembers when a user who is about to be removed got the name.
func (a *Auth) noteFormerUser(ctx context.Context, name string) error {
	starts, version, err := a.listNameStarts(name)
	if err != nil {
		return err
	}
	return a.save(ctx, KindFormerUser, name, starts, version)
}
