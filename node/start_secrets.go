package node

import (
	"context"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/auth/secrets"
	"github.com/recto-edge/recto/node/membership"
)

// openSecretSettings returns the store for cluster-wide settings that contain secrets, such as passwords. The
// store encrypts its values. The method also registers the endpoint from which other nodes fetch the encryption
// keys.
func (n *Node) openSecretSettings() (secrets.Settings, error) {
	box, err := secrets.Open(n.cfg.Data, n.members.State(), peerAdapter{n}, n.log.With("component", "secrets"))
	if err != nil {
		return secrets.Settings{}, err
	}
	n.onStop("secrets", func(context.Context) error { box.Close(); return nil })
	n.members.Handle("GET "+secrets.Path+"{key}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key, err := box.Key(r.PathValue("key"))
		if err != nil {
			membership.WriteError(w, err)
			return
		}
		membership.Answer(w, key)
	}))
	return box.Settings(), nil
}

// rotateSecretsKey replaces the key that encrypts secrets.
func (n *Node) rotateSecretsKey(ctx context.Context) (secrets.KeyRotation, error) {
	if err := n.members.State().Sync(ctx); err != nil {
		return secrets.KeyRotation{}, err
	}
	return n.secrets.RotateKey(ctx, n.members.State().Kinds())
}

// encryptSessionKey encrypts the key that signs sessions, if it is stored unencrypted.
func (n *Node) encryptSessionKey(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if err := n.auth.EncryptSessionKey(ctx); err != nil {
		n.log.Debug("cannot encrypt the session key yet", "error", err)
	}
}
