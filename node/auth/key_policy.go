package auth

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

const settingKeyPolicy = "key_policy"

// KeyPolicy holds the cluster's settings for what API keys may do within their roles.
type KeyPolicy struct {
	// StationExtract allows the role station to extract a file with its own schema. That call returns values, and may
	// send paid requests to a language model.
	StationExtract bool `json:"station_extract"`
}

// KeyPolicy returns the current policy, or the strictest one if the stored setting is unreadable.
func (a *Auth) KeyPolicy() KeyPolicy {
	policy := KeyPolicy{StationExtract: true}
	if _, _, err := a.load(KindSetting, settingKeyPolicy, &policy); err != nil {
		return KeyPolicy{}
	}
	return policy
}

// SetKeyPolicy replaces the policy.
func (a *Auth) SetKeyPolicy(ctx context.Context, policy KeyPolicy) error {
	_, version, _ := a.store.Get(KindSetting, settingKeyPolicy)
	return a.save(ctx, KindSetting, settingKeyPolicy, policy, version)
}

// PermitExtraction returns Forbidden if the policy denies p the extraction of a file with a schema.
func (a *Auth) PermitExtraction(p Principal) error {
	if p.Role == Station && !a.KeyPolicy().StationExtract {
		return doc.Errorf(doc.Forbidden, "an administrator has denied extraction with a schema to devices: use a key with the role reviewer")
	}
	return nil
}
