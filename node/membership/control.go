package membership

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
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
	skillOCR         = "ocr"                  // runs OCR on page images
	skillRenew       = "renew-log"            // can continue with a recreated document log
	skillAccessScope = "sight"                // enforces users' access scopes
	skillSecurity    = "security-policy"      // enforces the security policy and suspensions, and fetches rotated keys ahead
	skillModelRoutes = "model-routes"         // follows routes of language models, and rules for single models
	skillCompressed  = "compressed-revisions" // reads compressed revisions in the log and the archive
	skillPageEdits   = "page-edits"           // joins uploads and documents, and reorders and drops pages
)

// canAllReadCompressed reports whether every node can read compressed revisions.
func (m *Members) canAllReadCompressed() bool {
	return !slices.ContainsFunc(m.control.Members(), func(o cluster.Member) bool {
		return o.State != cluster.Removed && o.ID != m.cfg.Node && !slices.Contains(o.Skills, skillCompressed)
	})
}

// MaxResultCells returns the number of table cells that the cluster can store in the result of one document.
func (m *Members) MaxResultCells() int {
	const plain, compressed = 12_000, 75_000 // a cell takes about 300 bytes, of 4 MB or 32 MB
	if m.canAllReadCompressed() {
		return compressed
	}
	return plain
}

// NodesWithoutAccessScopes returns the sorted names of the other nodes whose version does not enforce access scopes and so shows
// all documents to every user.
func (m *Members) NodesWithoutAccessScopes() []string { return m.nodesLacking(skillAccessScope) }

// NodesWithoutModelRoutes returns the sorted names of the other nodes whose version ignores routes of language models.
func (m *Members) NodesWithoutModelRoutes() []string { return m.nodesLacking(skillModelRoutes) }

// RequireJoinedUploads returns Invalid while a node's version would make a document of each file of a joined upload. It
// needs no quorum. The error is not a Conflict, which for an upload means that the document was erased.
func (m *Members) RequireJoinedUploads() error {
	if names := m.nodesLacking(skillPageEdits); len(names) > 0 {
		return doc.Errorf(doc.Invalid, "joining files needs version 0.15.0 on all nodes: upgrade or remove %s first", strings.Join(names, ", "))
	}
	return nil
}

// RequireSecurityFeatures returns Conflict while a node's version lacks the security policy, suspensions and key rotation.
func (m *Members) RequireSecurityFeatures() error {
	if names := m.nodesLacking(skillSecurity); len(names) > 0 {
		return doc.Errorf(doc.Conflict, "this change needs version 0.14.0 on all nodes: upgrade or remove %s first", strings.Join(names, ", "))
	}
	return nil
}

// RequirePageEdits returns Conflict while a node's version can only split files.
func (m *Members) RequirePageEdits() error {
	if names := m.nodesLacking(skillPageEdits); len(names) > 0 {
		return doc.Errorf(doc.Conflict, "joining, reordering and dropping pages needs version 0.15.0 on all nodes: upgrade or remove %s first", strings.Join(names, ", "))
	}
	return nil
}

// nodesLacking returns the sorted names of the other nodes that do not advertise a capability.
func (m *Members) nodesLacking(skill string) (names []string) {
	for _, o := range m.control.Members() {
		if o.State != cluster.Removed && o.ID != m.cfg.Node && !slices.Contains(o.Skills, skill) {
			names = append(names, o.Name)
		}
	}
	slices.Sort(names)
	return names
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
		Skills:  []string{skillOCR, skillRenew, skillAccessScope, skillSecurity, skillCompressed, skillModelRoutes, skillPageEdits},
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
