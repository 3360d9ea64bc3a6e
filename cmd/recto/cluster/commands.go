// Package cluster implements the commands that start, inspect and repair nodes and manage a cluster.
package cluster

import "github.com/recto-edge/recto/cmd/recto/cli"

// Up is the command "recto up".
var Up = cli.Command{
	Name:    "up",
	Summary: "start a node with its API and web interface",
	NoJSON:  true,
	Run:     runUp,
}

// Worker is the command "recto nodes worker".
var Worker = cli.Command{
	Name:    "nodes worker",
	Summary: "start a remote worker, which processes documents for a cluster and stores none",
	NoJSON:  true,
	Run:     runWorker,
}

// Status is the command "recto status".
var Status = cli.Command{
	Name:    "status",
	Summary: "show the status of a node and its connections",
	Run:     runStatus,
}

// Nodes is the command "recto nodes".
var Nodes = cli.Command{
	Name:        "nodes",
	Args:        "[SUBCOMMAND]",
	Summary:     "list, drain, remove, upgrade or repair the nodes of a cluster; create join tokens",
	Subcommands: []cli.Subcommand{{Usage: "ls", Summary: "show the nodes, the cluster's alarms and its running tasks (default)"}},
	Children:    []cli.Command{Token, Drain, Remove, Upgrade, RotateKey, Worker, Ready, Rebuild, Recover},
	Run:         runNodes,
}

// Token is the command "recto nodes token".
var Token = cli.Command{
	Name:    "nodes token",
	Args:    "SUBCOMMAND",
	Summary: "create a join token, to add a node or remote workers",
	Subcommands: []cli.Subcommand{
		{Usage: "create", Summary: "print the command, including the token, to run on the new machine"},
	},
	Run: runToken,
}

// Drain is the command "recto nodes drain".
var Drain = cli.Command{
	Name:    "nodes drain",
	Args:    "NODE",
	Summary: "stop sending new work to a node",
	Run:     runDrain,
}

// Remove is the command "recto nodes rm".
var Remove = cli.Command{
	Name:    "nodes rm",
	Args:    "NODE",
	Summary: "remove a node from the cluster, even if it is down",
	Run:     runRemove,
}

// Upgrade is the command "recto nodes upgrade".
var Upgrade = cli.Command{
	Name:    "nodes upgrade",
	Args:    "SUBCOMMAND",
	Summary: "complete a rolling upgrade",
	Subcommands: []cli.Subcommand{
		{Usage: "finalise", Summary: "enable the features of the new version on all nodes; afterwards no node can be downgraded"},
	},
	Run: runUpgrade,
}

// Doctor is the command "recto doctor".
var Doctor = cli.Command{
	Name:    "doctor",
	Summary: "diagnose why a node does not start or is not ready",
	Run:     runDoctor,
}

// Rebuild is the command "recto nodes rebuild".
var Rebuild = cli.Command{
	Name:    "nodes rebuild",
	Summary: "rebuild the document log, index and results of a stopped node from its files",
	Run:     runRebuild,
}

// Recover is the command "recto nodes recover".
var Recover = cli.Command{
	Name:    "nodes recover",
	Summary: "turn a stopped node into a new cluster after most nodes are lost",
	Run:     runRecover,
}
