package backups

import (
	"context"
	"path/filepath"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

// ListEncryption returns how each schedule in state encrypts new backups, by name.
func ListEncryption(state setting.Store) map[string]health.EncryptionStatus {
	statuses := map[string]health.EncryptionStatus{}
	for name, s := range connect.StoredSettings[Schedule](state, health.BackupKind) {
		switch {
		case s.To != "":
			statuses[name] = health.EncryptedWith("age")
		case s.KMSKey != "":
			statuses[name] = health.EncryptedWith(health.MethodKMS)
		case filepath.IsAbs(s.Address):
			statuses[name] = health.EncryptionStatus{State: health.NotEncrypted}
		default: // the bucket may encrypt by default
			statuses[name] = health.EncryptionStatus{State: health.EncryptionUnknown}
		}
	}
	return statuses
}

func (s Schedule) hasKey() bool { return s.To != "" || s.KMSKey != "" }

// withEncryptionChoice returns s, the update of stored, with Unencrypted set only if s has no key. A schedule that was
// stored without a key and without that choice stays unencrypted.
func (s Schedule) withEncryptionChoice(stored Schedule) Schedule {
	isImplied := stored.Address != "" && !stored.hasKey() && !stored.Unencrypted
	s.Unencrypted = !s.hasKey() && (s.Unencrypted || isImplied)
	return s
}

// encryptionWarning returns a warning if the schedule has no key, or "".
func (s Schedule) encryptionWarning() string {
	if s.hasKey() {
		return ""
	}
	return "Recto does not encrypt these backups, so whoever can read them can read all documents: " +
		"create a key with recto backup --new-key FILE, and pass it with --to"
}

// verifyEncryption deletes the named backup and returns an error if the server has ignored the KMS key.
func (b bucketDestination) verifyEncryption(ctx context.Context, name string) error {
	if b.kmsKey == "" {
		return nil
	}
	info, err := b.c.StatObject(ctx, b.name, b.keyPrefix+name, minio.StatObjectOptions{})
	if err != nil {
		return b.explain(err)
	}
	if blob.EncryptionOf(info.Metadata).Method == health.MethodKMS {
		return nil
	}
	_ = b.remove(ctx, name) // the missing encryption matters more
	return doc.NewCause("kms_ignored", "the bucket has ignored the KMS key", "encrypt the backups with a public key instead")
}
