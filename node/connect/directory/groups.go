package directory

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/go-ldap/ldap/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// groupBase returns the DN under which LDAP groups are searched. That is d.GroupBase if it is set. Otherwise it is
// the topmost readable entry above d.Base, because groups are usually stored beside the users rather than below
// them.
func (d Directory) groupBase(c *ldap.Conn) (string, error) {
	if d.GroupBase != "" {
		return d.GroupBase, nil
	}
	base, err := ldap.ParseDN(d.Base)
	if err != nil {
		return "", err
	}
	// The topmost entry above the users that the account can read is the naming context.
	for i := len(base.RDNs) - 1; i > 0; i-- {
		above := (&ldap.DN{RDNs: base.RDNs[i:]}).String()
		found, err := c.Search(ldap.NewSearchRequest(above, ldap.ScopeBaseObject, ldap.NeverDerefAliases, 0, int(requestTimeout.Seconds()), false, "(objectClass=*)", noAttributes, nil))
		if err == nil && len(found.Entries) > 0 {
			return above, nil
		}
		if err != nil && !ldap.IsErrorAnyOf(err, ldap.LDAPResultNoSuchObject, ldap.LDAPResultReferral, ldap.LDAPResultInsufficientAccessRights, ldap.LDAPResultUnwillingToPerform) {
			return "", explainError(err)
		}
	}
	return d.Base, nil
}

// noAttributes requests only the names of entries.
var noAttributes = []string{"1.1"}

// groupsPerFilter bounds the size of one search filter.
const groupsPerFilter = 50

// groupsOf returns the DNs of all groups of a user: direct, primary and nested.
func (d Directory) groupsOf(c *ldap.Conn, user *ldap.Entry) ([]string, error) {
	base, err := d.groupBase(c)
	if err != nil {
		return nil, err
	}
	var groups []string
	seen := map[string]bool{}
	add := func(dns ...string) {
		for _, dn := range dns {
			if key := strings.ToLower(dn); !seen[key] {
				seen[key], groups = true, append(groups, dn)
			}
		}
	}
	add(user.GetEqualFoldAttributeValues("memberOf")...)
	filter := memberFilter(user.DN) + primaryGroupFilter(user)
	if uid := canonicalUserName(user, ""); uid != "" {
		filter += "(memberUid=" + ldap.EscapeFilter(uid) + ")"
	}
	for searched := 0; filter != ""; {
		found, err := searchSubtree(c, base, "(|"+filter+")", []string{"memberOf"})
		if err != nil {
			return nil, err
		}
		for _, group := range found {
			add(group.DN)
			add(group.GetEqualFoldAttributeValues("memberOf")...)
		}
		next := min(len(groups), searched+groupsPerFilter)
		filter, searched = memberFilter(groups[searched:next]...), next
	}
	return groups, nil
}

// memberFilter returns LDAP filter terms that match the groups with a member whose distinguished name is in dns.
// The caller must combine the terms with OR.
func memberFilter(dns ...string) string {
	var terms []byte
	for _, dn := range dns {
		terms = fmt.Appendf(terms, "(member=%[1]s)(uniqueMember=%[1]s)", ldap.EscapeFilter(dn))
	}
	return string(terms)
}

// primaryGroupFilter returns LDAP filter terms that match a user's primary group. That group needs its own filter
// because it does not list its members. In Active Directory it is found by its security ID, which is the user's
// with the last part replaced by primaryGroupID. In a POSIX directory it is found by gidNumber.
func primaryGroupFilter(user *ldap.Entry) string {
	const ridSize, minSIDSize = 4, 12
	var terms string
	sid := user.GetEqualFoldRawAttributeValue("objectSid")
	if rid, err := strconv.ParseUint(user.GetEqualFoldAttributeValue("primaryGroupID"), 10, 32); err == nil && len(sid) >= minSIDSize {
		terms = "(objectSid="
		for _, b := range binary.LittleEndian.AppendUint32(slices.Clone(sid[:len(sid)-ridSize]), uint32(rid)) {
			terms += fmt.Sprintf(`\%02x`, b)
		}
		terms += ")"
	}
	if gid := user.GetEqualFoldAttributeValue("gidNumber"); gid != "" {
		terms += "(&(objectClass=posixGroup)(gidNumber=" + ldap.EscapeFilter(gid) + "))"
	}
	return terms
}

// checkGroups checks that the configured groups exist in the LDAP directory. Every group that limits which
// documents its members see must exist. Of the groups that grant a role, at least one must exist, unless the
// wildcard * grants a role. The error names the missing groups.
func (d Directory) checkGroups(c *ldap.Conn) error {
	base, err := d.groupBase(c)
	if err != nil {
		return err
	}
	var missing []string
	for _, name := range slices.Concat(d.RoleGroups(), d.ScopeGroups()) {
		found, err := findGroup(c, base, name)
		if err != nil {
			return err
		}
		if !found {
			missing = append(missing, name)
		}
	}
	anyRole := d.HasWildcard() || slices.ContainsFunc(d.RoleGroups(), func(name string) bool { return !slices.Contains(missing, name) })
	if anyRole {
		missing = slices.DeleteFunc(missing, func(name string) bool { return !slices.Contains(d.ScopeGroups(), name) })
	}
	if len(missing) > 0 {
		return doc.NewCause("group_not_found", "the directory has no group %[1]s under %[2]s", "correct the group's name or the group base", strings.Join(missing, "; "), base)
	}
	return nil
}

// findGroup reports whether the LDAP directory has the given group. name is either the group's name or its
// distinguished name (DN). base is the DN under which to search.
func findGroup(c *ldap.Conn, base, name string) (bool, error) {
	filter := fmt.Sprintf("(|(cn=%[1]s)(ou=%[1]s))", ldap.EscapeFilter(name))
	if dn, err := ldap.ParseDN(name); err == nil && len(dn.RDNs) > 0 {
		first := dn.RDNs[0].Attributes[0]
		filter = "(" + ldap.EscapeFilter(first.Type) + "=" + ldap.EscapeFilter(first.Value) + ")"
	}
	found, err := searchSubtree(c, base, filter, noAttributes)
	return slices.ContainsFunc(found, func(e *ldap.Entry) bool {
		_, matches := auth.Groups{Readers: name}.Role([]string{e.DN})
		return matches
	}), err
}
