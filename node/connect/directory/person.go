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

// people finds everybody who can sign in, and one those whom a name means: as directories of different makers have it.
const (
	people = "(|(uid=*)(sAMAccountName=*)(userPrincipalName=*))"
	one    = "(|(uid=%[1]s)(sAMAccountName=%[1]s)(userPrincipalName=%[1]s)(mail=%[1]s))"
)

// idAttributes hold the identifier that survives a rename: in Active Directory, OpenLDAP, 389 and eDirectory.
var idAttributes = []string{"objectGUID", "entryUUID", "nsUniqueId", "GUID"}

var asked = append([]string{
	"uid", "sAMAccountName", "memberOf", "objectSid", "primaryGroupID", "gidNumber",
	"userAccountControl", "accountExpires", "pwdAccountLockedTime", "nsAccountLock", "loginDisabled",
}, idAttributes...)

// find gives the one person whom a name means. Errors: NotFound, also for a disabled account.
func (d Directory) find(c *ldap.Conn, person string) (*ldap.Entry, error) {
	unknown := doc.Errorf(doc.NotFound, "the directory does not know this name")
	if person == "" {
		return nil, unknown
	}
	found, err := search(c, d.Base, fmt.Sprintf(one, ldap.EscapeFilter(person)), asked)
	if err != nil {
		return nil, err
	}
	if len(found) != 1 || disabled(found[0], time.Now()) {
		return nil, unknown
	}
	return found[0], nil
}

func search(c *ldap.Conn, base, filter string, attributes []string) ([]*ldap.Entry, error) {
	found, err := c.Search(ldap.NewSearchRequest(base, ldap.ScopeWholeSubtree, ldap.NeverDerefAliases, 0, int(patience.Seconds()), false, filter, attributes, nil))
	if err != nil {
		return nil, explain(err)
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

// called is the name that somebody has here, however they typed it.
func called(who *ldap.Entry, typed string) string {
	for _, attribute := range []string{"sAMAccountName", "uid"} {
		if name := who.GetAttributeValue(attribute); name != "" {
			return name
		}
	}
	return typed
}

// guest returns a user with the role and scope that the user's groups grant. Errors: NotFound if none grants a role.
func (d Directory) guest(c *ldap.Conn, who *ldap.Entry, typed string) (auth.Guest, error) {
	groups, err := d.groupsOf(c, who)
	if err != nil {
		return auth.Guest{}, err
	}
	role, ok := d.Role(groups)
	if !ok {
		return auth.Guest{}, doc.Errorf(doc.NotFound, "no group of this person has a role here")
	}
	// The identifiers are globally unique, so the issuer need not name the server, whose address may change.
	return auth.Guest{Name: called(who, typed), Role: role, Sees: d.Sight(groups), Issuer: name, Subject: subjectOf(who)}, nil
}
