// Package cluster implements the commands that start, inspect and repair nodes and manage a cluster.
package cluster

import "github.com/recto-edge/recto/cmd/recto/cli"

// Up is "recto up".
var Up = cli.Command{Name: "up", Args: "[flags]", Summary: "start a node with its API and web interface", Run: runUp}

// Worker is "recto worker".
var Worker = cli.Command{Name: "worker", Args: "[flags]", Summary: "process documents for a cluster, without storing any", Run: runWorker}

// Status is "recto status".
var Status = cli.Command{Name: "status", Args: "", Summary: "show the status of a node", Run: runStatus}

// Nodes is "recto nodes".
var Nodes = cli.Command{Name: "nodes", Args: "[flags]", Summary: "show the nodes of the cluster, alarms and current tasks", Run: runNodes}

// Token is "recto token".
var Token = cli.Command{Name: "token", Args: "create", Summary: "create the command that adds a node to the cluster", Run: runToken}

// Drain is "recto drain".
var Drain = cli.Command{Name: "drain", Args: "NODE", Summary: "stop sending new work to a node", Run: runDrain}

// Remove is "recto remove".
var Remove = cli.Command{Name: "remove", Args: "NODE", Summary: "remove a node from the cluster, even if it is down", Run: runRemove}

// Upgrade is "recto upgrade".
var Upgrade = cli.Command{Name: "upgrade", Args: "finalise", Summary: "turn on the features of a new version on all nodes", Run: runUpgrade}

// Recover is "recto recover".
var Recover = cli.Command{Name: "recover", Args: "[flags]", Summary: "turn a stopped node into a new cluster after most nodes are lost", Run: runRecover}

// Doctor is "recto doctor".
var Doctor = cli.Command{Name: "doctor", Args: "[flags]", Summary: "find out why a node does not start or is not ready", Run: runDoctor}

// Rebuild is "recto rebuild".
var Rebuild = cli.Command{Name: "rebuild", Args: "[flags]", Summary: "rebuild log, index and results of a stopped node from its files", Run: runRebuild}
