package membership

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
	"github.com/recto-edge/recto/node/doc"
)

// Levels is the range of feature levels that this build supports: 1 is single-node state, 2 adds cluster
// membership and fenced writes. Only fault-injection runs change it, to test upgrades.
var Levels = [2]int{1, 2}

const levelFence = 2

// controlDir is the control plane's folder inside the data folder.
const controlDir = "control"

// Capabilities that a node advertises to other nodes.
const (
	skillOCR           = "ocr"                 // runs OCR on page images
	skillEncryption    = "encrypted-settings"  // reads the session key and the password of the LLM proxy in encrypted form
	skillMigrations    = "settings-migrations" // migrates the settings of a backup that it restores
	skillDisabledTypes = "disabled-types"      // gives no document a type that is switched off
)

// protocolSkills are the capabilities that concern only other nodes, and are not displayed. Every supported version
// has the unnamed ones, but some versions disable features beside a node that does not advertise them.
var protocolSkills = []string{
	"renew-log", "sight", "security-policy", "compressed-revisions", "model-routes", "page-edits", skillEncryption, skillMigrations,
	skillIdentifyingFields,
	skillRules, skillDisabledTypes, skillPayments,
}

// NeedsPlainSettings reports whether another node cannot read the session key and the password of the LLM proxy in
// encrypted form.
func (m *Members) NeedsPlainSettings() bool {
	return slices.ContainsFunc(m.otherNodes(), func(o cluster.Member) bool { return !slices.Contains(o.Skills, skillEncryption) })
}

// CheckDisabledTypes returns a Conflict error if another node would ignore that a type is switched off.
func (m *Members) CheckDisabledTypes() error {
	if slices.ContainsFunc(m.otherNodes(), func(o cluster.Member) bool { return !slices.Contains(o.Skills, skillDisabledTypes) }) {
		return doc.Errorf(doc.Conflict, "cannot switch off a type while a node runs an earlier release: upgrade all nodes first")
	}
	return nil
}

// RanWithoutMigrations reports whether this node last ran a program that does not migrate settings.
func (m *Members) RanWithoutMigrations() bool {
	previous, ok := m.control.Previous()
	return ok && !slices.Contains(previous.Skills, skillMigrations)
}

// openControl joins a cluster if configured to, and opens the control plane.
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
			cfg.ClusterID = "" // discard this node's previous cluster ID
		}
	}
	m.control, err = cluster.Open(ctx, cfg)
	if errors.Is(err, syscall.EADDRINUSE) && m.cfg.Address.Peer == "" {
		// Another program took the port after it was probed.
		id := cfg.ClusterID
		if cfg, err = ControlConfig(m.cfg); err == nil {
			cfg.ClusterID = id
			m.control, err = cluster.Open(ctx, cfg)
		}
	}
	m.route = cfg.Route
	return err
}

// ControlConfig returns the configuration of this node's control plane.
func ControlConfig(cfg Config) (cluster.Config, error) {
	peer := availablePeerAddr(cfg.Address)
	route, err := routeAddress(cfg.Dir, peer, cfg.Address.API)
	if err != nil {
		return cluster.Config{}, err
	}
	control := cluster.Config{
		Dir: filepath.Join(cfg.Dir, controlDir), NodeID: cfg.Node, ClusterID: cfg.Cluster, Name: cfg.Address.DisplayName(),
		Listen: peer, Advertise: cfg.Address.Advertise, Route: route, Version: cfg.Version, Levels: Levels,
		Skills: append([]string{skillOCR}, protocolSkills...), VersionPath: vitalsPath,
		Workers: cfg.Workers, Logger: cfg.Logger.With("component", "control"),
		CheckJoin: cfg.CheckJoin,
	}
	if cfg.JoinInfo != nil {
		control.JoinInfo = func(c *cluster.Cluster) []byte { return cfg.JoinInfo(State{c}) }
	}
	return control, nil
}

// StoredName returns the name that the stopped node with the given ID last had, or "" if it has not run in dataDir.
func StoredName(dataDir, nodeID string) (string, error) {
	return cluster.StoredName(filepath.Join(dataDir, controlDir), nodeID)
}

// writeJSON writes v to the file at path as JSON.
func writeJSON(path string, v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("write %s: %w", filepath.Base(path), err)
	}
	return durable.WriteFile(path, bytes.NewReader(append(b, '\n')))
}
