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
	Mark    string `json:"mark"`              // the object's ETag, which changes when its content changes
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
	// URL specifies the server, the bucket and optionally a key prefix, such as
	// https://minio.example:9000/inbox/scans/.
	URL    string `json:"url"`
	Kind   string `json:"kind,omitempty"`   // s3 or azure; empty to infer it from URL
	Region string `json:"region,omitempty"` // empty to query the server
	Key    string `json:"key,omitempty"`    // access key ID; for Azure the account, unless URL names it
	Secret string `json:"secret,omitempty"` // write-only; empty keeps the stored secret
	CA     string `json:"ca,omitempty"`     // PEM certificates to trust besides the system's
	Only   string `json:"only,omitempty"`   // name patterns such as *.pdf, *.tif; empty for all
	Type   string `json:"type,omitempty"`   // document type; empty to detect it
	Batch  bool   `json:"batch,omitempty"`  // process at the lowest priority
	// Results is the key prefix under which result files are written to the bucket. It may also be one of the
	// special values ResultsBeside and ResultsNone.
	Results string `json:"results,omitempty"`
	// ResultPDF adds a searchable PDF of each document to the result files.
	ResultPDF bool `json:"result_pdf,omitempty"`

	After  string `json:"after,omitempty"`   // what to do with an object after processing: keep, move or delete; empty means keep
	MoveTo string `json:"move_to,omitempty"` // prefix for processed objects
	// NoTags turns off tagging each object with its document ID, state and type.
	NoTags bool `json:"no_tags,omitempty"`
	Paused bool `json:"paused,omitempty"` // stop importing; results are still written
	Anyway bool `json:"anyway,omitempty"` // save even if the bucket is unusable now
	// KMSKey is the key with which an S3 server encrypts results and moved objects (SSE-KMS).
	KMSKey string `json:"kms_key,omitempty"`
}

// BucketCapability is the result of testing whether an object storage server supports one operation, such as writing
// results to a bucket.
type BucketCapability struct {
	Name string `json:"name"`
	OK   bool   `json:"ok"`
	Text string `json:"text"` // explanation for the user
	Need bool   `json:"need"` // the bucket's current settings require this operation
}

// BucketTestResult is the result of a connection test of a bucket.
type BucketTestResult struct {
	Name      string             `json:"name"`
	Setting   BucketSetting      `json:"setting"` // without its secret
	Abilities []BucketCapability `json:"abilities"`
}

// BucketEvents is the result of setting up a bucket's event notifications for new objects.
type BucketEvents struct {
	Set  bool   `json:"set"`  // notifications were configured
	Text string `json:"text"` // what was done, or the commands still to run
}

const bucketSender = "bucket:"

// BucketSender returns the sender name that is recorded on documents imported from the named storage bucket, such
// as "bucket:scans".
func BucketSender(name string) string { return bucketSender + name }

// Bucket returns the name of the storage bucket that the document was imported from. A document unpacked from
// another file has the bucket of that file. Bucket returns "" if the document did not come from a bucket.
func (a Arrival) Bucket() string {
	if name, ok := strings.CutPrefix(a.Sender, bucketSender); ok {
		return name
	}
	return ""
}

// FailedImport is a bucket object that could not be imported.
type FailedImport struct {
	Key string    `json:"key"`
	Why string    `json:"why"`
	At  time.Time `json:"at"`
}

// ResultsWait is the prefix of the note for a bucket to which results cannot currently be written.
const ResultsWait = "results wait: "

// Bucket is the configuration and import status of a source bucket.
type Bucket struct {
	Name     string         `json:"name"`
	Setting  BucketSetting  `json:"setting"`          // without its secret
	Away     string         `json:"away,omitempty"`   // why the bucket is unusable, and what to do
	Notes    []string       `json:"notes,omitempty"`  // features that are inactive, and why
	Objects  int            `json:"objects"`          // importable objects in the last listing
	Waiting  int            `json:"waiting"`          // how many of the importable objects are not yet imported
	Stuck    int            `json:"stuck"`            // how many of the waiting objects could not be read recently
	Refused  int            `json:"refused"`          // how many of the importable objects were permanently rejected
	Unread   []FailedImport `json:"unread,omitempty"` // the first few objects that were not imported
	ListedAt *time.Time     `json:"listed_at,omitempty"`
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
		return fmt.Sprintf("%d of %d objects cannot be imported: see recto connect bucket ls %s", b.Refused, b.Objects, b.Name)
	}
	return fmt.Sprintf("all %d objects are imported", b.Objects)
}
