// Package documents implements the commands that upload, read, review and export documents.
package documents

import "github.com/recto-edge/recto/cmd/recto/cli"

// Extract is "recto extract".
var Extract = cli.Command{Name: "extract", Args: "FILE…", Summary: "read files here, without a node, and print their fields", Run: runExtract}

// Submit is "recto submit".
var Submit = cli.Command{Name: "submit", Args: "FILE…", Summary: "upload files to a node", Run: runSubmit}

// List is "recto ls".
var List = cli.Command{Name: "ls", Args: "", Summary: "list documents of a node", Run: runList}

// Show is "recto show".
var Show = cli.Command{Name: "show", Args: "ID", Summary: "show one document", Run: runShow}

// Review is "recto review".
var Review = cli.Command{Name: "review", Args: "ID [FIELD=VALUE | FIELD+=VALUE]…", Summary: "correct or approve a document that was read", Run: runReview}

// Export is "recto export".
var Export = cli.Command{Name: "export", Args: "[flags] [FILE]", Summary: "export documents as CSV, Excel, JSON lines or Parquet", Run: runExport}

// Erase is "recto erase".
var Erase = cli.Command{Name: "erase", Args: "ID…", Summary: "erase documents permanently", Run: runErase}

// Separator is "recto separator".
var Separator = cli.Command{Name: "separator", Args: "[flags]", Summary: "create a printable separator sheet for batch scans", Run: runSeparator}
