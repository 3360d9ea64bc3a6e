package ui

import "time"

// PagePostgres is the name of the page for the PostgreSQL copy.
const PagePostgres = "postgres"

// Postgres is the data of the page that configures the PostgreSQL copy and shows its status.
type Postgres struct {
	Frame
	On       bool
	Place    string // database address; never includes a password
	Works    bool
	Detail   string // the cause of a failure, and the remedy
	Behind   int64  // pending revisions; -1: unknown
	Age      string // age of the oldest pending revision
	CopiedAt time.Time
	Refused  int

	Compared *Comparison // nil: no reconciliation has run yet
	Tried    string      // address of a successful connection test
	Error    string
	Anyway   bool // the last address was unreachable, and can be saved anyway
}

// Comparison is the result of reconciling the PostgreSQL copy with the documents.
type Comparison struct {
	Running, Check                 bool
	At                             time.Time
	Documents, Different, Repaired int
	Error                          string
	List                           []CopyDifference // the first differences
}

// CopyDifference is a document whose rows in the PostgreSQL copy were wrong or missing.
type CopyDifference struct {
	Document, Why, Tables, Error string
	Repaired                     bool
}
