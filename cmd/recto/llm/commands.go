// Package llm implements the commands that configure language models and show the requests sent to them.
package llm

import "github.com/recto-edge/recto/cmd/recto/cli"

// LLM is the command "recto llm".
var LLM = cli.Command{
	Name:    "llm",
	Alias:   "cloud",
	Args:    "[SUBCOMMAND]",
	Summary: "configure language models, what may be sent to them, and spending limits",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "show the models, policy, spending limits and warnings (default)"},
		{Usage: "setup", Summary: "choose a provider, API key, monthly limit and what may be sent, then test and enable the model. In a script, add --send and pipe the key into the command"},
		{Usage: "confirms NAME on|off", Summary: "set whether values on which a model and Recto agree are accepted without review"},
		{Usage: "install", Summary: "download a local model, run it with llama-server as a service, then test and enable it"},
		{Usage: "serve", Summary: "run the installed local model in the foreground, instead of as a service", NoJSON: true},
		{Usage: "uninstall", Summary: "remove the local model's service, files and settings"},
		{Usage: "add NAME", Summary: "add or change a model; gpt-4o, gpt-6-luna and ollama are presets"},
		{Usage: "key NAME", Summary: "read the model's API key from standard input and store it for all nodes"},
		{Usage: "test NAME", Summary: "test the connection, without sending document data"},
		{Usage: "evaluate NAME", Summary: "show the maximum cost, then evaluate the model on reviewed documents", Alias: "trial"},
		{Usage: "approve NAME", Summary: "enable the model, and apply a change to another model or server"},
		{Usage: "discard NAME", Summary: "discard the evaluation and the unapproved settings", Alias: "drop"},
		{Usage: "rollback", Summary: "restore the model settings from before the last approval", Alias: "back"},
		{Usage: "on NAME", Summary: "enable a model"},
		{Usage: "off NAME", Summary: "disable a model"},
		{Usage: "remove NAME", Summary: "remove a model"},
		{Usage: "policy [TYPE.FIELD@SOURCE=LEVEL]…", Summary: "set what may be sent to external models: invoice=redacted all.iban=never all@folder=never. LEVEL is never, redacted-excerpt, redacted-crops, redacted, unredacted or images; an empty LEVEL removes the rule"},
		{Usage: "pages [N|all]", Summary: "set how many pages of a document a model may receive"},
		{Usage: "limits [PERIOD.TYPE@SOURCE=AMOUNT]…", Summary: "set spending limits: month=10 day.receipt=0.50 month@folder=2. An empty AMOUNT removes the limit", Alias: "caps"},
		{Usage: "defer [TYPE@SOURCE:PRIORITY=FROM-DUE]…", Summary: "defer requests to certain hours: invoice=20:00-07:00 all:batch=22:00-06:00. Empty hours remove the rule", Alias: "wait"},
		{Usage: "forecast N [TYPE]", Summary: "estimate the cost of N documents"},
		{Usage: "validation", Summary: "show how many of each model's confirmations reviewers found right", Alias: "proof"},
		{Usage: "usage", Summary: "show how many documents needed a request, by type and week", Alias: "asked"},
		{Usage: "retry", Summary: "repeat the requests that got no response because a model failed or a spending limit was reached", Alias: "again"},
		{Usage: "stop", Summary: "stop all requests on all nodes immediately"},
		{Usage: "resume", Summary: "allow requests again after stop"},
	},
	FlagAliases: map[string]string{"at": "endpoint", "picture": "image-tokens", "pictures": "images", "ends": "retires"},
	Run:         runLLM,
}

// Egress is the command "recto egress".
var Egress = cli.Command{
	Name:    "egress",
	Args:    "[SUBCOMMAND]",
	Summary: "show or preview the requests sent to language models",
	Subcommands: []cli.Subcommand{
		{Usage: "ls [DOCUMENT]", Summary: "list the request log, newest first (default)"},
		{Usage: "show ENTRY", Summary: "show a log entry and the request body"},
		{Usage: "check", Summary: "verify that no log entry is missing or altered"},
		{Usage: "preview DOCUMENT", Summary: "show what would be sent for a document, without sending it"},
	},
	FlagAliases: map[string]string{"pictures": "images"},
	Run:         runEgress,
}
