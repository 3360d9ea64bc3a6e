package auth

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// Key is an API key, without the secret.
type Key struct {
	ID        string     `json:"id"`
	Name      string     `json:"name"`
	Role      Role       `json:"role"`
	CreatedAt time.Time  `json:"created_at"`
	CreatedBy string     `json:"created_by"`
	ExpiresAt *time.Time `json:"expires_at,omitempty"` // nil: never
	UsedAt    *time.Time `json:"used_at,omitempty"`    // last, to some minutes; nil: not yet
	// Sees is which documents its holder sees; nil: all.
	Sees *accessscope.Scope `json:"sees,omitempty"`

	// Service means that the key belongs to a device or a service, and has no owner.
	Service bool `json:"service,omitempty"`

	// Owner, LimitedTo and Suspended are derived, not stored: see applyOwner. LimitedTo is the role that the key acts in,
	// if the owner lacks rights of Role. Suspended means that the owner has none of them now.
	LimitedTo Role   `json:"limited_to,omitempty"`
	Owner     string `json:"owner,omitempty"`
	Suspended bool   `json:"suspended,omitempty"`
}

// storedKey is a key as stored. The secret is 256 random bits, so a plain hash
// is enough: there is nothing to guess.
type storedKey struct {
	Key
	Hash string `json:"hash"` // SHA-256 of the secret, hexadecimal
}

const keyPrefix = "rk_"

var keyEncoding = base32.NewEncoding("0123456789abcdefghjkmnpqrstvwxyz").WithPadding(base32.NoPadding)

var errKey = &doc.Error{Code: doc.Unauthorized, Message: "the API key is unknown or has expired"}

// checkKeyName returns Invalid unless name can be the name of an API key.
func checkKeyName(name string) error {
	if name == "" || len(name) > 100 || !utf8.ValidString(name) {
		return doc.Errorf(doc.Invalid, "key name: use 1 to 100 characters that identify who will use the key")
	}
	return nil
}

// CreateKey makes an API key and gives its only copy as secret: rk_<id>_<secret>.
// A zero expires means as late as the security policy allows. The key of a device has no owner. Errors: Invalid.
func (a *Auth) CreateKey(ctx context.Context, by, name string, role Role, expires time.Time) (key Key, secret string, err error) {
	return a.createKey(ctx, by, name, role, expires, role == Station)
}

// CreateServiceKey is like CreateKey, but the key has no owner. Errors: Invalid, Forbidden.
func (a *Auth) CreateServiceKey(ctx context.Context, by, name string, role Role, expires time.Time) (key Key, secret string, err error) {
	if expires, err = a.checkServiceKey(by, role, expires); err != nil {
		return Key{}, "", err
	}
	return a.createKey(ctx, by, name, role, expires, true)
}

func (a *Auth) createKey(ctx context.Context, by, name string, role Role, expires time.Time, isService bool) (Key, string, error) {
	name = strings.TrimSpace(name)
	now := a.cfg.Clock().UTC()
	if err := checkKeyName(name); err != nil {
		return Key{}, "", err
	}
	if !expires.IsZero() && !expires.After(now) {
		return Key{}, "", doc.Errorf(doc.Invalid, "the key's expiry date is in the past")
	}
	if role == "" {
		return Key{}, "", doc.Errorf(doc.Invalid, "the key has no role: choose one, such as integration for a program that uploads and reads documents")
	}
	if err := role.Validate(); err != nil {
		return Key{}, "", err
	}
	raw, err := a.random(8 + 32)
	if err != nil {
		return Key{}, "", err
	}
	id, part := keyEncoding.EncodeToString(raw[:8]), keyEncoding.EncodeToString(raw[8:])
	stored := storedKey{
		Key:  Key{ID: id, Name: name, Role: role, CreatedAt: now, CreatedBy: by, Service: isService},
		Hash: digest(part),
	}
	if !expires.IsZero() {
		utc := expires.UTC()
		stored.ExpiresAt = &utc
	}
	if err := a.save(ctx, KindKey, id, stored, 0); err != nil {
		return Key{}, "", err
	}
	return a.applyKeyRules(stored.Key), keyPrefix + id + "_" + part, nil
}

func digest(s string) string {
	sum := sha256.Sum256([]byte(s))
	return hex.EncodeToString(sum[:])
}

// CutScheme returns the credentials in an Authorization header, and reports whether the header has the given scheme. The
// case of a scheme does not matter (RFC 9110, section 11.1).
func CutScheme(header, scheme string) (credentials string, ok bool) {
	given, credentials, _ := strings.Cut(header, " ")
	if !strings.EqualFold(given, scheme) {
		return "", false
	}
	return strings.TrimLeft(credentials, " "), true
}

// CheckKey gives the principal behind an API key, or Unauthorized.
func (a *Auth) CheckKey(secret string) (Principal, error) {
	rest, ok := strings.CutPrefix(secret, keyPrefix)
	id, part, ok2 := strings.Cut(rest, "_")
	if !ok || !ok2 || len(secret) > 128 {
		return Principal{}, errKey
	}
	var key storedKey
	_, found, err := a.load(KindKey, id, &key)
	if err != nil {
		return Principal{}, err
	}
	if !found || subtle.ConstantTimeCompare([]byte(digest(part)), []byte(key.Hash)) != 1 {
		return Principal{}, errKey
	}
	p, ok := a.useKey(key.Key)
	if !ok {
		return Principal{}, errKey
	}
	return p, nil
}

// ListKeys gives all API keys, oldest first.
func (a *Auth) ListKeys() ([]Key, error) {
	out := []Key{}
	for id := range a.store.List(KindKey) {
		var key storedKey
		_, ok, err := a.load(KindKey, id, &key)
		if err != nil {
			return nil, err
		}
		if ok {
			key.UsedAt, key.Sees = a.lastUse(string(ByKey)+":"+id), a.scopeForListing(ByKey, id)
			out = append(out, a.applyKeyRules(key.Key))
		}
	}
	slices.SortFunc(out, func(x, y Key) int {
		if c := x.CreatedAt.Compare(y.CreatedAt); c != 0 {
			return c
		}
		return strings.Compare(x.ID, y.ID)
	})
	return out, nil
}

// DeleteKey removes an API key; it stops working at once. NotFound when there
// is none.
func (a *Auth) DeleteKey(ctx context.Context, id string) error {
	var key Key
	if _, ok, err := a.load(KindKey, id, &key); err != nil || !ok {
		return doc.Errorf(doc.NotFound, "there is no API key %q", id)
	}
	if err := a.save(ctx, KindFormerKey, id, key, 0); err != nil && doc.CodeOf(err) != doc.Conflict {
		return fmt.Errorf("store name of deleted API key: %w", err)
	}
	if err := a.store.Delete(ctx, KindKey, id); err != nil {
		return fmt.Errorf("delete API key: %w", err)
	}
	return errors.Join(a.deleteStationLogin(ctx, id), a.deleteIfExists(ctx, KindSight, string(ByKey)+":"+id))
}
