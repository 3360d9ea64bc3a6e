package restore

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
)

// entrySet holds the control state entries that make up one setting, which are restored together or not at all.
// Most settings have one entry. A user or API key has several, including its access scope and credentials. Keeping
// them together prevents a user on the node from getting the scope or passkeys of the backup's user, or the
// reverse.
type entrySet []cluster.Entry

// group sorts control state entries into settings. Entries that must be restored together, such as a user and that
// user's passkeys, form one setting. The map is keyed by the setting's "kind/key".
func group(entries []cluster.Entry) map[string]entrySet {
	settings := map[string]entrySet{}
	for _, e := range entries {
		kind, key := auth.AccountOf(e.Kind, e.Key)
		settings[kind+"/"+key] = append(settings[kind+"/"+key], e)
	}
	return settings
}

// digest identifies the values of a setting. It is empty for a missing setting.
func (s entrySet) digest() string {
	if len(s) == 0 {
		return ""
	}
	var text []byte
	for _, e := range s {
		text = fmt.Appendf(text, "%q %q\n", e.Kind, e.Value)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:12])
}

// merger merges the control state of one backup into that of the node.
type merger struct {
	source source
	// reports whether a document was erased on this node
	erased func(doc.ID) bool
	// the setting kinds that are connections to external systems
	connections []string
	// see Target.IsReencryption
	isReencryption func(kind, key string, x, y []byte) bool

	base *baseline           // nil if the node's state is more recent than the backup
	kept []recovery.KeptItem // settings that end up different from the backup's; set by merge
}

// merge returns the control state entries after the restore, given the node's present entries and the backup's. It
// records in m.kept the settings that differ from the backup. It implements cluster.MergeFunc.
func (m *merger) merge(present, backup []cluster.Entry) ([]cluster.Entry, error) {
	var baseKey string
	m.base, baseKey = findBaseline(present, m.source)
	local, fromBackup := group(present), group(backup)
	next := baseline{Lineage: m.source.lineage, At: m.source.At, Digests: map[string]string{}}
	merged := map[string]entrySet{}
	ids := slices.AppendSeq(slices.Collect(maps.Keys(local)), maps.Keys(fromBackup))
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		kind, key, _ := strings.Cut(id, "/")
		r, name := m.ruleFor(kind, key)
		if kind == kindHold && local[id] == nil && m.erased(doc.ID(key)) {
			continue // released and erased since the backup
		}
		m.adoptReencryptions(local[id], fromBackup[id])
		chosen, err := m.choose(id, r, local[id], fromBackup[id])
		if err != nil {
			return nil, fmt.Errorf("merge %s: %w", id, err)
		}
		if former := auth.KindFormerKey + "/" + key; kind == auth.KindKey && (local[former] != nil || fromBackup[former] != nil) {
			chosen = nil // deleted on either side
		}
		merged[id] = chosen
		m.report(r.label, name, chosen, fromBackup[id])
		if fromBackup[id] != nil && r.policy != union && r.policy != nodeOnly {
			next.Digests[id] = fromBackup[id].digest()
		}
	}
	if m.base != nil {
		raw, err := json.Marshal(next)
		if err != nil {
			return nil, fmt.Errorf("record the restored settings: %w", err)
		}
		merged[kindBaseline+"/"+baseKey] = entrySet{{Kind: kindBaseline, Key: baseKey, Value: raw, UpdatedAt: time.Now().UTC()}}
	}
	return slices.Concat(slices.Collect(maps.Values(merged))...), nil
}

// adoptReencryptions replaces the entries of fromBackup that only a key rotation has changed with their local
// counterparts, so that they do not count as changed.
func (m *merger) adoptReencryptions(local, fromBackup entrySet) {
	for i, old := range fromBackup {
		for _, e := range local {
			if m.isReencryption != nil && e.Kind == old.Kind && m.isReencryption(e.Kind, e.Key, e.Value, old.Value) {
				fromBackup[i] = e
			}
		}
	}
}

// ruleFor returns the rule for a setting, and the setting's name in the report.
func (m *merger) ruleFor(kind, key string) (r rule, name string) {
	if r, ok := rules[kind+"/"+key]; ok {
		return r, ""
	}
	if slices.Contains(m.connections, kind) {
		return rule{policy: preferNode, label: kind}, key
	}
	return rules[kind], key
}

// choose decides which value a setting has after the restore. id is the setting's "kind/key". local is its value
// on the node and fromBackup its value in the backup; nil means that the setting is absent. r is the rule that
// decides between them. A nil result means that the setting is absent after the restore.
func (m *merger) choose(id string, r rule, local, fromBackup entrySet) (entrySet, error) {
	switch {
	case r.policy == nodeOnly, local.digest() == fromBackup.digest():
		return local, nil
	case r.policy != union && m.base != nil && local.digest() == m.base.Digests[id]:
		return fromBackup, nil // untouched on this node, so the newer backup applies
	case fromBackup == nil, r.policy == preferNewer && m.isNewer(local, fromBackup):
		return local, nil
	case local != nil && r.combine != nil:
		combined := local[0]
		var err error
		combined.Value, err = r.combine(local[0].Value, fromBackup[0].Value)
		return entrySet{combined}, err
	case r.policy == preferBackup, r.policy == preferNewer, r.policy == union && local == nil:
		return fromBackup, nil
	}
	return local, nil
}

// isNewer reports whether local, which may be nil, was saved after fromBackup. A migration may have saved fromBackup
// again, so the time of the backup counts too.
func (m *merger) isNewer(local, fromBackup entrySet) bool {
	return local != nil && (local[0].UpdatedAt.After(fromBackup[0].UpdatedAt) || local[0].UpdatedAt.After(m.source.At))
}

// report notes in the restore report, m.kept, that a setting does not get the backup's value. chosen is the
// setting's value after the restore; nothing is noted if it equals fromBackup. label and name are the setting's
// kind and name as shown in the report. A setting with an empty label is never reported.
func (m *merger) report(label, name string, chosen, fromBackup entrySet) {
	if label == "" || chosen.digest() == fromBackup.digest() {
		return
	}
	item := recovery.KeptItem{Kind: label, Name: name, Reason: recovery.Changed}
	switch {
	case chosen == nil:
		item.Reason = recovery.Deleted
	case fromBackup == nil:
		item.Reason = recovery.Added
	}
	for _, e := range slices.Concat(chosen, fromBackup) {
		var key auth.Key
		if e.Kind != auth.KindKey || json.Unmarshal(e.Value, &key) != nil {
			continue
		}
		if key.CreatedBy == auth.CreatedByNode && item.Reason == recovery.Added {
			return // every node has such a key for its command line
		}
		item.Name = fmt.Sprintf("%s %q", name, key.Name)
	}
	m.kept = append(m.kept, item)
}

// stricterMFA takes two encoded multi-factor authentication policies, the node's present one and the backup's. It
// returns the policy that requires more users to have a second factor.
func stricterMFA(present, backup []byte) ([]byte, error) {
	rank := func(raw []byte) int {
		var d auth.MFAPolicy
		if json.Unmarshal(raw, &d) != nil {
			d = auth.MFAForAll // as auth reads a damaged value
		}
		return slices.Index([]auth.MFAPolicy{auth.MFAOptional, auth.MFAForAdmins, auth.MFAForAll}, d)
	}
	if rank(backup) > rank(present) {
		return backup, nil
	}
	return present, nil
}

// stricterType chooses between two encoded versions of a document type: the node's present one, which is not newer, and
// the backup's. It normally returns the backup's. It returns the node's if that requires two-person approval from a lower
// amount in any currency. The node's version is then kept whole, because the limits depend on its fields.
func stricterType(present, backup []byte) ([]byte, error) {
	decode := func(raw []byte) (t doc.Type) {
		if json.Unmarshal(raw, &t) != nil {
			return doc.Type{}
		}
		return t
	}
	if decode(present).HasLowerApprovalLimit(decode(backup)) {
		return present, nil
	}
	return backup, nil
}
