package oidc

import (
	"cmp"
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/oauth2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// claims holds the claims of an ID token or a UserInfo response, by name.
type claims map[string]any

// text returns the named claim if it is a string, and "" otherwise.
func (c claims) text(name string) string {
	s, _ := c[name].(string)
	return s
}

// flag reports whether a claim is true. Some providers send booleans as strings.
func (c claims) flag(name string) bool {
	b, _ := c[name].(bool)
	return b || strings.EqualFold(c.text(name), "true")
}

// userName returns the name that the claims propose for an account, or "".
func (c claims) userName() string {
	if c["email_verified"] != nil && !c.flag("email_verified") {
		return c.text("preferred_username")
	}
	return cmp.Or(c.text("preferred_username"), c.text("email"))
}

// hasGroupOverage reports whether the identity provider left out the user's groups because there are too many, as
// Microsoft Entra does above 200. groupsClaim is the name of the claim that normally lists the groups.
func (c claims) hasGroupOverage(groupsClaim string) bool {
	elsewhere, _ := c["_claim_names"].(map[string]any)
	return c[groupsClaim] == nil && (elsewhere[groupsClaim] != nil || groupsClaim == "groups" && c.flag("hasgroups"))
}

const googleHost = "accounts.google.com"

// publicIssuers are providers at which anybody can create an account, by host
// and path. The one at microsoftonline.com is the tenant of personal accounts.
var publicIssuers = []string{
	googleHost, "login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad", "login.live.com", "appleid.apple.com", "gitlab.com", "codeberg.org",
	"www.linkedin.com", "www.facebook.com", "api.login.yahoo.com", "slack.com", "login.salesforce.com", "orcid.org",
}

// issuerIsUnder reports whether the provider's issuer URL is at or below hostPath, such as "accounts.google.com".
func (p Provider) issuerIsUnder(hostPath string) bool {
	u, err := url.Parse(strings.ToLower(p.Address))
	return err == nil && strings.HasPrefix(u.Hostname()+u.Path+"/", hostPath+"/")
}

// domains returns the lower-case domains whose accounts may sign in. An empty list allows all domains.
func (p Provider) domains() []string {
	return strings.FieldsFunc(strings.ToLower(p.Domains), func(r rune) bool { return strings.ContainsRune(",; @", r) })
}

// checkWildcard returns an error if the settings would let anybody on the Internet sign in. That happens if the
// wildcard group * grants a role, the provider is a public one such as Google, and sign-in is not restricted to
// certain domains.
func (p Provider) checkWildcard() error {
	if p.HasWildcard() && len(p.domains()) == 0 && slices.ContainsFunc(publicIssuers, p.issuerIsUnder) {
		return doc.Errorf(doc.Invalid, "anybody can create an account at this provider, so * needs a restriction: an admin has to enter the allowed domains (--domains)")
	}
	return nil
}

// allowsDomain reports whether the user with the claims c belongs to one of the domains that may sign in. For
// Google, only the hosted domain claim "hd" counts, because a private Google account can have any e-mail address.
func (p Provider) allowsDomain(c claims) bool {
	domain := c.text("hd")
	if email := c.text("email"); domain == "" && !p.issuerIsUnder(googleHost) && c.flag("email_verified") {
		domain = email[strings.LastIndex(email, "@")+1:]
	}
	return len(p.domains()) == 0 || slices.Contains(p.domains(), strings.ToLower(domain))
}

// groupsClaim returns the name of the claim that lists a user's groups, by default "groups".
func (p Provider) groupsClaim() string { return cmp.Or(p.Claim, "groups") }

// usesGroups reports whether any role or access scope depends on a named group.
func (p Provider) usesGroups() bool { return len(p.RoleGroups())+len(p.ScopeGroups()) > 0 }

// authorize decides whether a single sign-on user may sign in, based on the domain and groups in the claims c. If
// so, it sets the role and the access scope in user. If the provider sent no groups, the user is refused, unless a
// wildcard grants a role and no group could limit the documents that the user sees.
func (p Provider) authorize(user *auth.ExternalUser, c claims) error {
	if !p.allowsDomain(c) {
		return signInRefused("wrong_domain", user.Name+" is not in an allowed domain: sign in with the account of your organisation", nil)
	}
	if p.usesGroups() && c.hasGroupOverage(p.groupsClaim()) {
		return signInRefused("group_overage", user.Name+" is in too many groups for the provider to send (group overage): an admin has to send only the groups assigned to Recto, or use app roles", nil)
	}
	rules, wildcardErr := p.Groups, p.checkWildcard()
	if wildcardErr != nil {
		rules = rules.WithoutWildcard()
	}
	groups := groupsFromClaim(c[p.groupsClaim()])
	role, ok := rules.Role(groups)
	switch {
	case !ok && wildcardErr != nil:
		return signInRefused("domain_required", wildcardErr.Error(), nil)
	case groups == nil && (!ok || role != auth.Admin && len(p.ScopeGroups()) > 0):
		return signInRefused("groups_missing", "the provider sent no groups for "+user.Name+": an admin has to add you to a group, or have the provider send the claim "+p.groupsClaim(), nil)
	case !ok:
		return signInRefused("no_role", user.Name+" has no role here: an admin has to add one of your groups", nil)
	}
	user.Role, user.Sees = role, rules.AccessScope(groups)
	return nil
}

// addUserInfo returns the claims of an ID token, supplemented from the provider's UserInfo endpoint if a needed
// claim is missing. token holds the ID token's claims, which take precedence. t authorises the UserInfo request.
func (c client) addUserInfo(ctx context.Context, t *oauth2.Token, token claims) (claims, error) {
	complete := token.userName() != "" && c.allowsDomain(token) && (token[c.groupsClaim()] != nil || !c.usesGroups())
	if complete || token.hasGroupOverage(c.groupsClaim()) || c.discovered.UserInfoEndpoint() == "" {
		return token, nil
	}
	var all claims
	info, err := c.discovered.UserInfo(ctx, oauth2.StaticTokenSource(t))
	if err == nil {
		err = info.Claims(&all)
	}
	if err != nil {
		return token, &doc.Error{Code: doc.Unavailable, Detail: "userinfo_failed", Err: err, Message: "the provider's UserInfo endpoint is not responding: try again, or have an admin check the provider"}
	}
	if info.Subject != token.text("sub") {
		return token, signInRefused("wrong_subject", "the provider's response belongs to another sign-in: try again", nil)
	}
	if email := token.text("email"); email != "" && email != all.text("email") {
		delete(all, "email_verified") // it is about another address
	}
	maps.Copy(all, token)
	return all, nil
}

// groupsFromClaim returns the group names in a claim, which is a list or a single string. It returns nil, as
// opposed to an empty list, if the claim is missing or malformed.
func groupsFromClaim(claim any) []string {
	switch v := claim.(type) {
	case string:
		return []string{v}
	case []any:
		out := []string{}
		for _, x := range v {
			s, ok := x.(string)
			if !ok {
				return nil
			}
			out = append(out, s)
		}
		return out
	}
	return nil
}
