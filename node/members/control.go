package members

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/durable"
)

// Levels are the features this build can use: 1 is the state of a node on its own,
// 2 brought members and fenced writes. Only fault runs change them, to try an upgrade.
var Levels = [2]int{1, 2}

const levelFence = 2

// Skills of members that others count on.
const (
	skillOCR   = "ocr"       // reads pictures of pages
	skillRenew = "renew-log" // can go on with a document log that was made anew
	skillSight = "sight"     // shows people only the documents that they may see
)

// Unlimiting names the members whose version shows everybody all documents.
func (m *Members) Unlimiting() (names []string) {
	for _, o := range m.control.Members() {
		if o.State != cluster.Removed && o.ID != m.cfg.Node && !slices.Contains(o.Skills, skillSight) {
			names = append(names, o.Name)
		}
	}
	slices.Sort(names)
	return names
}

// openControl joins a cluster when that was asked for, and opens the control plane.
func (m *Members) openControl(ctx context.Context) error {
	cfg, err := ControlConfig(m.cfg)
	if err != nil {
		return err
	}
	if m.cfg.Join != "" {
		joined, err := m.joinCluster(ctx, cfg)
		if err != nil {
			return err
		}
		if joined {
			cfg.ClusterID = "" // whatever this machine called itself before
		}
	}
	m.control, err = cluster.Open(ctx, cfg)
	if errors.Is(err, syscall.EADDRINUSE) && m.cfg.Address.Peer == "" {
		// Another program took the port since it was found free.
		id := cfg.ClusterID
		if cfg, err = ControlConfig(m.cfg); err == nil {
			cfg.ClusterID = id
			m.control, err = cluster.Open(ctx, cfg)
		}
	}
	m.route = cfg.Route
	return err
}

// ControlConfig says how this member's control plane is opened.
func ControlConfig(cfg Config) (cluster.Config, error) {
	peer := cfg.Address.freePeer()
	route, err := routeAddress(cfg.Dir, peer, cfg.Address.API)
	if err != nil {
		return cluster.Config{}, err
	}
	return cluster.Config{
		Dir: filepath.Join(cfg.Dir, "control"), NodeID: cfg.Node, ClusterID: cfg.Cluster, Name: cfg.Address.Called(),
		Listen: peer, Advertise: cfg.Address.Advertise, Route: route, Version: cfg.Version, Levels: Levels,
		Skills: []string{skillOCR, skillRenew, skillSight}, Workers: cfg.Workers, Logger: cfg.Logger.With("component", "control"),
	}, nil
}

func writeJSON(path string, v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("write %s: %w", filepath.Base(path), err)
	}
	return durable.WriteFile(path, bytes.NewReader(append(b, '\n')))
}
