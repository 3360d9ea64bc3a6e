package auth

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// KindSight keeps which documents somebody sees, by principal: user:anna, key:4k2m. Who has no entry sees all. It stands
// beside users and keys, so that a member of an earlier version that changes one of these leaves it alone.
const KindSight = "sight"

// Sight says which documents a principal sees. Admins see all: they could let themselves. Others see what they
// delivered themselves besides what was set.
func (a *Auth) Sight(p Principal) sight.Sight {
	if p.Kind == Anonymous {
		return sight.Nobody
	}
	if p.Role == Admin {
		return sight.Sight{}
	}
	own := string(p.Kind) + ":" + p.ID
	s, err := a.sightOf(own)
	if err != nil {
		return sight.Nobody // damaged: nothing is shown that may be forbidden
	}
	if s.Limited() {
		s.Sources = append(s.Sources, own)
	}
	return s
}

func (a *Auth) sightOf(who string) (s sight.Sight, err error) {
	_, _, err = a.load(KindSight, who, &s)
	return s, err
}

// shown is sightOf for lists of users and keys: nil for who sees all.
func (a *Auth) shown(kind Kind, id string) *sight.Sight {
	if s, err := a.sightOf(string(kind) + ":" + id); err == nil && s.Limited() {
		return &s
	}
	return nil
}

// LimitUser sets which documents a user sees; the zero value: all. Errors: NotFound, Invalid, Conflict for who is proved
// by another system: their groups say it.
func (a *Auth) LimitUser(ctx context.Context, name string, s sight.Sight) error {
	acc, _, err := a.account(name)
	if err != nil {
		return err
	}
	if err := elsewhere(acc, theGroups); err != nil {
		return err
	}
	return a.limit(ctx, string(ByPassword)+":"+acc.Name, acc.Role, s)
}

// LimitKey sets which documents the holder of an API key sees; the zero value: all. Errors: NotFound, Invalid.
func (a *Auth) LimitKey(ctx context.Context, id string, s sight.Sight) error {
	var key Key
	if _, ok, err := a.load(KindKey, id, &key); err != nil || !ok {
		return doc.Errorf(doc.NotFound, "there is no API key %q", id)
	}
	return a.limit(ctx, string(ByKey)+":"+id, key.Role, s)
}

func (a *Auth) limit(ctx context.Context, who string, role Role, s sight.Sight) error {
	if s = s.Clean(); s.Limited() && role == Admin {
		return doc.Errorf(doc.Invalid, "admins see all documents: choose another role first")
	}
	if err := checkSight(s); err != nil {
		return err
	}
	return a.keepSight(ctx, who, s)
}

func (a *Auth) keepSight(ctx context.Context, who string, s sight.Sight) error {
	var old sight.Sight
	version, found, err := a.load(KindSight, who, &old)
	switch {
	case !s.Limited() && !found:
		return nil
	case !s.Limited():
		return a.store.Delete(ctx, KindSight, who)
	case err == nil && old.Equal(s):
		return nil
	}
	if err := a.canLimit(s); err != nil {
		return err
	}
	return a.save(ctx, KindSight, who, s, version)
}

// canLimit refuses a limit that would not hold on every member.
func (a *Auth) canLimit(s sight.Sight) error {
	if !s.Limited() || a.cfg.Unlimiting == nil {
		return nil
	}
	if names := a.cfg.Unlimiting(); len(names) > 0 {
		return doc.Errorf(doc.Conflict, "an earlier version would still show all documents on %s: upgrade or remove it first", strings.Join(names, ", "))
	}
	return nil
}

var (
	typeForm   = regexp.MustCompile(`^[a-z][a-z0-9_-]{0,62}$`)
	sourceForm = regexp.MustCompile(`^[a-z]+:[^\s,;=][^,;=]*$`)
)

func checkSight(s sight.Sight) error {
	for _, t := range s.Types {
		if !typeForm.MatchString(t) {
			return doc.Errorf(doc.Invalid, "%q is not a document type: recto types lists them", t)
		}
	}
	for _, from := range s.Sources {
		if !sourceForm.MatchString(from) {
			return doc.Errorf(doc.Invalid, "%q is not a source: use the form key:ID, user:NAME, folder:PATH, bucket:NAME or mailbox:NAME", from)
		}
	}
	return nil
}

// shares reads which groups see which documents: "Personnel = contract, identity; Mail room = key:4k2m". What has a colon is
// a source, the rest are types.
func (g Groups) shares() (map[string]sight.Sight, error) {
	out := map[string]sight.Sight{}
	for part := range strings.SplitSeq(g.Sees, ";") {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		at := strings.LastIndex(part, "=") // the name of a group in a directory has some, too
		group := strings.TrimSpace(part[:max(at, 0)])
		var s sight.Sight
		for x := range strings.SplitSeq(part[at+1:], ",") {
			if strings.Contains(x, ":") {
				s.Sources = append(s.Sources, x)
			} else {
				s.Types = append(s.Types, x)
			}
		}
		if s = s.Clean(); group == "" || !s.Limited() {
			return nil, doc.Errorf(doc.Invalid, "%q does not say which documents a group sees: use the form Personnel = contract, identity; Mail room = key:4k2m", part)
		}
		if err := checkSight(s); err != nil {
			return nil, err
		}
		out[group] = s
	}
	return out, nil
}

// Sight gives what somebody's groups let them see: what all of these see together. Who is in no group that is named sees
// what * does or, without that, everything.
func (g Groups) Sight(of []string) sight.Sight {
	all, err := g.shares()
	if err != nil {
		return sight.Nobody // it was checked when it was set
	}
	var out sight.Sight
	for name, s := range all {
		if slices.ContainsFunc(of, func(group string) bool { return sameGroup(group, name) }) {
			out.Types, out.Sources = append(out.Types, s.Types...), append(out.Sources, s.Sources...)
		}
	}
	if !out.Limited() {
		out = all["*"]
	}
	return out.Clean()
}

// Same says whether a guest still has the role and the sight with which they signed in.
func (u User) Same(g Guest) bool {
	var s sight.Sight
	if u.Sees != nil {
		s = *u.Sees
	}
	return u.Role == g.Role && (s.Equal(g.Sees) || u.Role == Admin)
}

// forgetUser removes what stands beside the account of somebody who is not there any more.
func (a *Auth) forgetUser(ctx context.Context, name string) error {
	return errors.Join(a.forget(ctx, KindSight, string(ByPassword)+":"+name), a.forget(ctx, KindPasskey, name), a.forget(ctx, KindView, name), a.forget(ctx, KindOwner, name))
}
