// Package backups backs up everything on a schedule, to a folder or a bucket.
//
// It guarantees that a backup has its name only when it is whole: its bytes were restored into nothing while they were
// written, and read back from where they are kept. An old one goes when there are enough newer ones, and never one that
// a newer one goes on from. One member does it for all.
package backups

import (
	"context"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/reach"
	"github.com/recto-edge/recto/node/doc"
)

//go:embed *.json
var texts embed.FS

// Kind is scheduled backups in the list of connections.
var Kind = connect.Named[Schedule]{
	Name: "backups", Summary: "back up every day to a folder or bucket", Texts: texts, Apart: true,
	Fields: []connect.Field{
		{Name: "address", Example: "/mnt/backup", Form: connect.Text},
		{Name: "time", Example: "02:00", Form: connect.Text, About: "when to back up each day, on the node's clock (default 02:00)"},
		{Name: "keep", Example: "14", Form: connect.Text, About: "how many backups to keep (default 14)"},
		{Name: "full", Example: "7", Form: connect.Text, About: "every how many backups one is complete; the others hold what is new (default 7)"},
		{Name: "to", Example: "age1…", Form: connect.Text, About: "encrypt them to this key: recto backup --new-key FILE creates one"},
		{Name: "access_key", Example: "recto", Form: connect.Text, About: "access key of the bucket"},
		{Name: "secret", Form: connect.Secret, About: "secret of the access key"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, About: "IP address of the bucket's server, if it is in your own network"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, About: "certificate (PEM) of the authority that signed the server's"},
	},
	Figures: map[string]string{"age_seconds": "Age of the last backup that can be restored; -1: there is none."},
	Measure: func(kept json.RawMessage) map[string]float64 {
		var m memory
		if json.Unmarshal(kept, &m) != nil || m.Good.IsZero() {
			return map[string]float64{"age_seconds": -1}
		}
		return map[string]float64{"age_seconds": time.Since(m.Good).Seconds()}
	},
}.Kind()

const (
	period    = 5 * time.Second
	retryTime = 15 * time.Minute // after a backup that failed
)

// Schedule is where backups go, and when.
type Schedule struct {
	Address   string   `json:"address"` // an absolute path, or https://SERVER/BUCKET/PREFIX
	Time      string   `json:"time,omitempty"`
	Keep      string   `json:"keep,omitempty"`
	Full      string   `json:"full,omitempty"`
	To        string   `json:"to,omitempty"`
	AccessKey string   `json:"access_key,omitempty"`
	Secret    string   `json:"secret,omitempty"`
	Private   []string `json:"private,omitempty"`
	Trust     string   `json:"trust,omitempty"`
}

// At implements connect.System.
func (s Schedule) At() string { return s.Address }

// Check implements connect.System.
func (s Schedule) Check() error {
	u, err := url.Parse(s.Address)
	bucket := err == nil && (u.Scheme == "https" || u.Scheme == "http")
	switch {
	case !bucket && !filepath.IsAbs(s.Address), bucket && (u.Host == "" || u.User != nil || strings.Trim(u.Path, "/") == ""):
		return doc.Errorf(doc.Invalid, "invalid address: use a folder like /mnt/backup, or a bucket like https://minio.example:9000/backups/recto/")
	case bucket && u.Scheme == "http" && len(s.Private) == 0:
		return doc.Errorf(doc.Invalid, "http works only inside your network: use https, or also enter the server's IP address")
	}
	if _, err := time.Parse("15:04", s.at()); err != nil {
		return doc.Errorf(doc.Invalid, "%q is not a time of day: use the form 02:00", s.Time)
	}
	for _, n := range []string{s.Keep, s.Full} {
		if k, err := strconv.Atoi(n); n != "" && (err != nil || k < 1 || k > 10_000) {
			return doc.Errorf(doc.Invalid, "%q is not a number of backups", n)
		}
	}
	if _, err := s.recipients(); err != nil {
		return doc.Errorf(doc.Invalid, "this is not a key to encrypt backups with: recto backup --new-key FILE creates one")
	}
	return reach.To{Private: s.Private, CA: s.Trust}.Check()
}

// digest tells settings apart without showing them.
func (s Schedule) digest() string {
	raw, _ := json.Marshal(s) // texts
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:8])
}

func (s Schedule) at() string { return or(s.Time, "02:00") }

func or(typed, otherwise string) string {
	if typed == "" {
		return otherwise
	}
	return typed
}

func number(typed string, otherwise int) int {
	if n, err := strconv.Atoi(typed); err == nil {
		return n
	}
	return otherwise
}

func (s Schedule) recipients() ([]age.Recipient, error) {
	if s.To == "" {
		return nil, nil
	}
	return age.ParseRecipients(strings.NewReader(strings.ReplaceAll(s.To, ",", "\n")))
}

// Test implements connect.System: it writes a small file there, reads it and removes it.
func (s Schedule) Test(ctx context.Context) error {
	p, err := s.place()
	if err != nil {
		return err
	}
	const name, text = "recto-test", "recto was here"
	if err := p.put(ctx, name, strings.NewReader(text)); err != nil {
		return err
	}
	if err := same(ctx, p, name, sumOf(text)); err != nil {
		return err
	}
	return p.remove(ctx, name)
}

// memory is kept for the member that takes over.
type memory struct {
	Of    string    `json:"of,omitempty"`   // the setting: with another one what failed is tried again at once
	At    string    `json:"at,omitempty"`   // its address: another one has no backups yet
	Good  time.Time `json:"good,omitzero"`  // when the last backup was begun that can be restored
	Tried time.Time `json:"tried,omitzero"` // when the last one was begun that cannot
	Away  bool      `json:"away,omitempty"` // then the folder or bucket could not be used
}

// mended gives what is still true of it now: when the folder or bucket can be used again, what failed is tried at once.
func (m memory) mended(ctx context.Context, s Schedule) memory {
	if m.Away && s.Test(ctx) == nil {
		m.Away, m.Tried = false, time.Time{}
	}
	return m
}

// under gives what is still true of it under a setting.
func (m memory) under(s Schedule) memory {
	if m.At != s.Address {
		return memory{Of: s.digest(), At: s.Address}
	}
	if m.Of != s.digest() {
		m.Of, m.Tried = s.digest(), time.Time{}
	}
	return m
}

// due says whether to make a backup now: the first one at once, then one a day.
func (m memory) due(at string, now time.Time) bool {
	clock, err := time.Parse("15:04", at)
	if err != nil {
		return false // Check refused it
	}
	last := time.Date(now.Year(), now.Month(), now.Day(), clock.Hour(), clock.Minute(), 0, 0, now.Location())
	if last.After(now) {
		last = last.AddDate(0, 0, -1)
	}
	return m.Good.Before(last) && now.Sub(m.Tried) >= retryTime
}

// Run implements connect.System.
func (s Schedule) Run(ctx context.Context, t *connect.Task) error {
	var known memory
	t.Kept(&known)
	known = known.under(s)
	for ; ctx.Err() == nil; background.Pause(ctx, period) {
		known = known.mended(ctx, s)
		now := time.Now()
		if !known.due(s.at(), now) {
			if known.Tried.IsZero() {
				t.Works(ctx)
			}
			continue
		}
		err := s.back(ctx, t.Backup, known.Good, now)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			known.Tried, known.Away = now, s.Test(ctx) != nil
			t.Keep(ctx, known)
			return known.failed(err)
		}
		known.Good, known.Tried = now, time.Time{}
		t.Keep(ctx, known)
	}
	return ctx.Err()
}

// failed says what is wrong, and how old the last good backup is.
func (m memory) failed(err error) error {
	if m.Good.IsZero() {
		return doc.NewCause("no_backup", "there is no backup yet", "%[1]s", err.Error())
	}
	return doc.NewCause("backup_failed", "the last backup that can be restored is from %[1]s", "%[2]s", m.Good.UTC().Format("2006-01-02 15:04 UTC"), err.Error())
}

// Names begin so, and go on with the time and with what they hold.
const (
	prefix = "recto-"
	whole  = "-full.tar"
	rest   = "-next.tar"
	locked = ".age"
	stamp  = "20060102-150405"
)

func isFull(name string) bool { return strings.Contains(name, whole) }

// named says whether a backup is to be complete, and what it is called.
func (s Schedule) named(there []string, good, now time.Time) (name string, full bool) {
	since := 0 // backups from the last complete one on
	for i, n := range slices.Backward(there) {
		if isFull(n) {
			since = len(there) - i
			break
		}
	}
	hasBase := slices.ContainsFunc(there, func(n string) bool { return strings.HasPrefix(n, prefix+good.UTC().Format(stamp)) })
	full = !hasBase || since == 0 || since >= number(s.Full, 7)
	name = prefix + now.UTC().Format(stamp) + map[bool]string{true: whole, false: rest}[full]
	if s.To != "" {
		name += locked
	}
	return name, full
}

// old gives the backups that may go: all before the complete one that the oldest of those goes on from which are kept.
func (s Schedule) old(there []string) []string {
	first := len(there) - number(s.Keep, 14)
	for ; first > 0 && !isFull(there[first]); first-- {
	}
	return there[:max(0, first)]
}
