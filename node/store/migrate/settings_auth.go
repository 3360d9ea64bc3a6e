package migrate

// reserveExternalName reserves the name of an external user who signed in before names were reserved. The reservation
// has no identity, so the next user of that name and provider completes it.
func reserveExternalName(name string, value []byte, lookup settingLookup) []settingChange {
	const ownerKind = "external_owner"
	provider := settingMember[string](parseSetting(value), "from")
	if provider == "" || lookup(ownerKind, name) != nil {
		return nil
	}
	return []settingChange{{ownerKind, name, encodeSetting(map[string]string{"from": provider})}}
}
