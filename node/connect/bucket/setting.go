package bucket

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// settingKind is the kind under which bucket settings are stored in State, keyed by bucket name.
const settingKind = "bucket"

// storedSetting is a bucket's setting as stored, with who set it and when.
type storedSetting struct {
	doc.BucketSetting
	By string    `json:"by"`
	At time.Time `json:"at"`
}

// settings returns the buckets' stored settings, by name.
func (b *Buckets) settings() connect.Entries[storedSetting] {
	return connect.NewEntries[storedSetting](b.cfg.State, settingKind)
}

var validName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,39}$`)

// redactSetting returns a copy of the bucket setting s that is safe to display. It clears the secret, and also the
// Anyway flag, which only asked to save the setting despite a failed connection test.
func redactSetting(s doc.BucketSetting) doc.BucketSetting {
	s.Secret, s.Anyway = "", false
	return s
}

// validateSetting validates s and returns it with defaults filled in.
func (b *Buckets) validateSetting(s doc.BucketSetting) (doc.BucketSetting, error) {
	a, err := parseAddress(s)
	if err != nil {
		return s, err
	}
	if _, err := parseNamePatterns(s); err != nil {
		return s, err
	}
	s.After, s.Results = cmp.Or(s.After, doc.ObjectStays), cmp.Or(s.Results, doc.ResultsBeside)
	s.MoveTo = normalisePrefix(s.MoveTo)
	if s.Results != doc.ResultsBeside && s.Results != doc.ResultsNone {
		s.Results = normalisePrefix(s.Results)
	}
	switch {
	case !slices.Contains([]string{doc.ObjectStays, doc.ObjectMoves, doc.ObjectDeleted}, s.After):
		return s, doc.Errorf(doc.Invalid, "after %q: use keep, move or delete", s.After)
	case s.After == doc.ObjectMoves && s.MoveTo == "":
		return s, doc.Errorf(doc.Invalid, "specify where objects are to be moved: a prefix in the same bucket")
	case s.After == doc.ObjectMoves && strings.HasPrefix(a.prefix, s.MoveTo):
		return s, doc.Errorf(doc.Invalid, "objects cannot be moved to %q: documents are imported from there", s.MoveTo)
	case s.ResultPDF && s.Results == doc.ResultsNone:
		return s, doc.Errorf(doc.Invalid, "a searchable PDF is a result file, but results are turned off: turn on results, or turn off the PDF")
	case s.KMSKey != "" && a.kind != kindS3:
		return s, doc.Errorf(doc.Invalid, "a KMS key applies only to an S3 bucket: remove the key")
	case s.Type != "" && !b.cfg.KnownType(s.Type):
		return s, doc.Errorf(doc.Invalid, "there is no document type %q", s.Type)
	}
	return s, nil
}

// normalisePrefix returns the folder name s as a key prefix, with a trailing slash and no leading slash.
func normalisePrefix(s string) string {
	s = strings.TrimLeft(s, "/")
	if s != "" && !strings.HasSuffix(s, "/") {
		s += "/"
	}
	return s
}

// Set adds or updates the named import bucket, which starts the import, and returns the result of its connection
// test. If the test fails, the setting s is stored only if s.Anyway is set. If s has no secret, the stored secret
// is kept, provided that the server and access key are unchanged. by identifies the user who makes the change.
func (b *Buckets) Set(ctx context.Context, name string, s doc.BucketSetting, by string) (doc.BucketTestResult, error) {
	var out doc.BucketTestResult
	if !validName.MatchString(name) {
		return out, doc.Errorf(doc.Invalid, "invalid bucket name %q: use lower-case letters, digits and hyphens", name)
	}
	old, version, err := b.settings().At(name).Get()
	if version != 0 && err == nil && s.Secret == "" && sameServerAndKey(old.BucketSetting, s) {
		s.Secret = old.Secret
	}
	s, err = b.validateSetting(s)
	if err != nil {
		return out, err
	}
	anyway := s.Anyway
	s.Anyway = false
	if out, err = b.testConnection(ctx, name, s); err != nil && (!anyway || doc.CodeOf(err) == doc.Invalid) {
		return out, err
	}
	return out, b.settings().At(name).Put(ctx, storedSetting{s, by, time.Now().UTC()}, version)
}

// sameServerAndKey reports whether a and b have the same scheme, host and access key, so that a secret may be
// reused.
func sameServerAndKey(a, b doc.BucketSetting) bool {
	x, errA := parseAddress(a)
	y, errB := parseAddress(b)
	return errA == nil && errB == nil && x.scheme == y.scheme && x.host == y.host && a.Key == b.Key
}

// Test runs a connection test on a configured bucket and returns the server's capabilities.
func (b *Buckets) Test(ctx context.Context, name string) (doc.BucketTestResult, error) {
	s, _, err := b.settings().Load(name)
	if err != nil {
		return doc.BucketTestResult{}, err
	}
	out, err := b.testConnection(ctx, name, s.BucketSetting)
	if len(out.Abilities) > 0 {
		err = nil // the abilities describe the failure better
	}
	return out, err
}

const connectionTestTimeout = 30 * time.Second

// testConnection probes the server's capabilities. It also returns an error if a required capability is missing.
func (b *Buckets) testConnection(ctx context.Context, name string, s doc.BucketSetting) (doc.BucketTestResult, error) {
	out := doc.BucketTestResult{Name: name, Setting: redactSetting(s)}
	src, _, err := newSource(s)
	if err != nil {
		return out, err
	}
	ctx, cancel := context.WithTimeout(ctx, connectionTestTimeout)
	defer cancel()
	out.Abilities = src.ProbeCapabilities(ctx, s)
	for _, a := range out.Abilities {
		if a.Need && !a.OK {
			return out, doc.Errorf(doc.Unavailable, "%s", a.Text)
		}
	}
	return out, nil
}

// Pause pauses or resumes the import from a bucket. Results are still written while it is paused.
func (b *Buckets) Pause(ctx context.Context, name string, paused bool) error {
	return b.settings().Change(ctx, name, func(s *storedSetting) { s.Paused = paused })
}

// Metrics returns this node's metrics for the buckets, by metric name and then bucket name.
func (b *Buckets) Metrics() map[string]map[string]float64 {
	out := map[string]map[string]float64{"waiting": {}, "taken": {}, "refused": {}, "listed_seconds": {}}
	for _, s := range b.List(context.Background()) {
		if s.ListedAt == nil {
			continue // not listed yet
		}
		out["waiting"][s.Name], out["refused"][s.Name] = float64(s.Waiting), float64(s.Refused)
		out["taken"][s.Name], out["listed_seconds"][s.Name] = float64(s.Objects-s.Waiting-s.Refused), time.Since(*s.ListedAt).Seconds()
	}
	return out
}

// Remove stops importing from a bucket and deletes its setting. It deletes no objects.
func (b *Buckets) Remove(ctx context.Context, name string) error {
	return b.settings().Remove(ctx, name)
}

// List returns the status of all buckets as seen by this node, sorted by name.
func (b *Buckets) List(context.Context) []doc.Bucket {
	b.mu.Lock()
	defer b.mu.Unlock()
	out := make([]doc.Bucket, 0, len(b.open))
	for _, w := range b.open {
		w.mu.Lock()
		out = append(out, w.status)
		w.mu.Unlock()
	}
	slices.SortFunc(out, func(x, y doc.Bucket) int { return cmp.Compare(x.Name, y.Name) })
	return out
}
