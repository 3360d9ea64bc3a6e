package auth

import (
	"maps"
	"slices"
	"strings"
)

// everybody is the group name that matches every user.
const everybody = "*"

// groupNames splits semicolon-separated lists into group names, leaving out empty names and the wildcard *.
func groupNames(lists ...string) []string {
	var names []string
	for name := range strings.SplitSeq(strings.Join(lists, ";"), ";") {
		if name = strings.TrimSpace(name); name != "" && name != everybody {
			names = append(names, name)
		}
	}
	return names
}

// RoleGroups returns the groups that grant a role, without the wildcard.
func (g Groups) RoleGroups() []string {
	return groupNames(g.Admins, g.Operators, g.Reviewers, g.Auditors, g.Readers)
}

// ScopeGroups returns the groups that restrict the access scope, without the wildcard.
func (g Groups) ScopeGroups() []string {
	scopes, _ := g.parseScopes() // Check refuses a setting that cannot be parsed
	delete(scopes, everybody)
	return slices.Sorted(maps.Keys(scopes))
}

// HasWildcard reports whether every user gets a role, regardless of groups.
func (g Groups) HasWildcard() bool {
	_, ok := g.Role(nil)
	return ok
}

// WithoutWildcard returns g with roles for the named groups only.
func (g Groups) WithoutWildcard() Groups {
	for _, list := range []*string{&g.Admins, &g.Operators, &g.Reviewers, &g.Auditors, &g.Readers} {
		*list = strings.Join(groupNames(*list), ";")
	}
	return g
}
