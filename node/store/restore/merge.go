package restore

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
)

// entrySet is the entries that are restored together or not at all. Most
// settings are one entry. A user or key includes its scope and credentials, so
// that the account of one side never gets the scope or passkeys of the other.
type entrySet []cluster.Entry

// group returns the settings among entries, by "kind/key".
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
	source      source
	erased      func(doc.ID) bool
	connections []string

	base *baseline           // nil if the node's state is more recent than the backup
	kept []recovery.KeptItem // set by merge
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

// choose returns the value of the setting id after the restore, or nil for none, by applying the rule r to the
// node's value and the backup's.
func (m *merger) choose(id string, r rule, local, fromBackup entrySet) (entrySet, error) {
	switch {
	case r.policy == nodeOnly, local.digest() == fromBackup.digest():
		return local, nil
	case r.policy != union && m.base != nil && local.digest() == m.base.Digests[id]:
		return fromBackup, nil // untouched on this node, so the newer backup applies
	case fromBackup == nil:
		return local, nil
	case local != nil && r.combine != nil:
		combined := local[0]
		var err error
		combined.Value, err = r.combine(local[0].Value, fromBackup[0].Value)
		return entrySet{combined}, err
	case r.policy == preferBackup, r.policy == union && local == nil:
		return fromBackup, nil
	}
	return local, nil
}

// report adds a setting to m.kept if chosen, its value after the restore, differs from the backup's. label is its
// kind in the report; settings without a label are not reported.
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
		if key.CreatedBy == "node" && item.Reason == recovery.Added {
			return // every node has such a key for its command line
		}
		item.Name = fmt.Sprintf("%s %q", name, key.Name)
	}
	m.kept = append(m.kept, item)
}

// stricterMFA returns the policy that requires a second factor of more users.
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

// stricterType returns the backup's document type, unless the node's requires
// two-person approval from a lower amount. The node's type is then kept whole,
// because the threshold depends on its fields.
func stricterType(present, backup []byte) ([]byte, error) {
	threshold := func(raw []byte) (*big.Rat, bool) {
		var t doc.Type
		if json.Unmarshal(raw, &t) != nil {
			return nil, false
		}
		return new(big.Rat).SetString(t.TwoFrom)
	}
	local, set := threshold(present)
	if fromBackup, setInBackup := threshold(backup); set && (!setInBackup || local.Cmp(fromBackup) < 0) {
		return present, nil
	}
	return backup, nil
}
