// Package doctor implements "recto doctor". It checks everything that a node needs, whether or not a node is
// running, and reports each problem with its remedy. It changes nothing.
package doctor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/s3err"
	"github.com/recto-edge/recto/node/store/record"
)

// Verdict is the severity of a finding.
type Verdict string

// The verdicts.
const (
	Good Verdict = "ok"
	Warn Verdict = "warn"
	Bad  Verdict = "bad"
)

// Finding is the result of one diagnostic check, with the remedy if the check failed.
type Finding struct {
	Part    string  `json:"part"`
	Verdict Verdict `json:"verdict"`
	Text    string  `json:"text"`
}

// Examine runs all diagnostic checks and returns their findings. It writes only temporary probe objects.
func Examine(ctx context.Context, cfg config.Config) []Finding {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	var out []Finding
	say := func(part string, v Verdict, format string, args ...any) {
		out = append(out, Finding{part, v, fmt.Sprintf(format, args...)})
	}
	if err := cfg.Validate(); err != nil {
		say("config", Bad, "%v", err)
		return out
	}
	say("config", Good, "data in %s", cfg.Data) // checkNode or checkPort reports the listen address
	running := checkNode(ctx, cfg, say)
	checkDisk(cfg, say)
	checkDiskEncryption(cfg, say)
	if !running {
		checkPort(cfg, say)
	}
	checkBlobStore(ctx, cfg, running, say)
	checkRefusedRevisions(cfg, say)
	if running {
		checkConnections(ctx, cfg, say)
	}
	checkOCRModels(ctx, cfg, say)
	for _, f := range cfg.Folder {
		if err := checkWritable(f.Path); err != nil {
			say("folder", Bad, "%s: %v: make it, and let this user write to it", f.Path, err)
			continue
		}
		say("folder", Good, "%s is watched", f.Path)
	}
	return out
}

// reportFunc records a finding for a component, with a Printf-style message.
type reportFunc func(part string, v Verdict, format string, args ...any)

// checkNode reports the readiness of the local node, and returns true if a node is running.
func checkNode(ctx context.Context, cfg config.Config, say reportFunc) bool {
	a, err := node.LocalAccess(cfg.Data)
	if err != nil {
		say("node", Warn, "none has run in %s yet", cfg.Data)
		return false
	}
	c, err := client.New(a.URL, a.Key, client.TLS{Fingerprint: a.Cert})
	if err != nil {
		say("node", Bad, "%v", err)
		return false
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	missing, err := c.Ready(ctx)
	switch {
	case err != nil:
		say("node", Warn, "none answers at %s: start it with recto up", a.URL)
		return false
	case len(missing) > 0:
		say("node", Bad, "not ready at %s: %s", a.URL, strings.Join(missing, ", "))
	default:
		say("node", Good, "ready at %s", a.URL)
	}
	return true
}

// checkDisk checks that the data directory, or its nearest existing parent, is writable and has enough free space
// and inodes.
func checkDisk(cfg config.Config, say reportFunc) {
	dir := cfg.Data
	for {
		if _, err := os.Stat(dir); err == nil || dir == filepath.Dir(dir) {
			break
		}
		dir = filepath.Dir(dir)
	}
	if err := checkWritable(dir); err != nil {
		say("data", Bad, "%s: %v: let this user write to it, or choose another folder with --data", dir, err)
		return
	}
	free, files, err := durable.FreeBytesAndInodes(dir)
	if err != nil {
		say("disk", Bad, "%s: %v", dir, err)
		return
	}
	room := fmt.Sprintf("%.1f GB", float64(free)/1e9)
	if files >= 0 && files*durable.BytesPerInode < free {
		free = files * durable.BytesPerInode
		room += fmt.Sprintf(" and places for %d files", files)
	}
	verdict, remedy := Good, ""
	if free < 4*cfg.Limits.MinFree {
		verdict, remedy = Warn, ": make room, intake refuses documents below limits.min_free"
	}
	if free < cfg.Limits.MinFree {
		verdict = Bad
	}
	say("disk", verdict, "%s free at %s%s", room, dir, remedy)
}

// checkWritable creates and deletes a temporary file in dir.
func checkWritable(dir string) error {
	f, err := os.CreateTemp(dir, ".doctor-*")
	if err != nil {
		return err
	}
	return errors.Join(f.Close(), os.Remove(f.Name()))
}

// checkPort checks that the configured listen address is free.
func checkPort(cfg config.Config, say reportFunc) {
	l, err := net.Listen("tcp", cfg.Listen)
	if err != nil {
		say("port", Bad, "%v: another program has it; stop that, or choose another with --listen", err)
		return
	}
	if err := l.Close(); err != nil {
		say("port", Warn, "%v", err)
		return
	}
	say("port", Good, "%s is free", cfg.Listen)
}

// checkBlobStore checks that the configured S3 or Azure store can be written and read. A local file store is left
// to the running node.
func checkBlobStore(ctx context.Context, cfg config.Config, running bool, say reportFunc) {
	if cfg.Blob.Kind == "files" {
		if running {
			say("blobs", Good, "files, checked by the running node")
		}
		return
	}
	store, err := node.OpenBucket(ctx, cfg)
	if err == nil {
		err = blob.Check(ctx, store)
	}
	if err != nil {
		say("blobs", Bad, "%v", err)
		return
	}
	if cfg.Blob.Kind == "azure" {
		say("blobs", Good, "%s can be written and read; Azure keeps erased files where versioning or soft delete of blobs is on", cfg.Blob.Azure.URL)
		return
	}
	say("blobs", Good, "bucket %s at %s can be written and read", cfg.Blob.S3.Bucket, cfg.Blob.S3.Endpoint)
	if s3err.IsGoogle(cfg.Blob.S3.Endpoint) {
		say("blobs", Good, "Google keeps erased files for 7 days unless soft delete is off: gcloud storage buckets update gs://%s --clear-soft-delete", cfg.Blob.S3.Bucket)
	}
}

// checkRefusedRevisions reports the revisions that could not be archived or copied.
func checkRefusedRevisions(cfg config.Config, say reportFunc) {
	refused, err := record.ReadRefused(cfg.Data)
	if err != nil {
		say("records", Warn, "%v", err)
	}
	for _, r := range refused {
		say("records", Warn, "%s refuses revision %d of document %s since %s, tried %d times: %s", r.Sink, r.Revision, r.ID, r.Since.Format(time.DateTime), r.Tries, r.Reason)
	}
}

// checkOCRModels runs OCR on a small dummy image, which loads the runtime library and the text detector. This
// fails on systems that forbid executing anonymous files.
func checkOCRModels(ctx context.Context, cfg config.Config, say reportFunc) {
	picture := image.NewGray(image.Rect(0, 0, 320, 64))
	for i := range picture.Pix {
		picture.Pix[i] = 0xff
	}
	draw.Draw(picture, image.Rect(20, 20, 300, 44), image.Black, image.Point{}, draw.Src) // so that it is not blank
	var file bytes.Buffer
	err := png.Encode(&file, picture)
	if err == nil {
		err = extractOnce(ctx, cfg, file.Bytes())
	}
	if err != nil {
		say("models", Bad, "%v", err)
		return
	}
	say("models", Good, "loaded, a picture was read")
}

// extractOnce opens a temporary reader and runs extraction on file, discarding the result.
func extractOnce(ctx context.Context, cfg config.Config, file []byte) error {
	r, err := reader.Open(reader.Config{Limits: cfg.Limits.Reading(), Languages: cfg.Reading.Languages, Parallel: 1})
	if err != nil {
		return err
	}
	_, err = r.Read(ctx, extract.Input{Name: "doctor.png", R: bytes.NewReader(file), Size: int64(len(file)), Question: extract.Question{Types: types.Shipped()}})
	return errors.Join(err, r.Close())
}
