package migrate

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// SettingsKind is the kind of the entry that holds the number of the last migration that was applied to the settings.
const SettingsKind = "migration"

const settingsNumberKey = "settings"

// settingsMigration converts the settings of one kind. Every supported node must be able to read its output, because it
// runs at start-up, before the upgrade is finalised.
type settingsMigration struct {
	number int
	name   string
	kind   string
	// convert returns the changes for the value that is stored under key, in the order in which they must be written.
	// It returns none for a current or a damaged value. lookup returns another setting, or nil.
	convert func(key string, value []byte, lookup settingLookup) []settingChange
}

// settingsMigrations lists the migrations by number. Append to it, and never change an entry.
var settingsMigrations = []settingsMigration{
	{1, "reserve the names of external users", "user", reserveExternalName},
	{2, "tie the positions of mailboxes to their folders", "mailbox-progress", identifyMailFolder},
	{3, "give the failures of webhooks a cause", "webhook-progress", addWebhookCause},
	{4, "separate validations from evaluations", "model-trial", separateValidation},
	{5, "enable restricted models", llmKind, enableRestrictedModels},
	{6, "switch payments off where unread wording was allowed", "site", switchPaymentsOff},
}

// settingLookup returns the decrypted value of a setting, or nil.
type settingLookup func(kind, key string) []byte

// settingChange is a new value of a setting.
type settingChange struct {
	kind, key string
	value     []byte
}

// SettingsStore holds settings in their stored form: those of the cluster, or those of a backup.
type SettingsStore interface {
	Get(kind, key string) (value []byte, version uint64, ok bool)
	List(kind string) map[string][]byte
	// Put returns Conflict unless the setting has the version expect.
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
}

// Cipher encrypts and decrypts the settings that contain secrets.
type Cipher interface {
	// Decrypt returns an unencrypted value unchanged. It returns Unavailable if the key may become available.
	Decrypt(ctx context.Context, kind, key string, stored []byte) (plain []byte, wasEncrypted bool, err error)
	Encrypt(ctx context.Context, kind, key string, plain []byte) ([]byte, error)
}

// SettingsNumber returns the number of the last migration that was applied to store, and reports whether any is pending.
func SettingsNumber(store SettingsStore) (number int, isPending bool) {
	raw, _, _ := store.Get(SettingsKind, settingsNumberKey)
	number, _ = strconv.Atoi(string(raw)) // all migrations are repeated if it is damaged
	return number, number < len(settingsMigrations)
}

// Settings applies the migrations after the given number to store, which must be up to date, and stores the number
// reached. It may be interrupted, repeated, and run on several nodes at once. A setting that cannot be decrypted stays as
// it is; if its key may still arrive, so does the number.
func Settings(ctx context.Context, store SettingsStore, cipher Cipher, after int) error {
	run := settingsRun{store: store, cipher: cipher}
	for _, m := range settingsMigrations {
		if m.number <= after {
			continue
		}
		for _, key := range slices.Sorted(maps.Keys(store.List(m.kind))) {
			if err := retryConflicts(ctx, func() error { return run.convert(ctx, m, key) }); err != nil {
				return fmt.Errorf("settings migration %d (%s): %s/%s: %w", m.number, m.name, m.kind, key, err)
			}
		}
	}
	return retryConflicts(ctx, func() error {
		_, version, _ := store.Get(SettingsKind, settingsNumberKey)
		if _, isPending := SettingsNumber(store); !isPending || run.awaitsKey {
			return nil
		}
		return store.Put(ctx, SettingsKind, settingsNumberKey, []byte(strconv.Itoa(len(settingsMigrations))), version)
	})
}

// retryConflicts repeats a compare-and-swap until no other write interferes.
func retryConflicts(ctx context.Context, swap func() error) error {
	for {
		if err := swap(); doc.CodeOf(err) != doc.Conflict || ctx.Err() != nil {
			return err
		}
	}
}

// settingsRun is one call of Settings.
type settingsRun struct {
	store     SettingsStore
	cipher    Cipher
	awaitsKey bool // a setting was skipped because its key is on an unreachable node
}

// convert applies m to one setting. The changes are encrypted if that setting is. It returns Conflict if a setting that
// it writes has changed since it was read, or exists without having been read.
func (r *settingsRun) convert(ctx context.Context, m settingsMigration, key string) error {
	versions := map[[2]string]uint64{}
	read := func(kind, key string) ([]byte, bool) {
		stored, version, _ := r.store.Get(kind, key)
		versions[[2]string{kind, key}] = version
		plain, wasEncrypted, err := r.cipher.Decrypt(ctx, kind, key, stored)
		if err != nil {
			r.awaitsKey = r.awaitsKey || doc.CodeOf(err) == doc.Unavailable
			return nil, true
		}
		return plain, wasEncrypted
	}
	value, isEncrypted := read(m.kind, key)
	for _, c := range m.convert(key, value, func(kind, key string) []byte { plain, _ := read(kind, key); return plain }) {
		var err error
		if isEncrypted {
			c.value, err = r.cipher.Encrypt(ctx, c.kind, c.key, c.value)
		}
		if err == nil {
			err = r.store.Put(ctx, c.kind, c.key, c.value, versions[[2]string{c.kind, c.key}])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
