package auth

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// KindSight is the store kind of access scopes, keyed by principal: user:anna, key:4k2m. A principal without an
// entry sees all documents. Scopes are stored separately from users and keys, so that a node with an earlier
// version cannot drop them when it rewrites those records.
const KindSight = "sight"

// AccessScope returns the set of documents that p may see. Admins see all documents, since they could grant
// themselves access. A restricted principal sees its own uploads in addition to its configured scope. A key sees no more
// than its owner.
func (a *Auth) AccessScope(p Principal) accessscope.Scope {
	if p.Kind == Anonymous {
		return accessscope.Nobody
	}
	if p.Role == Admin {
		return accessscope.Scope{}
	}
	if p.Kind == ByKey {
		return a.limitToOwner(a.ownScope(p), p.ID)
	}
	return a.ownScope(p)
}

// ownScope returns the scope that is stored for p, with p's own uploads.
func (a *Auth) ownScope(p Principal) accessscope.Scope {
	own := string(p.Kind) + ":" + p.ID
	s, err := a.loadScope(own)
	if err != nil {
		return accessscope.Nobody // corrupt entry: fail closed
	}
	if !s.IsRestricted() {
		return s.Scope
	}
	scope, err := a.bindUserNames(s)
	if err != nil {
		return accessscope.Nobody
	}
	if p.Kind != ByPassword { // the ID of a key is never used again
		scope.Sources = append(scope.Sources, own)
	} else if since, err := a.nameHeldSince(p.ID); err == nil {
		scope = scope.WithUploads(own, since, time.Time{})
	}
	return scope
}

// storedScope is the stored form of an access scope.
type storedScope struct {
	accessscope.Scope
	// Granted is when an admin chose the scope. It is zero if that is unknown.
	Granted time.Time `json:"granted,omitzero"`
}

// loadScope returns the stored access scope of a principal such as user:anna, or the unrestricted zero value if
// there is none.
func (a *Auth) loadScope(principal string) (s storedScope, err error) {
	_, _, err = a.load(KindSight, principal, &s)
	return s, err
}

// scopeForListing returns a principal's access scope for display in lists of users and keys, or nil if it is
// unrestricted.
func (a *Auth) scopeForListing(kind Kind, id string) *accessscope.Scope {
	if s, err := a.loadScope(string(kind) + ":" + id); err == nil && s.IsRestricted() {
		return new(a.withPresentNames(s.Scope))
	}
	return nil
}

// withPresentNames returns s with the present path of each folder.
func (a *Auth) withPresentNames(s accessscope.Scope) accessscope.Scope {
	var sources []string
	for _, source := range s.Sources {
		sources = append(sources, a.cfg.SourceNames(source)[0])
	}
	slices.Sort(sources)
	return accessscope.Scope{Types: s.Types, Sources: slices.Compact(sources)}
}

// StoredScopes returns the access scopes of the local users and the keys, by principal such as user:anna.
func (a *Auth) StoredScopes() map[string]accessscope.Scope {
	all := map[string]accessscope.Scope{}
	for principal := range a.store.List(KindSight) {
		if name, isUser := strings.CutPrefix(principal, userSourcePrefix); isUser {
			if acc, _, err := a.account(name); err != nil || acc.From != "" {
				continue
			}
		}
		if s, err := a.loadScope(principal); err == nil {
			all[principal] = s.Scope
		}
	}
	return all
}

// Sources returns all users and API keys as the senders of documents, such as user:anna and key:4k2m.
func (a *Auth) Sources() (sources []string) {
	for kind, prefix := range map[string]Kind{KindKey: ByKey, KindUser: ByPassword, KindOwner: ByPassword} {
		for id := range a.store.List(kind) {
			sources = append(sources, string(prefix)+":"+id)
		}
	}
	return sources
}

// SetUserScope sets which documents a user may see; the zero value allows all. Errors: NotFound, Invalid, Conflict
// for an external user, whose groups determine the scope.
func (a *Auth) SetUserScope(ctx context.Context, name string, s accessscope.Scope) error {
	acc, _, err := a.account(name)
	if err != nil {
		return err
	}
	if err := rejectIfExternal(acc, msgExternalGroups); err != nil {
		return err
	}
	return a.setScope(ctx, string(ByPassword)+":"+acc.Name, acc.Role, s)
}

// SetKeyScope sets which documents an API key may access; the zero value allows all. Errors: NotFound, Invalid.
func (a *Auth) SetKeyScope(ctx context.Context, id string, s accessscope.Scope) error {
	var key Key
	if _, ok, err := a.load(KindKey, id, &key); err != nil || !ok {
		return doc.Errorf(doc.NotFound, "there is no API key %q", id)
	}
	return a.setScope(ctx, string(ByKey)+":"+id, key.Role, s)
}

// setScope validates and stores the access scope s, which limits the documents that a user or API key may see.
// principal identifies the user or key, such as "user:anna", and role is its role. Restricting an admin is an
// error.
func (a *Auth) setScope(ctx context.Context, principal string, role Role, s accessscope.Scope) error {
	s = s.Clean()
	if err := validateScopeOf(role, s); err != nil {
		return err
	}
	return a.saveScope(ctx, principal, storedScope{s, a.cfg.Clock().UTC()})
}

// validateScopeOf returns Invalid if s is malformed, or restricts an admin.
func validateScopeOf(role Role, s accessscope.Scope) error {
	if s.IsRestricted() && role == Admin {
		return doc.Errorf(doc.Invalid, "admins see all documents: choose another role first")
	}
	return validateScope(s)
}

// saveScope stores the access scope of a principal if it has changed, and deletes the entry if s is unrestricted.
func (a *Auth) saveScope(ctx context.Context, principal string, s storedScope) error {
	var old storedScope
	version, found, err := a.load(KindSight, principal, &old)
	switch {
	case !s.IsRestricted() && !found:
		return nil
	case !s.IsRestricted():
		return a.store.Delete(ctx, KindSight, principal)
	case err == nil && old.Equal(s.Scope) && (old.Granted.Equal(s.Granted) || !slices.ContainsFunc(s.Sources, isUserSource)):
		return nil
	}
	return a.save(ctx, KindSight, principal, s, version)
}

var (
	typeNamePattern = regexp.MustCompile(`^[a-z][a-z0-9_-]{0,62}$`)
	sourcePattern   = regexp.MustCompile(`^[a-z]+:[^\s,;=][^,;=]*$`)
)

// validateScope returns Invalid if s contains a malformed document type name or source.
func validateScope(s accessscope.Scope) error {
	for _, t := range s.Types {
		if !typeNamePattern.MatchString(t) {
			return doc.Errorf(doc.Invalid, "%q is not a document type: recto types lists them", t)
		}
	}
	for _, from := range s.Sources {
		if !sourcePattern.MatchString(from) {
			return doc.Errorf(doc.Invalid, "%q is not a source: use the form key:ID, user:NAME, folder:PATH, bucket:NAME or mailbox:NAME", from)
		}
	}
	return nil
}

// AllDocuments is the item of a group's access scope that allows all documents.
const AllDocuments = "*"

// parseScopes parses the text in g.Sees, which specifies the documents that each user group may see. It returns
// the access scopes, keyed by group name. An example of the text is "Personnel = contract, identity; Mail room =
// key:4k2m". An item with a colon names a source of documents, such as an API key; any other item names a document
// type, and "*" stands for all documents.
func (g Groups) parseScopes() (map[string]accessscope.Scope, error) {
	out := map[string]accessscope.Scope{}
	for part := range strings.SplitSeq(g.Sees, ";") {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		at := strings.LastIndex(part, "=") // a distinguished name contains "=" too
		group := strings.TrimSpace(part[:max(at, 0)])
		var s accessscope.Scope
		for x := range strings.SplitSeq(part[at+1:], ",") {
			if strings.Contains(x, ":") {
				s.Sources = append(s.Sources, x)
			} else {
				s.Types = append(s.Types, x)
			}
		}
		if s = s.Clean(); group == "" || !s.IsRestricted() {
			return nil, doc.Errorf(doc.Invalid, "%q is not a valid access scope for a group: use the form Personnel = contract, identity; Mail room = key:4k2m", part)
		}
		if slices.Contains(s.Types, AllDocuments) {
			s = accessscope.Scope{}
		}
		if err := validateScope(s); err != nil {
			return nil, err
		}
		out[group] = s
	}
	return out, nil
}

// Named returns all types and sources that the scopes of the groups name.
func (g Groups) Named() accessscope.Scope {
	var named accessscope.Scope
	all, _ := g.parseScopes() // Check refuses a setting that cannot be parsed
	for _, s := range all {
		named.Types, named.Sources = append(named.Types, s.Types...), append(named.Sources, s.Sources...)
	}
	return named.Clean()
}

// AccessScope returns which documents a user may see, given the groups that the user belongs to. The result is the
// union of the scopes configured for those groups. If none of them has a scope, the scope configured for the
// wildcard group "*" applies. If that is missing too, the user sees no documents, unless no group is limited.
func (g Groups) AccessScope(groups []string) accessscope.Scope {
	all, err := g.parseScopes()
	if err != nil {
		return accessscope.Nobody // cannot happen: validated when it was set
	}
	var out accessscope.Scope
	isAnyLimited := false
	for name, s := range all {
		isAnyLimited = isAnyLimited || s.IsRestricted()
		if !slices.ContainsFunc(groups, func(group string) bool { return sameGroup(group, name) }) {
			continue
		}
		if !s.IsRestricted() {
			return s
		}
		out.Types, out.Sources = append(out.Types, s.Types...), append(out.Sources, s.Sources...)
	}
	if out.IsRestricted() || !isAnyLimited {
		return out.Clean()
	}
	if others, ok := all[everybody]; ok {
		return others
	}
	return accessscope.Nobody
}

// HasSameAccess reports whether the external user ext still has the role and access scope that were stored for u at
// sign-in.
func (u User) HasSameAccess(ext ExternalUser) bool {
	var s accessscope.Scope
	if u.Sees != nil {
		s = *u.Sees
	}
	return u.Role == ext.Role && (s.Equal(ext.Sees) || u.Role == Admin)
}

// deleteUserData deletes what is stored beside the account of a removed user.
func (a *Auth) deleteUserData(ctx context.Context, name string) error {
	errs := []error{a.deleteSuspension(ctx, name), a.deleteIfExists(ctx, KindSight, string(ByPassword)+":"+name)}
	for _, kind := range []string{KindPasskey, KindView, KindOwner, KindSessions, KindConfirmation} {
		errs = append(errs, a.deleteIfExists(ctx, kind, name))
	}
	return errors.Join(errs...)
}
