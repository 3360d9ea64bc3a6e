package auth

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"encoding/hex"
	"strings"
	"time"
)

// tabletIdleTimeout is how long an unused tablet next to a copier stays signed in.
const tabletIdleTimeout = 90 * 24 * time.Hour

// loginTablet opens a browser session for a tablet that stands next to a scanner or copier. The tablet signs in
// with the login name and password of that device. The session has the device's permissions and ends when the
// device's password changes. addr is the client address, for throttling. The bool is false if the credentials are
// not those of a scanner or copier.
func (a *Auth) loginTablet(ctx context.Context, name, password, addr string) (Session, bool) {
	login, _, _ := strings.Cut(cleanName(name), "@")
	var s StationLogin
	if _, found, err := a.load(KindStation, login[:min(len(login), maxPassword)], &s); err != nil || !found || strings.HasPrefix(password, keyPrefix) {
		return Session{}, false
	}
	p, err := a.CheckStation(ctx, login, password, addr)
	if err != nil || p.ID != s.Key {
		return Session{}, false // may be a user with the same name
	}
	id, err := a.random(12)
	if err != nil {
		return Session{}, false
	}
	now := a.cfg.Clock().Unix()
	sess, err := a.signTablet(ctx, claims{ID: base64.RawURLEncoding.EncodeToString(id), Station: login, Start: now, Seen: now, Proof: passwordFingerprint(s)}, p)
	return sess, err == nil
}

// signTablet creates the browser session for a tablet that is signed in with a scanner's or copier's login. c
// holds the claims to sign into the session token, and p is the identity that the session acts as.
func (a *Auth) signTablet(ctx context.Context, c claims, p Principal) (Session, error) {
	token, err := a.seal(ctx, c)
	return Session{Token: token, Principal: p, Expires: time.Unix(c.Seen, 0).Add(tabletIdleTimeout), Renewed: true}, err
}

// passwordFingerprint returns a short value that changes with the station's password but reveals nothing about it.
func passwordFingerprint(s StationLogin) string {
	return hex.EncodeToString(mac([]byte(s.Hash), []byte("tablet"))[:8])
}

// resumeTablet validates a session token and returns its session, for a tablet that is signed in with a scanner's
// or copier's login. c holds the claims decoded from token. It fails if the session has been idle too long or the
// device's credentials are no longer valid. It renews the token when that is due.
func (a *Auth) resumeTablet(ctx context.Context, token string, c claims) (Session, error) {
	now, seen := a.cfg.Clock(), time.Unix(c.Seen, 0)
	var s StationLogin
	_, found, err := a.load(KindStation, c.Station, &s)
	if err != nil || !found || a.isRevoked(c.ID) || now.Sub(seen) >= tabletIdleTimeout || !hmac.Equal([]byte(c.Proof), []byte(passwordFingerprint(s))) {
		return Session{}, errSession
	}
	p, err := a.stationPrincipal(s)
	if err != nil {
		return Session{}, errSession
	}
	if now.Sub(seen) >= renewEvery {
		c.Seen = now.Unix()
		return a.signTablet(ctx, c, p)
	}
	return Session{Token: token, Principal: p, Expires: seen.Add(tabletIdleTimeout)}, nil
}
