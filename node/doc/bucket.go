package doc

import (
	"fmt"
	"strings"
	"time"
)

// Origin identifies the bucket object that a document was imported from.
type Origin struct {
	Bucket  string `json:"bucket"`            // address of the bucket
	Key     string `json:"key"`               // name of the object
	Mark    string `json:"mark"`              // ETag, which changes with the content
	Version string `json:"version,omitempty"` // only in a versioned bucket
}

// Values of BucketSetting.After: what happens to an object once its document is processed.
const (
	ObjectStays   = "keep"
	ObjectMoves   = "move"
	ObjectDeleted = "delete"
)

// Special values of BucketSetting.Results, which otherwise is the prefix that results are written under.
const (
	ResultsBeside = "beside" // next to the object: invoice.pdf.recto.json
	ResultsNone   = "none"
)

// BucketSetting configures which objects are imported from a bucket and what happens to them afterwards.
type BucketSetting struct {
	// URL gives the server, the bucket and optionally a prefix: https://minio.example:9000/inbox/scans/.
	URL     string `json:"url"`
	Kind    string `json:"kind,omitempty"`   // s3 or azure; empty to infer it from URL
	Region  string `json:"region,omitempty"` // empty to query the server
	Key     string `json:"key,omitempty"`    // access key ID; for Azure the account, unless URL names it
	Secret  string `json:"secret,omitempty"` // write-only; empty keeps the stored secret
	CA      string `json:"ca,omitempty"`     // PEM certificates to trust besides the system's
	Only    string `json:"only,omitempty"`   // name patterns such as *.pdf, *.tif; empty for all
	Type    string `json:"type,omitempty"`   // document type; empty to detect it
	Batch   bool   `json:"batch,omitempty"`  // process at the lowest priority
	Results string `json:"results,omitempty"`
	After   string `json:"after,omitempty"`   // keep, move or delete; empty: keep
	MoveTo  string `json:"move_to,omitempty"` // prefix for processed objects
	NoTags  bool   `json:"no_tags,omitempty"`
	Paused  bool   `json:"paused,omitempty"` // stop importing; results are still written
	Anyway  bool   `json:"anyway,omitempty"` // save even if the bucket is unusable now
}

// Ability is the result of checking one capability of a bucket's server.
type Ability struct {
	Name string `json:"name"`
	OK   bool   `json:"ok"`
	Text string `json:"text"` // explanation for the user
	Need bool   `json:"need"` // required by the current settings
}

// BucketTrial is the result of a connection test of a bucket.
type BucketTrial struct {
	Name      string        `json:"name"`
	Setting   BucketSetting `json:"setting"` // without its secret
	Abilities []Ability     `json:"abilities"`
}

// BucketEvents is the result of setting up a bucket's event notifications for new objects.
type BucketEvents struct {
	Set  bool   `json:"set"`  // notifications were configured
	Text string `json:"text"` // what was done, or the commands still to run
}

const bucketSender = "bucket:"

// BucketSender returns the Sender value of documents imported from the named bucket.
func BucketSender(name string) string { return bucketSender + name }

// Bucket returns the name of the bucket that a document, or the file containing it, was imported from, or "" if
// there is none.
func (a Arrival) Bucket() string {
	if name, ok := strings.CutPrefix(a.Sender, bucketSender); ok {
		return name
	}
	return ""
}

// Unread is a bucket object that could not be imported.
type Unread struct {
	Key string    `json:"key"`
	Why string    `json:"why"`
	At  time.Time `json:"at"`
}

// ResultsWait is the prefix of the note for a bucket to which results cannot currently be written.
const ResultsWait = "results wait: "

// Bucket is the configuration and import status of a source bucket.
type Bucket struct {
	Name     string        `json:"name"`
	Setting  BucketSetting `json:"setting"`          // without its secret
	Away     string        `json:"away,omitempty"`   // why the bucket is unusable, and what to do
	Notes    []string      `json:"notes,omitempty"`  // features that are inactive, and why
	Objects  int           `json:"objects"`          // importable objects in the last listing
	Waiting  int           `json:"waiting"`          // of Objects, not yet imported
	Stuck    int           `json:"stuck"`            // of Waiting, recently unreadable
	Refused  int           `json:"refused"`          // of Objects, permanently rejected
	Unread   []Unread      `json:"unread,omitempty"` // the first few objects that were not imported
	ListedAt *time.Time    `json:"listed_at,omitempty"`
}

// String returns a short summary of the bucket's status.
func (b Bucket) String() string {
	switch {
	case b.Setting.Paused:
		return "is paused: nothing is imported"
	case b.Away != "":
		return b.Away
	case b.ListedAt == nil:
		return "is being listed"
	case b.Waiting > 0:
		return fmt.Sprintf("%d of %d objects are waiting to be imported", b.Waiting, b.Objects)
	case b.Refused > 0:
		return fmt.Sprintf("%d of %d objects cannot be imported: see recto bucket ls %s", b.Refused, b.Objects, b.Name)
	}
	return fmt.Sprintf("all %d objects are imported", b.Objects)
}
