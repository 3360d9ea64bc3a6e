package restore

import (
	"bytes"
	"context"
	"io"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/store/migrate"
)

// migrateControl returns the control state of a backup with its settings in their current form. It precedes the merge,
// so that no service sees an old form, and a migrated setting does not count as changed on the node.
func (t Target) migrateControl(ctx context.Context, control []byte) (io.Reader, error) {
	state, err := cluster.ReadState(bytes.NewReader(control))
	if err != nil {
		return nil, err
	}
	// The backup's number is ignored, because a program without migrations keeps it while it restores older settings.
	if err := migrate.Settings(ctx, backupSettings{state}, t.Cipher, 0); err != nil {
		return nil, err
	}
	var migrated bytes.Buffer
	return &migrated, state.Write(&migrated)
}

// backupSettings implements migrate.SettingsStore for the control state of a backup, which has no other writer.
type backupSettings struct{ state *cluster.State }

// Get implements migrate.SettingsStore.
func (b backupSettings) Get(kind, key string) ([]byte, uint64, bool) {
	e, ok := b.state.Get(kind, key)
	return e.Value, e.Version, ok
}

// List implements migrate.SettingsStore.
func (b backupSettings) List(kind string) map[string][]byte {
	values := map[string][]byte{}
	for _, e := range b.state.List(kind) {
		values[e.Key] = e.Value
	}
	return values
}

// Put implements migrate.SettingsStore.
func (b backupSettings) Put(_ context.Context, kind, key string, value []byte, _ uint64) error {
	e, _ := b.state.Get(kind, key)
	b.state.Apply(cluster.Command{Op: cluster.OpPut, Kind: kind, Key: key, Value: value, Expect: cluster.AnyVersion, At: e.UpdatedAt})
	return nil
}
