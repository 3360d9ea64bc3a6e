package node

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/sys/background"
)

// openSettings opens the encrypted settings, and migrates all settings before any service reads them. Pending
// migrations wait for a quorum.
func (n *Node) openSettings(ctx context.Context) (err error) {
	if n.secrets, err = n.openSecretSettings(); err != nil {
		return err
	}
	n.auth.SetSecretStore(n.secrets)
	for {
		if err = n.migrateSettings(ctx); doc.CodeOf(err) != doc.Unavailable {
			return err
		}
		n.log.Warn("waiting for a majority of the nodes, to migrate the settings", "error", err)
		if !background.Sleep(ctx, time.Second) {
			return err
		}
	}
}

// migrateSettings applies the pending migrations. It repeats all of them after a program without migrations, which may
// have restored a backup or written an old form since.
func (n *Node) migrateSettings(ctx context.Context) error {
	state, repeatsAll := n.members.State(), n.members.RanWithoutMigrations()
	if _, isPending := migrate.SettingsNumber(state); !isPending && !repeatsAll {
		return nil
	}
	if err := state.Sync(ctx); err != nil {
		return err
	}
	after, _ := migrate.SettingsNumber(state)
	if repeatsAll {
		after = 0
	}
	return migrate.Settings(ctx, state, n.secrets, after)
}
