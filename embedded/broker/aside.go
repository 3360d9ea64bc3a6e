package broker

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/minio/highwayhash"
	"github.com/nats-io/nats-server/v2/server"

	"github.com/recto-edge/recto/embedded/durable"
)

// Standalone is a standalone, in-process NATS server for reading old broker data. Broker.Reset does not delete the
// broker's stream files but moves them to a separate folder, and Aside serves that folder. It connects to no other
// server, and anything written to it is disposable.
type Standalone struct {
	server *server.Server
	creds  credentials
}

// OpenStandalone starts a standalone NATS server for reading old stream files. dir is the folder to which Broker.Reset
// moved the files. The files are converted in place: afterwards OpenStandalone can open them again, but a Broker
// cannot.
func OpenStandalone(ctx context.Context, dir string, log *slog.Logger) (*Standalone, error) {
	streams, err := durable.Glob(dir, filepath.Join("jetstream", account, "streams", "*"))
	if err != nil {
		return nil, fmt.Errorf("open set-aside broker files: %w", err)
	}
	for _, stream := range streams {
		if err := makeSingleReplica(stream); err != nil {
			return nil, fmt.Errorf("open set-aside broker files: %w", err)
		}
	}
	a := &Standalone{creds: newCredentials()}
	o := &server.Options{}
	if err := o.ProcessConfigString(fmt.Sprintf(accounts, account, a.creds.app, a.creds.sys)); err != nil {
		return nil, fmt.Errorf("open set-aside broker files: %w", err)
	}
	o.ServerName, o.DontListen, o.NoSigs, o.DisableJetStreamBanner = "aside", true, true, true
	o.MaxPayload, o.JetStream, o.StoreDir = MaxPayload, true, dir
	if a.server, err = server.NewServer(o); err != nil {
		return nil, fmt.Errorf("open set-aside broker files: %w", err)
	}
	serverLog := newLogger(log)
	a.server.SetLogger(serverLog, false, false)
	run := &running{server: a.server, cfg: Config{Dir: dir}, quit: make(chan struct{})}
	run.starter.Go(a.server.Start)
	if err := run.await(ctx, serverLog, func() bool { return a.server.ReadyForConnections(time.Millisecond) && a.server.JetStreamEnabled() }); err != nil {
		run.stop()
		return nil, fmt.Errorf("open set-aside broker files: %w", err)
	}
	run.starter.Wait()
	return a, nil
}

// InProcessConn returns an in-process connection to the server.
func (a *Standalone) InProcessConn() (net.Conn, error) { return a.server.InProcessConn() }

// Credentials returns the user name and password of the application account.
func (a *Standalone) Credentials() (user, password string) { return "app", a.creds.app }

// SystemCredentials returns the user name and password of the system account.
func (a *Standalone) SystemCredentials() (user, password string) { return "sys", a.creds.sys }

// Close stops the server and waits for it to shut down.
func (a *Standalone) Close() error {
	a.server.Shutdown()
	a.server.WaitForShutdown()
	return nil
}

// makeSingleReplica rewrites the metadata in a stream's folder to one replica, so that a standalone server can
// open it, and deletes the stream's consumers.
func makeSingleReplica(streamDir string) error {
	if err := os.RemoveAll(filepath.Join(streamDir, "obs")); err != nil {
		return err
	}
	path := filepath.Join(streamDir, "meta.inf")
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // the stream was being created or removed
	}
	if err != nil {
		return err
	}
	var info map[string]json.RawMessage
	if err := json.Unmarshal(raw, &info); err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	info["num_replicas"] = json.RawMessage("1")
	if raw, err = json.Marshal(info); err != nil {
		return err
	}
	key := sha256.Sum256([]byte(filepath.Base(streamDir)))
	h, err := highwayhash.New64(key[:])
	if err != nil {
		return err
	}
	_, _ = h.Write(raw) // writing to a hash never fails
	return errors.Join(
		durable.WriteFile(path, bytes.NewReader(raw)),
		durable.WriteFile(filepath.Join(streamDir, "meta.sum"), bytes.NewReader([]byte(hex.EncodeToString(h.Sum(nil))))),
	)
}
