// Package learning implements the commands that manage document types, extraction models and accuracy targets.
package learning

import "github.com/recto-edge/recto/cmd/recto/cli"

// Models is "recto models".
var Models = cli.Command{Name: "models", Args: "TYPE [train | activate DIGEST]", Summary: "list, train or activate the models of a document type", Run: runModels}

// Targets is "recto targets".
var Targets = cli.Command{Name: "targets", Args: "TYPE [PRECISION | FIELD=PRECISION]…", Summary: "show or set accuracy targets", Run: runTargets}

// Types is "recto types".
var Types = cli.Command{Name: "types", Args: "[NAME | put FILE | delete NAME]", Summary: "list, show, add or delete document types", Run: runTypes}

// Eval is "recto eval".
var Eval = cli.Command{Name: "eval", Args: "DIR", Summary: "measure accuracy on a folder with labels.jsonl", Run: runEval}

// Train is "recto train".
var Train = cli.Command{Name: "train", Args: "DIR…", Summary: "train a model on folders with labels.jsonl", Run: runTrain}
