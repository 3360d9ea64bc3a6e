// Package backups implements scheduled backups to a folder or an S3 bucket.
//
// A backup gets its final name only when it is complete. It is checked with a dry-run restore while it is written,
// and is then read back from the destination. An old backup is deleted once there are enough newer ones, but never
// while a retained incremental backup depends on it. One node runs the backups for the whole cluster.
package backups

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json
var texts embed.FS

// Kind is the connection kind for scheduled backups.
var Kind = connect.Named[Schedule]{
	Name: "backups", Summary: "schedule daily backups to a folder or bucket", Texts: texts, Apart: true,
	Listing: connect.Listing{Group: connect.Outputs, Icon: "archive", Manual: "operate.md#schedule-backups"},
	Fields: []connect.Field{
		{Name: "address", Example: "/mnt/backup", Form: connect.Text, About: "folder or bucket URL"},
		{Name: "time", Example: "02:00", Form: connect.Text, Control: connect.TimeOfDay, About: "time of the daily backup, by the node's clock (default: 02:00)"},
		{Name: "keep", Example: "14", Form: connect.Text, Control: connect.Number, About: "number of backups to keep (default: 14)"},
		{Name: "full", Example: "7", Form: connect.Text, Control: connect.Number, Fold: "backup", About: "make every Nth backup a full one, and the others incremental (default: 7)"},
		{Name: "to", Example: "age1…", Form: connect.Text, About: "public key to encrypt the backups to; create one with recto backup --new-key FILE"},
		{Name: "unencrypted", Form: connect.Switch, About: "do not encrypt the backups; required without --to or --kms-key"},
		{Name: "access_key", Example: "recto", Form: connect.Text, Fold: "bucket", About: "access key ID for the bucket"},
		{Name: "secret", Form: connect.Secret, Fold: "bucket", About: "secret access key for the bucket"},
		{Name: "kms_key", Form: connect.Text, Fold: "bucket", About: "KMS key with which the bucket encrypts the backups (SSE-KMS)"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
	Actions:     []connect.Action{declineAction},
	Besides:     decisionRoutes,
	Prepare:     Schedule.withEncryptionChoice,
	Warning:     Schedule.encryptionWarning,
	CheckOnNode: checkOnNode,
	ExtendPage:  addBackupLists,
	LastRuns:    lastRuns,
	Figures:     map[string]string{"age_seconds": "Age of the last backup that can be restored, or -1 if there is none."},
	Measure: func(state json.RawMessage) map[string]float64 {
		var m scheduleState
		if json.Unmarshal(state, &m) != nil || m.Good.IsZero() {
			return map[string]float64{"age_seconds": -1}
		}
		return map[string]float64{"age_seconds": time.Since(m.Good).Seconds()}
	},
}.Kind()

const (
	pollInterval = 5 * time.Second
	retryDelay   = 15 * time.Minute // wait after a failed backup
)

// Schedule holds the settings of a backup connection: the destination, the time of day and how many backups to
// retain.
type Schedule struct {
	Address string `json:"address"` // an absolute path, or https://SERVER/BUCKET/PREFIX
	// Time is the time of the daily backup as HH:MM; the default is 02:00.
	Time string `json:"time,omitempty"`
	// Keep is the number of backups to retain; the default is 14.
	Keep string `json:"keep,omitempty"`
	// Full makes every Nth backup a full one and the others incremental; the default is 7.
	Full string `json:"full,omitempty"`
	// To holds the age public keys to encrypt the backups to, separated by commas.
	To string `json:"to,omitempty"`
	// Unencrypted is the explicit choice of no key.
	Unencrypted bool   `json:"unencrypted,omitempty"`
	AccessKey   string `json:"access_key,omitempty"`
	Secret      string `json:"secret,omitempty"`
	// KMSKey is the key with which the bucket encrypts the backups (SSE-KMS).
	KMSKey string `json:"kms_key,omitempty"`
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the server's certificate authority.
	Trust string `json:"trust,omitempty"`

	spool func() (connect.Spool, error) // creates a temporary file; set by Run
	files ownership                     // set by Run
}

// DisplayAddress returns the folder or bucket URL to which backups are written. It implements connect.System.
func (s Schedule) DisplayAddress() string { return s.Address }

// Check returns Invalid if the destination, time of day, backup counts, encryption key or network settings are
// invalid.
func (s Schedule) Check() error {
	u, err := url.Parse(s.Address)
	bucket := err == nil && (u.Scheme == "https" || u.Scheme == "http")
	switch {
	case !bucket && !filepath.IsAbs(s.Address), bucket && (u.Host == "" || u.User != nil || strings.Trim(u.Path, "/") == ""):
		return doc.Errorf(doc.Invalid, "invalid address: use a folder like /mnt/backup, or a bucket like https://minio.example:9000/backups/recto/")
	case !bucket && s.KMSKey != "":
		return doc.Errorf(doc.Invalid, "a KMS key applies only to an S3 bucket: remove the key")
	case bucket && u.Scheme == "http" && len(s.Private) == 0:
		return outbound.PrivateAddressRequired("http works only inside your network: use https, or also enter the server's IP address")
	}
	if _, err := time.Parse("15:04", s.timeOfDay()); err != nil {
		return doc.Errorf(doc.Invalid, "%q is not a time of day: use the form 02:00", s.Time)
	}
	for _, n := range []string{s.Keep, s.Full} {
		if k, err := strconv.Atoi(n); n != "" && (err != nil || k < 1 || k > 10_000) {
			return doc.Errorf(doc.Invalid, "%q is not a number of backups", n)
		}
	}
	if _, err := s.recipients(); err != nil {
		return doc.Errorf(doc.Invalid, "this is not a valid backup encryption key: recto backup --new-key FILE creates one")
	}
	if err := (outbound.Target{Private: s.Private, CA: s.Trust}).Check(); err != nil {
		return err
	}
	if !s.hasKey() && !s.Unencrypted {
		return doc.Errorf(doc.Invalid, "the backups have no encryption key: create one with recto backup --new-key FILE and enter it (--to), "+
			"or choose unencrypted backups (--unencrypted)")
	}
	return nil
}

// digest returns a short hash of the settings, to detect changes without storing secrets.
func (s Schedule) digest() string {
	s.Unencrypted = false     // it only confirms that there is no key
	raw, _ := json.Marshal(s) // strings always marshal
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:8])
}

// timeOfDay returns the daily backup time as HH:MM, by default 02:00.
func (s Schedule) timeOfDay() string { return stringOrDefault(s.Time, "02:00") }

func stringOrDefault(value, fallback string) string {
	if value == "" {
		return fallback
	}
	return value
}

// intOrDefault parses value as an integer, or returns fallback if it is not one.
func intOrDefault(value string, fallback int) int {
	if n, err := strconv.Atoi(value); err == nil {
		return n
	}
	return fallback
}

// recipients parses the comma-separated age public keys that backups are encrypted to. It returns nil if none is
// configured.
func (s Schedule) recipients() ([]age.Recipient, error) {
	if s.To == "" {
		return nil, nil
	}
	return age.ParseRecipients(strings.NewReader(strings.ReplaceAll(s.To, ",", "\n")))
}

// Test implements connect.System. It writes a small file to the destination, reads it back and deletes it, and lists the backups.
func (s Schedule) Test(ctx context.Context) error {
	p, err := s.openDestination()
	if err != nil {
		return err
	}
	const text = "recto was here"
	name := "recto-test-" + rand.Text() // tests of one destination may overlap
	if err := p.put(ctx, name, strings.NewReader(text)); err != nil {
		return err
	}
	if err := verifyChecksum(ctx, p, name, checksumOf(text)); err != nil {
		return err
	}
	if err := p.remove(ctx, name); err != nil {
		return err
	}
	_, err = p.list(ctx)
	return err
}

// scheduleState records the outcome of recent backups. It is persisted so that another node can take over.
type scheduleState struct {
	ownership

	Of    string    `json:"of,omitempty"`   // digest of the settings; a change retries a failed backup at once
	At    string    `json:"at,omitempty"`   // destination; a new one has no backups yet
	To    string    `json:"to,omitempty"`   // public keys; earlier backups cannot be decrypted with a new one
	Good  time.Time `json:"good,omitzero"`  // start of the last successful backup
	Tried time.Time `json:"tried,omitzero"` // start of the last failed backup
	Away  bool      `json:"away,omitempty"` // the destination was unusable at that failure

	// Checked is set if the last stored backup passed the check against the document index, so that the next may
	// continue it.
	Checked    bool      `json:"checked,omitempty"`
	Incomplete int       `json:"incomplete,omitempty"` // number of incomplete backups since the last successful one
	Partial    [2]string `json:"partial,omitzero"`     // file names of the last two incomplete backups, oldest first

	History *history `json:"history,omitempty"` // nil until the destination has been listed
}

// resetIfReachable lets a failed backup be retried at once when its destination is back. If the last backup failed
// because the destination was unusable, it tests the destination in s. If the test passes, it returns the state
// without the retry delay; otherwise it returns the state unchanged.
func (m scheduleState) resetIfReachable(ctx context.Context, s Schedule) scheduleState {
	if m.Away && s.Test(ctx) == nil {
		m.Away, m.Tried = false, time.Time{}
	}
	return m
}

// forSettings returns the backup state m, updated for any change in the backup settings s. If the destination has
// changed, the record of earlier backups is dropped. If the encryption keys have changed, a full backup is due at
// once, because the earlier keys may be lost. If another setting has changed, a failed backup may be retried at once.
func (m scheduleState) forSettings(s Schedule) scheduleState {
	if m.At != s.Address {
		return scheduleState{Of: s.digest(), At: s.Address, To: s.To}
	}
	if m.Of != s.digest() {
		m.Of, m.Tried = s.digest(), time.Time{}
		if m.To != s.To {
			m.Good = time.Time{}
		}
	}
	m.To = s.To
	return m
}

// due reports whether a backup should start now. The first backup is due at once, later ones daily at timeOfDay
// (HH:MM). After a failure it waits for the delay, but an incomplete backup does not postpone the daily one.
func (m scheduleState) due(timeOfDay string, now time.Time) bool {
	clock, err := time.Parse("15:04", timeOfDay)
	if err != nil {
		return false // Check rejects such a time
	}
	last := time.Date(now.Year(), now.Month(), now.Day(), clock.Hour(), clock.Minute(), 0, 0, now.Location())
	if last.After(now) {
		last = last.AddDate(0, 0, -1)
	}
	return m.Good.Before(last) && (now.Sub(m.Tried) >= m.delay() || m.Incomplete > 0 && m.Tried.Before(last))
}

// Run makes a backup whenever one is due, until ctx ends or a backup fails. It implements connect.System.
func (s Schedule) Run(ctx context.Context, t *connect.Task) error {
	s.spool = t.Spool
	var state scheduleState
	t.LoadState(&state)
	isShared := s.findSharer(t.Name(), connect.StoredSettings[Schedule](t.Site().State, health.BackupKind)) != ""
	state = state.forSettings(s).withOwner(ownerName(t.Site().Cluster.ID(), t.Name()), isShared)
	s.files = state.ownership
	var listed time.Time
	for ; ctx.Err() == nil; background.Sleep(ctx, pollInterval) {
		state = state.resetIfReachable(ctx, s)
		now := time.Now()
		if !state.due(s.timeOfDay(), now) {
			if now.Sub(listed) >= listInterval {
				state.History, listed = state.History.withListing(ctx, s), now
				t.SaveState(ctx, state)
			}
			if state.Tried.IsZero() {
				t.Heartbeat(ctx)
			}
			continue
		}
		err := s.createBackup(ctx, t.Backup, state.base(), now, state.Partial[:]...)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if incomplete, ok := errors.AsType[*incompleteError](err); ok {
			state = state.withIncomplete(ctx, s, incomplete.name)
			state.History = state.History.withListing(ctx, s)
		}
		if err != nil {
			state.Tried, state.Away = now, s.Test(ctx) != nil
			state.History = state.History.withFailure(now, err)
			t.SaveState(ctx, state)
			return state.describeFailure(err)
		}
		state.Good, state.Tried = now, time.Time{}
		state.Checked, state.Incomplete = true, 0
		state.History, listed = state.History.withListing(ctx, s), now
		t.SaveState(ctx, state)
	}
	return ctx.Err()
}

// describeFailure wraps a backup error in a message that states when the last successful backup was made.
func (m scheduleState) describeFailure(err error) error {
	if errors.As(err, new(*incompleteError)) {
		return doc.NewCause("backup_incomplete", "the last backup is incomplete, so no earlier backup is deleted", "%[1]s", err.Error())
	}
	if m.Good.IsZero() {
		return doc.NewCause("no_backup", "there is no backup yet", "%[1]s", err.Error())
	}
	return doc.NewCause("backup_failed", "the last backup that can be restored is from %[1]s", "%[2]s", m.Good.UTC().Format("2006-01-02 15:04 UTC"), err.Error())
}

// Parts of a backup's file name: the prefix, a timestamp, the owner, the suffix for full or incremental, and an
// extension if encrypted. backupname.Parse recognises these names.
const (
	namePrefix        = "recto-"
	fullSuffix        = "-full.tar"
	incrementalSuffix = "-next.tar"
	encryptedSuffix   = ".age"
	timestampLayout   = "20060102-150405"
)

// isFullBackup reports whether name is the file name of a full rather than an incremental backup.
func isFullBackup(name string) bool { return strings.Contains(name, fullSuffix) }

// nextBackupName returns the file name of the next backup and whether it must be a full one. existing lists the
// stored backups, oldest first; lastSuccess is the start time of the last successful one.
func (s Schedule) nextBackupName(existing []string, lastSuccess, now time.Time) (name string, full bool) {
	since := 0 // backups since the last full one, inclusive
	for i, n := range slices.Backward(existing) {
		if isFullBackup(n) {
			since = len(existing) - i
			break
		}
	}
	hasBase := slices.ContainsFunc(existing, func(n string) bool { return strings.HasPrefix(n, namePrefix+lastSuccess.UTC().Format(timestampLayout)) })
	full = !hasBase || since == 0 || since >= intOrDefault(s.Full, 7)
	name = strings.TrimSuffix(namePrefix+now.UTC().Format(timestampLayout)+"-"+s.files.Owner, "-")
	name += map[bool]string{true: fullSuffix, false: incrementalSuffix}[full]
	if s.To != "" {
		name += encryptedSuffix
	}
	return name, full
}

// expiredBackups returns the names of the backups that can be deleted. existing lists all stored backups, oldest
// first. The newest s.Keep backups are retained. An incremental backup needs its predecessors, so those are
// retained too, back to the last full backup. The incomplete backups in partial do not count.
func (s Schedule) expiredBackups(existing []string, partial ...string) []string {
	first := len(existing)
	for keep := intOrDefault(s.Keep, 14); keep > 0 && first > 0; {
		if first--; !slices.Contains(partial, existing[first]) {
			keep--
		}
	}
	for ; first > 0 && !isFullBackup(existing[first]); first-- {
	}
	return existing[:first]
}
