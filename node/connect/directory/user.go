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
func (d Directory) findUser(c *ldap.Conn, login string) (*ldap.Entry, error) {
	unknown := doc.Errorf(doc.NotFound, "the user was not found in the directory")
	if login == "" {
		return nil, unknown
	}
	found, err := searchSubtree(c, d.Base, fmt.Sprintf(userFilter, ldap.EscapeFilter(login)), userAttributes)
	if err != nil {
		return nil, err
	}
	if len(found) != 1 || isDisabled(found[0], time.Now()) {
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

// isDisabled reports whether an account is disabled or expired in Active Directory, OpenLDAP, 389 or eDirectory.
func isDisabled(entry *ldap.Entry, now time.Time) bool {
	if control, err := strconv.ParseInt(entry.GetEqualFoldAttributeValue("userAccountControl"), 10, 64); err == nil && control&accountDisable != 0 {
		return true
	}
	if expires, err := strconv.ParseInt(entry.GetEqualFoldAttributeValue("accountExpires"), 10, 64); err == nil && expires > 0 && expires/ticksPerSecond-secondsTill1970 <= now.Unix() {
		return true
	}
	return entry.GetEqualFoldAttributeValue("pwdAccountLockedTime") == permanentLock ||
		strings.EqualFold(entry.GetEqualFoldAttributeValue("nsAccountLock"), "true") || strings.EqualFold(entry.GetEqualFoldAttributeValue("loginDisabled"), "true")
}

// hasLockTime reports whether OpenLDAP has locked an account. The lock may have
// ended: the server removes the attribute only at the next successful bind.
func hasLockTime(entry *ldap.Entry) bool {
	return entry.GetEqualFoldAttributeValue("pwdAccountLockedTime") != ""
}

// subjectOf returns the permanent identifier of an entry, or "" if the directory shows none.
func subjectOf(entry *ldap.Entry) string {
	for _, attribute := range idAttributes {
		if id := entry.GetEqualFoldRawAttributeValue(attribute); len(id) > 0 {
			return hex.EncodeToString(id)
		}
	}
	return ""
}

// canonicalUserName returns the entry's sAMAccountName or uid, or the name typed at sign-in if it has neither.
func canonicalUserName(entry *ldap.Entry, login string) string {
	for _, attribute := range []string{"sAMAccountName", "uid"} {
		if name := entry.GetAttributeValue(attribute); name != "" {
			return name
		}
	}
	return login
}

// externalUser converts a user's LDAP entry to an ExternalUser with the role and access scope that the user's
// groups grant. login is the name entered at sign-in. Errors: NotFound if no group grants a role.
func (d Directory) externalUser(c *ldap.Conn, entry *ldap.Entry, login string) (auth.ExternalUser, error) {
	groups, err := d.groupsOf(c, entry)
	if err != nil {
		return auth.ExternalUser{}, err
	}
	role, ok := d.Role(groups)
	if !ok {
		return auth.ExternalUser{}, doc.Errorf(doc.NotFound, "none of this user's groups has a role in Recto")
	}
	// The identifiers are globally unique, so the issuer need not name the server, whose address may change.
	return auth.ExternalUser{Name: canonicalUserName(entry, login), Role: role, Sees: d.AccessScope(groups), Issuer: kindName, Subject: subjectOf(entry)}, nil
}
