package directory

import (
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/go-ldap/ldap/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// LDAP search filters that cover the attributes of different vendors. allUsersFilter matches every account that
// can sign in; userFilter matches accounts by login name.
const (
	allUsersFilter = "(|(uid=*)(sAMAccountName=*)(userPrincipalName=*))"
	userFilter     = "(|(uid=%[1]s)(sAMAccountName=%[1]s)(userPrincipalName=%[1]s)(mail=%[1]s))"
)

// idAttributes hold the identifier that survives a rename: in Active Directory, OpenLDAP, 389 and eDirectory.
var idAttributes = []string{"objectGUID", "entryUUID", "nsUniqueId", "GUID"}

// userAttributes are the attributes requested when a user is looked up.
var userAttributes = append([]string{
	"uid", "sAMAccountName", "memberOf", "objectSid", "primaryGroupID", "gidNumber",
	"userAccountControl", "accountExpires", "pwdAccountLockedTime", "nsAccountLock", "loginDisabled",
}, idAttributes...)

// findUser returns the only entry that matches a login name. Errors: NotFound, also for an ambiguous name or a
// disabled account.
func (d Directory) findUser(c *ldap.Conn, person string) (*ldap.Entry, error) {
	unknown := doc.Errorf(doc.NotFound, "the directory does not know this name")
	if person == "" {
		return nil, unknown
	}
	found, err := searchSubtree(c, d.Base, fmt.Sprintf(userFilter, ldap.EscapeFilter(person)), userAttributes)
	if err != nil {
		return nil, err
	}
	if len(found) != 1 || disabled(found[0], time.Now()) {
		return nil, unknown
	}
	return found[0], nil
}

// searchSubtree returns the entries below base that match filter, with the given attributes.
func searchSubtree(c *ldap.Conn, base, filter string, attributes []string) ([]*ldap.Entry, error) {
	found, err := c.Search(ldap.NewSearchRequest(base, ldap.ScopeWholeSubtree, ldap.NeverDerefAliases, 0, int(requestTimeout.Seconds()), false, filter, attributes, nil))
	if err != nil {
		return nil, explainError(err)
	}
	return found.Entries, nil
}

const (
	// accountDisable is the bit for a disabled account in Active Directory's userAccountControl.
	accountDisable = 2
	// permanentLock is OpenLDAP's pwdAccountLockedTime for a lock that only an admin can remove.
	permanentLock = "000001010000Z"

	// Active Directory counts time in ticks of 100 ns since 1601.
	ticksPerSecond  = 10_000_000
	secondsTill1970 = 11_644_473_600
)

// disabled reports whether an account is disabled or expired in Active Directory, OpenLDAP, 389 or eDirectory.
func disabled(who *ldap.Entry, now time.Time) bool {
	if control, err := strconv.ParseInt(who.GetEqualFoldAttributeValue("userAccountControl"), 10, 64); err == nil && control&accountDisable != 0 {
		return true
	}
	if expires, err := strconv.ParseInt(who.GetEqualFoldAttributeValue("accountExpires"), 10, 64); err == nil && expires > 0 && expires/ticksPerSecond-secondsTill1970 <= now.Unix() {
		return true
	}
	return who.GetEqualFoldAttributeValue("pwdAccountLockedTime") == permanentLock ||
		strings.EqualFold(who.GetEqualFoldAttributeValue("nsAccountLock"), "true") || strings.EqualFold(who.GetEqualFoldAttributeValue("loginDisabled"), "true")
}

// hasLockTime reports whether OpenLDAP has locked an account. The lock may have
// ended: the server removes the attribute only at the next successful bind.
func hasLockTime(who *ldap.Entry) bool {
	return who.GetEqualFoldAttributeValue("pwdAccountLockedTime") != ""
}

// subjectOf returns the permanent identifier of an entry, or "" if the directory shows none.
func subjectOf(who *ldap.Entry) string {
	for _, attribute := range idAttributes {
		if id := who.GetEqualFoldRawAttributeValue(attribute); len(id) > 0 {
			return hex.EncodeToString(id)
		}
	}
	return ""
}

// canonicalUserName returns the entry's sAMAccountName or uid, or the name typed at sign-in if it has neither.
func canonicalUserName(who *ldap.Entry, typed string) string {
	for _, attribute := range []string{"sAMAccountName", "uid"} {
		if name := who.GetAttributeValue(attribute); name != "" {
			return name
		}
	}
	return typed
}

// externalUser returns a user with the role and scope that the user's groups grant. Errors: NotFound if no group
// grants a role.
func (d Directory) externalUser(c *ldap.Conn, who *ldap.Entry, typed string) (auth.ExternalUser, error) {
	groups, err := d.groupsOf(c, who)
	if err != nil {
		return auth.ExternalUser{}, err
	}
	role, ok := d.Role(groups)
	if !ok {
		return auth.ExternalUser{}, doc.Errorf(doc.NotFound, "no group of this person has a role here")
	}
	// The identifiers are globally unique, so the issuer need not name the server, whose address may change.
	return auth.ExternalUser{Name: canonicalUserName(who, typed), Role: role, Sees: d.AccessScope(groups), Issuer: kindName, Subject: subjectOf(who)}, nil
}
