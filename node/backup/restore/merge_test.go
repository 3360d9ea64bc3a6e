package restore

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc"
)

// state is a control state by "kind/key".
type state map[string]string

// with returns a copy with changes applied; an empty value deletes.
func (s state) with(changes state) state {
	out := maps.Clone(s)
	maps.Copy(out, changes)
	maps.DeleteFunc(out, func(_, value string) bool { return value == "" })
	return out
}

func (s state) entries() []cluster.Entry {
	var entries []cluster.Entry
	for _, id := range slices.Sorted(maps.Keys(s)) {
		kind, key, _ := strings.Cut(id, "/")
		entries = append(entries, cluster.Entry{Kind: kind, Key: key, Value: []byte(s[id])})
	}
	return entries
}

// restore returns s after the restore of a backup that was made on a given day.
func (s state) restore(t *testing.T, from state, day int) state {
	t.Helper()
	m := merger{erased: func(id doc.ID) bool { return id == "erased" }, source: source{
		Manifest: backup.Manifest{Node: "source", At: time.Date(2026, 12, day, 0, 0, 0, 0, time.UTC)}, lineage: lineageOf(from.entries()),
	}}
	entries, err := m.merge(s.entries(), from.entries())
	if err != nil {
		t.Fatal(err)
	}
	out := state{}
	for _, e := range entries {
		out[e.Kind+"/"+e.Key] = string(e.Value)
	}
	return out
}

// want checks entries; an empty value must be absent.
func (s state) want(t *testing.T, entries state) {
	t.Helper()
	for id, value := range entries {
		if s[id] != value {
			t.Errorf("%s is %q, want %q", id, s[id], value)
		}
	}
}

var (
	emptyNode = state{"api_key/new": "{}", "auth_setting/session_key": "new"}
	monday    = state{
		"api_key/cli": "{}", "api_key/erp": "{}", "user/anna": "admin", "user/bert": "operator", "passkey/bert": "p", "user/carla": "reviewer",
		"auth_setting/session_key": "old", "oidc/sso": "sealed", "type/invoice": `{"name":"invoice"}`, "hold/1": `{"reason":"audit"}`,
	}
	tightened = state{
		"api_key/erp": "", "former_api_key/erp": "{}", "user/bert": "reader", "passkey/bert": "", "sight/user:bert": "contract", "user/carla": "", "oidc/sso": "",
		"auth_setting/second_factor": `"all"`, "keeping/rules": `{"rules":[{"type":"invoice","years":8}],"two":true}`, "hold/2": `{"reason":"lawsuit"}`,
		"type/invoice": `{"name":"invoice","two_people_from":"5000"}`, "syslog/siem": "sealed", "cloud/stop": "{}", "site/suppliers": "blocked", "future/kind": "x",
	}
	tuesday = monday.with(tightened)
)

func TestMerge_OwnBackupUndoesNoSafeguard(t *testing.T) {
	t.Parallel()
	tuesday.restore(t, monday, 1).want(t, tightened)
}

func TestMerge_OwnBackupReturnsTypesAndStricterControls(t *testing.T) {
	t.Parallel()
	saved := tuesday.with(state{"type/memo": `{"name":"memo"}`, "datev/settings": "good", "hold/erased": "{}"})
	now := saved.with(state{
		"type/memo": "", "datev/settings": "bad", "hold/1": "", "hold/erased": "", "auth_setting/second_factor": `"admins"`,
		"type/invoice": `{"name":"invoice","two_people_from":"10000"}`,
	})
	got := now.restore(t, saved, 2)
	saved["hold/erased"] = "" // released and erased since
	got.want(t, saved)
}

func TestMerge_Retention(t *testing.T) {
	t.Parallel()
	now := monday.with(state{"keeping/rules": `{"rules":[{"type":"*","years":6,"erase":true},{"type":"receipt","years":2}],"since":{"*":"2026-12-20T00:00:00Z"}}`})
	saved := monday.with(state{"keeping/rules": `{"rules":[{"type":"contract","years":3},{"type":"invoice","years":10},{"type":"receipt","years":1,"erase":true}],"two":true}`})
	now.restore(t, saved, 1).want(t, state{"keeping/rules": `{"rules":[{"type":"*","years":6,"erase":true},{"type":"contract","years":6,"erase":true},` +
		`{"type":"invoice","years":10,"erase":true},{"type":"receipt","years":2}],"two":true,` +
		`"since":{"*":"2026-12-20T00:00:00Z","contract":"2026-12-20T00:00:00Z","invoice":"2026-12-20T00:00:00Z"}}`})
}

func TestMerge_ChainInSeparateCommands(t *testing.T) {
	t.Parallel()
	first := emptyNode.restore(t, monday, 1)
	first.want(t, monday.with(emptyNode))
	second := first.restore(t, tuesday, 2)
	second.want(t, tightened)

	relaxed := state{"user/bert": "admin", "sight/user:bert": "", "user/carla": "reader", "auth_setting/second_factor": `""`, "type/invoice": "", "keeping/rules": `{"rules":[]}`}
	third := second.restore(t, tuesday.with(relaxed).with(state{"hold/2": ""}), 3)
	third.want(t, relaxed)
	third.want(t, state{"hold/2": tuesday["hold/2"], "api_key/new": "{}", "auth_setting/session_key": "new"})
}

func TestMerge_OlderBackupAfterNewer(t *testing.T) {
	t.Parallel()
	emptyNode.restore(t, tuesday, 2).restore(t, monday, 1).want(t, tightened)
}

func TestMerge_ChangesBetweenRestoresStay(t *testing.T) {
	t.Parallel()
	changedAtSource := monday.with(state{"user/carla": "admin", "user/dora": "reader"})
	got := emptyNode.restore(t, monday, 1).with(tightened).restore(t, changedAtSource, 2)
	got.want(t, tightened)
	got.want(t, state{"user/dora": "reader"})
}

func TestMerge_OwnBackupOfARestoredNode(t *testing.T) {
	t.Parallel()
	saved := emptyNode.restore(t, monday, 1).with(state{"user/dora": "admin"})
	saved.with(state{"user/dora": ""}).restore(t, saved, 5).want(t, state{"user/dora": ""})
}

func TestMerge_AccountCreatedToRunTheRestore(t *testing.T) {
	t.Parallel()
	got := emptyNode.with(state{"user/bert": "new admin", "user/rescue": "admin"}).restore(t, monday, 1)
	got.want(t, state{"user/bert": "new admin", "passkey/bert": "", "user/rescue": "admin", "user/anna": "admin", "api_key/erp": "{}"})
}

func TestMerge_KeepsANewerType(t *testing.T) {
	t.Parallel()
	day := func(n int) time.Time { return time.Date(2026, 12, n, 0, 0, 0, 0, time.UTC) }
	withType := func(definition string, saved time.Time) []cluster.Entry {
		return append(monday.with(state{"type/invoice": ""}).entries(), cluster.Entry{Kind: "type", Key: "memo", Value: []byte(definition), UpdatedAt: saved})
	}
	const own, saved = `{"rules":[{"check":"sessions <= 12"}]}`, `{"rules":[]}`
	for changed, want := range map[int]string{1: saved, 3: own, 5: own} {
		m := merger{erased: func(doc.ID) bool { return false }, source: source{Manifest: backup.Manifest{At: day(4)}, lineage: lineageOf(monday.entries())}}
		entries, err := m.merge(withType(own, day(changed)), withType(saved, day(2)))
		if got := group(entries)["type/memo"]; err != nil || string(got[0].Value) != want || (len(m.kept) == 1) != (want == own) {
			t.Errorf("a type that was saved on day %d becomes %s, reported as %v: %v", changed, got[0].Value, m.kept, err)
		}
	}
}
