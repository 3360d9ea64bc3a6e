package auth

import (
	"cmp"
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// SecurityPolicy holds the cluster's limits for sessions, API keys and passwords.
type SecurityPolicy struct {
	IdleMinutes       int `json:"idle_minutes"`
	SessionHours      int `json:"session_hours"`
	MaxSessions       int `json:"max_sessions"` // per user; 0: no limit
	MaxKeyDays        int `json:"max_key_days"` // 0: no limit
	MinPasswordLength int `json:"min_password_length"`
}

var defaultPolicy = SecurityPolicy{IdleMinutes: 15, SessionHours: 12, MinPasswordLength: minPassword}

// PolicyLimit describes one value of a SecurityPolicy.
type PolicyLimit struct {
	Name     string // as in JSON
	Value    *int
	Min, Max int
}

// Limits returns the values of p with their permitted ranges.
func (p *SecurityPolicy) Limits() []PolicyLimit {
	return []PolicyLimit{
		{"idle_minutes", &p.IdleMinutes, 5, 24 * 60},
		{"session_hours", &p.SessionHours, 1, 30 * 24},
		{"max_sessions", &p.MaxSessions, 0, 100},
		{"max_key_days", &p.MaxKeyDays, 0, 3650},
		{"min_password_length", &p.MinPasswordLength, minPassword, 64},
	}
}

// SessionLifetime returns the time after which even an active session ends.
func (p SecurityPolicy) SessionLifetime() time.Duration {
	return time.Duration(p.SessionHours) * time.Hour
}

func (a *Auth) storedPolicy() setting.Setting[SecurityPolicy] {
	return setting.New[SecurityPolicy](a.store, KindSetting, "security_policy")
}

// SecurityPolicy returns the current policy.
func (a *Auth) SecurityPolicy() SecurityPolicy {
	if policy, ok := a.storedPolicy().Lookup(); ok {
		return policy
	}
	return defaultPolicy
}

// UpdateSecurityPolicy sets the values that changes holds under their JSON names, and keeps the others.
// Errors: Invalid.
func (a *Auth) UpdateSecurityPolicy(ctx context.Context, changes map[string]int) error {
	return a.storedPolicy().Update(ctx, func(policy SecurityPolicy, version uint64, decodeErr error) (SecurityPolicy, error) {
		if version == 0 || decodeErr != nil {
			policy = defaultPolicy
		}
		for _, limit := range policy.Limits() {
			if value, ok := changes[limit.Name]; ok {
				*limit.Value = value
			}
			if *limit.Value < limit.Min || *limit.Value > limit.Max {
				return policy, limit.RangeError()
			}
		}
		return policy, nil
	})
}

// RangeError returns the error for a value that l does not permit.
func (l PolicyLimit) RangeError() error {
	return doc.Errorf(doc.Invalid, "%s is out of range: enter a whole number from %d to %d", l.Name, l.Min, l.Max)
}

// CreatedByNode is the creator of the key with which commands on a node's own machine reach the node.
const CreatedByNode = "node"

// applyKeyRules returns key with the expiry that the policy leaves it, and the rights that its owner leaves it.
func (a *Auth) applyKeyRules(key Key) Key {
	if days := a.SecurityPolicy().MaxKeyDays; days > 0 && key.CreatedBy != CreatedByNode {
		if latest := key.CreatedAt.AddDate(0, 0, days); key.ExpiresAt == nil || key.ExpiresAt.After(latest) {
			key.ExpiresAt = &latest
		}
	}
	return a.applyOwner(key)
}

// useKey returns the principal of a stored key and records the use. It reports false if the key is expired or suspended.
func (a *Auth) useKey(key Key) (Principal, bool) {
	key = a.applyKeyRules(key)
	if key.Suspended || key.ExpiresAt != nil && !key.ExpiresAt.After(a.cfg.Clock()) {
		return Principal{}, false
	}
	p := Principal{Kind: ByKey, Name: key.Name, ID: key.ID, Role: cmp.Or(key.LimitedTo, key.Role)}
	a.recordUse(p.String())
	return p, true
}
