// Package learning implements the commands that manage document types, extraction models and accuracy targets.
package learning

import "github.com/recto-edge/recto/cmd/recto/cli"

// Types is the command "recto types".
var Types = cli.Command{
	Name:    "types",
	Args:    "[SUBCOMMAND]",
	Summary: "list, show, add or delete document types",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list all types (default)"},
		{Usage: "show NAME", Summary: "print a type as JSON, with its rules, deadline, review setting and accuracy targets"},
		{Usage: "add FILE", Summary: "add or replace the type that a type definition or a JSON Schema describes"},
		{Usage: "update NAME", Summary: "apply the current definition of a type to its stored documents"},
		{Usage: "disable NAME", Summary: "switch off a built-in type, so that no new document gets it"},
		{Usage: "enable NAME", Summary: "switch a built-in type on again"},
		{Usage: "rm NAME", Summary: "delete a type that nothing uses"},
	},
	Run: runTypes,
}

// Learning is the command "recto learning".
var Learning = cli.NewParent("learning", "set accuracy targets, measure accuracy, and train extraction models", Targets, Models, Eval, Train)

// Models is the command "recto learning models".
var Models = cli.Command{
	Name:    "learning models",
	Args:    "TYPE [SUBCOMMAND]",
	Summary: "list, train or activate the extraction models of a document type",
	Subcommands: []cli.Subcommand{
		{Usage: "train", Summary: "train a model on the reviewed documents of the type"},
		{Usage: "activate DIGEST", Summary: "use the model with this digest"},
	},
	Run: runModels,
}

// Targets is the command "recto learning targets".
var Targets = cli.Command{
	Name:    "learning targets",
	Args:    "TYPE [PRECISION | FIELD=PRECISION]…",
	Summary: "show or set the review setting and accuracy targets of a document type",
	Run:     runTargets,
}

// Eval is the command "recto learning eval".
var Eval = cli.Command{
	Name:    "learning eval",
	Args:    "DIR",
	Summary: "measure accuracy on a folder of documents with a labels.jsonl file",
	Run:     runEval,
}

// Train is the command "recto learning train".
var Train = cli.Command{
	Name:    "learning train",
	Args:    "DIR…",
	Summary: "train an extraction model on folders of documents with a labels.jsonl file",
	Run:     runTrain,
}
