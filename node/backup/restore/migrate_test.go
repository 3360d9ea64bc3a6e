package restore

import (
	"bytes"
	"io"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// mergingControl merges a backup into an empty control state.
type mergingControl struct {
	fakeControl
	merged []cluster.Entry
}

func (c *mergingControl) RestoreMerged(r io.Reader, merge cluster.MergeFunc) error {
	state, err := cluster.ReadState(r)
	if err == nil {
		c.merged, err = merge(nil, state.Entries())
	}
	return err
}

func TestRestore_MigratesTheSettingsBeforeTheMerge(t *testing.T) {
	t.Parallel()
	old := cluster.NewState()
	old.Apply(cluster.Command{Op: cluster.OpPut, Kind: auth.KindUser, Key: "carla", Value: []byte(`{"name":"carla","from":"oidc:sso"}`)})
	var archive bytes.Buffer
	if err := backup.Write(t.Context(), &archive, openStore(t), backup.Source{Node: "other", Control: old.Write}, time.Time{}); err != nil {
		t.Fatal(err)
	}
	control := &mergingControl{}
	target := Target{Store: openStore(t), State: settingtest.New(), Control: control, Dir: t.TempDir(), Cipher: settingtest.NoCipher{}}
	if _, _, err := target.Restore(t.Context(), &archive, recovery.RestoreOptions{}); err != nil {
		t.Fatal(err)
	}
	values := map[string]string{}
	for _, e := range control.merged {
		values[e.Kind] = string(e.Value)
	}
	if values[auth.KindOwner] != `{"from":"oidc:sso"}` || values[migrate.SettingsKind] != "" {
		t.Errorf("the settings are %v", values)
	}
}
