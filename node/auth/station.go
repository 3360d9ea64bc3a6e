package auth

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"fmt"
	"net/netip"
	"regexp"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
)

// KindStation is the store kind of the credentials of stations (scanners and copiers), keyed by login name.
const KindStation = "station_login"

// StationLogin holds the credentials of a scanner or copier that can only sign in with a user name and a short
// password.
type StationLogin struct {
	Key string `json:"key"` // ID of the station's API key; the login is void without it
	// Hash is the hash of the password.
	Hash string   `json:"hash"`
	From []string `json:"from,omitempty"` // local addresses that may upload without a password
	// Type is the document type of the uploads over HTTPS that name none. The other protocols name it in the destination.
	Type string `json:"type,omitempty"`
}

const (
	stationPasswordLength = 10 // characters of 5 random bits each, typed on the panel of a copier
	maxLoginLength        = 20 // characters: the limit of some panels
	maxLoginSuffix        = 1000
)

// IssueStationLogin generates a new password for a station (a scanner or copier) and returns it with the station's
// login name. keyID is the ID of the station's API key. The login name is created on the first call and kept
// afterwards. from lists the local addresses that may upload without a password; nil leaves them unchanged.
func (a *Auth) IssueStationLogin(ctx context.Context, keyID string, from []string) (login, password string, err error) {
	var owner storedKey
	if _, ok, err := a.load(KindKey, keyID, &owner); err != nil || !ok {
		return "", "", doc.Errorf(doc.NotFound, "there is no API key %q", keyID)
	}
	if owner.Role != Station {
		return "", "", doc.Errorf(doc.Invalid, "short passwords are for the role station only")
	}
	for _, f := range from {
		if _, err := parsePrivatePrefix(f); err != nil {
			return "", "", err
		}
	}
	raw, err := a.random(stationPasswordLength)
	if err != nil {
		return "", "", err
	}
	password = keyEncoding.EncodeToString(raw)[:stationPasswordLength]
	hash, err := a.hasher.hash(ctx, password)
	if err != nil {
		return "", "", err
	}
	if login, old, version := a.findStationLogin(keyID); login != "" {
		if from == nil {
			from = old.From
		}
		return login, password, a.save(ctx, KindStation, login, StationLogin{Key: keyID, Hash: hash, From: from, Type: old.Type}, version)
	}
	name := deriveLoginName(owner.Name)
	for n := 1; n < maxLoginSuffix; n++ {
		login := name
		if n > 1 {
			login = fmt.Sprintf("%s%d", name, n)
		}
		err := a.save(ctx, KindStation, login, StationLogin{Key: keyID, Hash: hash, From: from}, 0)
		if doc.CodeOf(err) != doc.Conflict {
			return login, password, err
		}
	}
	return "", "", doc.Errorf(doc.Conflict, "too many stations are called %s: use another name", name)
}

// UpdateStation renames a scanner or copier and replaces the local addresses that may upload without a password.
// keyID is the ID of its API key. Its login name and password stay valid. Errors: NotFound, Invalid.
func (a *Auth) UpdateStation(ctx context.Context, keyID, name string, from []string) error {
	var key storedKey
	keyVersion, ok, err := a.load(KindKey, keyID, &key)
	if err != nil {
		return err
	}
	if !ok || key.Role != Station {
		return doc.Errorf(doc.NotFound, "there is no API key %q", keyID)
	}
	key.Name = strings.TrimSpace(name)
	if err := checkKeyName(key.Name); err != nil {
		return err
	}
	for _, address := range from {
		if _, err := parsePrivatePrefix(address); err != nil {
			return err
		}
	}
	if login, credentials, version := a.findStationLogin(keyID); login != "" {
		credentials.From = from
		if err := a.save(ctx, KindStation, login, credentials, version); err != nil {
			return err
		}
	}
	return a.save(ctx, KindKey, keyID, key, keyVersion)
}

// SetStationType sets the document type of a station's uploads over HTTPS, or none if docType is empty. keyID is the ID
// of its API key. Errors: NotFound.
func (a *Auth) SetStationType(ctx context.Context, keyID, docType string) error {
	login, credentials, version := a.findStationLogin(keyID)
	if login == "" {
		return doc.Errorf(doc.NotFound, "there is no API key %q", keyID)
	}
	credentials.Type = docType
	return a.save(ctx, KindStation, login, credentials, version)
}

// StationType returns the document type of a station's uploads over HTTPS, or "" if it has none.
func (a *Auth) StationType(keyID string) string {
	_, credentials, _ := a.findStationLogin(keyID)
	return credentials.Type
}

var notInLogin = regexp.MustCompile(`[^a-z0-9]+`)

// deriveLoginName converts a station's name to a login name that can be typed on any panel: "Empfang, 2. Stock"
// becomes "empfang2stock".
func deriveLoginName(name string) string {
	plain := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFKD.String(name))
	if plain = notInLogin.ReplaceAllString(plain, ""); plain == "" {
		return "station"
	}
	return plain[:min(len(plain), maxLoginLength)]
}

// findStationLogin looks up the login of the scanner or copier whose API key has the ID keyID. It returns the
// login name, the stored credentials, and their version for a later conditional update. login is empty if the key
// has no login.
func (a *Auth) findStationLogin(keyID string) (login string, s StationLogin, version uint64) {
	for login, raw := range a.store.List(KindStation) {
		s = StationLogin{} // Unmarshal keeps the members that an entry lacks
		if json.Unmarshal(raw, &s) == nil && s.Key == keyID {
			version, _, err := a.load(KindStation, login, &s)
			if err == nil {
				return login, s, version
			}
		}
	}
	return "", StationLogin{}, 0
}

// CheckStation authenticates a scanner or copier by its login name and password, or by a full API key in place of
// the password. Errors: Unauthorized, *Throttled, Unavailable.
func (a *Auth) CheckStation(ctx context.Context, name, password, addr string) (Principal, error) {
	if strings.HasPrefix(password, keyPrefix) {
		return a.CheckKey(password)
	}
	name, _, _ = strings.Cut(cleanName(name), "@") // some devices require an e-mail address as the name
	name, password = name[:min(len(name), maxPassword)], normaliseStationPassword(password)
	var s StationLogin
	_, found, err := a.load(KindStation, name, &s)
	if err != nil {
		return Principal{}, err
	}
	if found && a.isCachedPassword(s, password) {
		return a.stationPrincipal(s)
	}
	a.guessing.Lock() // stations may share an address: concurrent sign-ins must not trip the throttle
	defer a.guessing.Unlock()
	if found && a.isCachedPassword(s, password) { // verified while waiting for the lock
		return a.stationPrincipal(s)
	}
	if err := a.throttle.enter("station "+name, addr); err != nil {
		return Principal{}, err
	}
	if !found {
		s.Hash = a.hasher.dummy()
	}
	ok, _, err := a.hasher.verify(ctx, s.Hash, password)
	if err != nil {
		a.throttle.undo("station "+name, addr)
		return Principal{}, err
	}
	if !ok || !found {
		return Principal{}, errSignIn
	}
	a.throttle.forgive("station "+name, addr)
	a.proofs.Store(s.Key, passwordCacheDigest(s, password))
	return a.stationPrincipal(s)
}

// normaliseStationPassword undoes common typing errors: it converts to lower case, maps o to 0 and i and l to 1,
// and removes spaces and hyphens.
func normaliseStationPassword(password string) string {
	return strings.NewReplacer("o", "0", "i", "1", "l", "1", " ", "", "-", "").Replace(strings.ToLower(password))
}

// isCachedPassword reports whether password has already been verified for the scanner login s. The cache avoids
// repeating the slow password hash, because some devices sign in again for every page that they upload.
func (a *Auth) isCachedPassword(s StationLogin, password string) bool {
	cached, ok := a.proofs.Load(s.Key)
	if !ok {
		return false
	}
	want, got := cached.([sha256.Size]byte), passwordCacheDigest(s, password)
	return subtle.ConstantTimeCompare(want[:], got[:]) == 1
}

// passwordCacheDigest returns the fast digest under which a verified password is cached. It covers the stored
// hash, so a password change invalidates it.
func passwordCacheDigest(s StationLogin, password string) [sha256.Size]byte {
	return sha256.Sum256([]byte(s.Hash + "\n" + password))
}

// StationByIP returns the station that may upload from IP address addr without a password, and reports whether there
// is one.
func (a *Auth) StationByIP(addr string) (Principal, bool) {
	ip, err := netip.ParseAddr(addr)
	if err != nil {
		return Principal{}, false
	}
	for _, raw := range a.store.List(KindStation) {
		var s StationLogin
		if json.Unmarshal(raw, &s) != nil {
			continue
		}
		for _, f := range s.From {
			if n, err := parsePrivatePrefix(f); err == nil && n.Contains(ip.Unmap().WithZone("")) {
				if p, err := a.stationPrincipal(s); err == nil {
					return p, true
				}
			}
		}
	}
	return Principal{}, false
}

// parsePrivatePrefix parses an IP address or CIDR network. It returns Invalid unless the address is private or
// loopback and the prefix has at least 8 bits.
func parsePrivatePrefix(s string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(s)
	if ip, addrErr := netip.ParseAddr(s); addrErr == nil {
		p, err = netip.PrefixFrom(ip, ip.BitLen()), nil
	}
	if a := p.Addr(); err != nil || !a.IsPrivate() && !a.IsLoopback() || p.Bits() < 8 {
		return p, doc.Errorf(doc.Invalid, "%q is not an IP address inside your network: use the form 10.0.0.7 or 10.0.0.0/24", s)
	}
	return p.Masked(), nil
}

// stationPrincipal returns the authenticated identity for the scanner or copier login s, which is the identity of
// the device's API key. It also records that the key was used. It returns errSignIn if the key is deleted or
// expired.
func (a *Auth) stationPrincipal(s StationLogin) (Principal, error) {
	var key storedKey
	_, found, err := a.load(KindKey, s.Key, &key)
	if err != nil {
		return Principal{}, err
	}
	if found {
		if p, ok := a.useKey(key.Key); ok {
			return p, nil
		}
	}
	return Principal{}, errSignIn
}

// StationView describes a scanner or copier in listings, without its secrets.
type StationView struct {
	// Key is the ID of the device's API key.
	Key   string `json:"key"`
	Name  string `json:"name"`
	Login string `json:"login,omitempty"` // login name; empty if the device signs in only with its API key
	// From lists the local addresses that may upload without a password.
	From   []string   `json:"from,omitempty"`
	UsedAt *time.Time `json:"used_at,omitempty"` // last use, accurate to a few minutes
}

// Stations returns all API keys with the station role, oldest first, with their login details.
func (a *Auth) Stations() ([]StationView, error) {
	keys, err := a.ListKeys()
	out := []StationView{}
	for _, k := range keys {
		if k.Role == Station {
			login, s, _ := a.findStationLogin(k.ID)
			out = append(out, StationView{Key: k.ID, Name: k.Name, Login: login, From: s.From, UsedAt: k.UsedAt})
		}
	}
	return out, err
}

// deleteStationLogin deletes the station login of an API key ID, if there is one.
func (a *Auth) deleteStationLogin(ctx context.Context, keyID string) error {
	if login, _, _ := a.findStationLogin(keyID); login != "" {
		return a.store.Delete(ctx, KindStation, login)
	}
	return nil
}

// KeyStillValid reports whether p authenticated with an API key that still exists and has not expired. Devices
// keep their connections open, so the key must be rechecked.
func (a *Auth) KeyStillValid(p Principal) bool {
	_, err := a.stationPrincipal(StationLogin{Key: p.ID})
	return p.Kind == ByKey && err == nil
}
