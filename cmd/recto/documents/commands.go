// Package documents implements the commands that upload, read, review and export documents.
package documents

import "github.com/recto-edge/recto/cmd/recto/cli"

// Extract is the command "recto extract".
var Extract = cli.Command{
	Name:    "extract",
	Args:    "PATH…",
	Summary: "extract fields, text or a searchable PDF from files or folders, without a node",
	Run:     runExtract,
}

// Submit is the command "recto submit".
var Submit = cli.Command{
	Name:    "submit",
	Args:    "PATH…",
	Summary: "upload files, folders or standard input (-) to a node",
	Run:     runSubmit,
}

// List is the command "recto ls".
var List = cli.Command{
	Name:    "ls",
	Summary: "list and search documents",
	Run:     runList,
}

// Show is the command "recto show".
var Show = cli.Command{
	Name:    "show",
	Args:    "ID",
	Summary: "show a document and its fields",
	Run:     runShow,
}

// Review is the command "recto review".
var Review = cli.Command{
	Name:    "review",
	Args:    "ID [FIELD=VALUE | FIELD+=VALUE]…",
	Summary: "correct or approve the fields of a document",
	Run:     runReview,
}

// Join is the command "recto tools join".
var Join = cli.Command{
	Name:    "tools join",
	Args:    "ID ID…",
	Summary: "join the pages of documents, or add the backs to a stack of fronts",
	Run:     runJoin,
}

// Export is the command "recto export".
var Export = cli.Command{
	Name:     "export",
	Args:     "[FILE]",
	Summary:  "export documents as CSV, Excel, DATEV, UBL, PDF and more; manage batches and templates",
	Children: []cli.Command{Batches, Templates, Faults},
	Run:      runExport,
}

// Batches is the command "recto export batches".
var Batches = cli.Command{
	Name:    "export batches",
	Args:    "SUBCOMMAND",
	Summary: "export each invoice or other document once, in numbered batches",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list the batches, newest first"},
		{Usage: "preview", Summary: "show the totals, omissions and warnings of the next batch"},
		{Usage: "create [FILE]", Summary: "create a batch of the documents that are new, and save its file"},
		{Usage: "show NUMBER", Summary: "show a batch, and which of its documents have changed since"},
		{Usage: "download NUMBER FILE", Summary: "save the file of a batch again; - writes it to standard output"},
	},
	Run: runBatches,
}

// Faults is the command "recto export faults".
var Faults = cli.Command{
	Name:    "export faults",
	Args:    "SUBCOMMAND",
	Summary: "find the invoices whose stored amounts are wrong or fail the final check",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list them with their faults and batches, and wrongly joined suppliers"},
	},
	Run: runFaults,
}

// Erase is the command "recto erase".
var Erase = cli.Command{
	Name:    "erase",
	Args:    "ID…",
	Summary: "erase documents permanently",
	Run:     runErase,
}

// Separator is the command "recto tools separator".
var Separator = cli.Command{
	Name:    "tools separator",
	Summary: "create a printable separator sheet for batch scans",
	Run:     runSeparator,
}
