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
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/s3err"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// Severity is the severity of a finding.
type Severity string

// The verdicts.
const (
	Good Severity = "ok"
	Warn Severity = "warn"
	Bad  Severity = "bad"
)

// Finding is the result of one diagnostic check, with the remedy if the check failed.
type Finding struct {
	// Part is the component that was checked, such as "blobs".
	Part    string   `json:"part"`
	Verdict Severity `json:"verdict"`
	Text    string   `json:"text"`
	// Check names the health check of the cluster that reported the finding. It is empty for the doctor's own checks.
	Check health.Check `json:"check,omitempty"`
}

// RunChecks runs all diagnostic checks and returns their findings. It writes only temporary probe objects. files
// are the files from which cfg was read.
func RunChecks(ctx context.Context, cfg config.Config, files []string) []Finding {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	var out []Finding
	report := func(part string, v Severity, format string, args ...any) {
		out = append(out, Finding{Part: part, Verdict: v, Text: fmt.Sprintf(format, args...)})
	}
	if err := cfg.Validate(); err != nil {
		report("config", Bad, "%v", err)
		return out
	}
	if err := outbound.Configure(outbound.Config(cfg.Outbound)); err != nil {
		report("config", Bad, "%v", err)
		return out
	}
	source := "no configuration file was read (name one with --config)"
	if len(files) > 0 {
		source = "read " + strings.Join(files, " and ")
	}
	report("config", Good, "%s; data in %s", source, cfg.Data) // checkNode or checkPort reports the listen address
	status, running := checkNode(ctx, cfg, report)
	checkDisk(cfg, report)
	checkDiskEncryption(cfg, report)
	if !running {
		checkPort(cfg, report)
	}
	if !running || checkRunningStore(cfg, status, report) {
		checkBlobStore(ctx, cfg, report)
	}
	checkRefusedRevisions(cfg, report)
	if running {
		out = append(out, checkHealth(ctx, cfg)...)
	}
	checkOCRModels(ctx, cfg, report)
	checkLanguages(ctx, cfg, report)
	for _, f := range cfg.Folder {
		if err := checkWritable(f.Path); err != nil {
			report("folder", Bad, "%s: %v: create the folder and give this user write access", f.Path, err)
			continue
		}
		report("folder", Good, "%s is watched", f.Path)
	}
	return out
}

// reportFunc records a finding for a component, with a Printf-style message.
type reportFunc func(part string, v Severity, format string, args ...any)

// checkNode reports the readiness of the local node, and returns its status if it is running. The status is empty if
// the node does not provide it.
func checkNode(ctx context.Context, cfg config.Config, report reportFunc) (status client.Status, running bool) {
	a, err := node.LocalAccess(cfg.Data)
	if err != nil {
		report("node", Warn, "no node has run in %s yet", cfg.Data)
		return status, false
	}
	c, err := client.New(a.URL, a.Key, client.TLS{Fingerprint: a.Cert})
	if err != nil {
		report("node", Bad, "%v", err)
		return status, false
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	missing, err := c.Ready(ctx)
	switch {
	case err != nil:
		report("node", Warn, "no node responds at %s: start it with recto up", a.URL)
		return status, false
	case len(missing) > 0:
		report("node", Bad, "not ready at %s: %s", a.URL, strings.Join(missing, ", "))
	default:
		report("node", Good, "ready at %s", a.URL)
	}
	status, _ = c.Status(ctx) // checkRunningStore reports a missing status
	return status, true
}

// checkDisk checks that the data directory, or its nearest existing parent, is writable and has enough free space
// and inodes.
func checkDisk(cfg config.Config, report reportFunc) {
	dir := cfg.Data
	for {
		if _, err := os.Stat(dir); err == nil || dir == filepath.Dir(dir) {
			break
		}
		dir = filepath.Dir(dir)
	}
	if err := checkWritable(dir); err != nil {
		report("data", Bad, "%s: %v: give this user write access, or choose another folder with --data", dir, err)
		return
	}
	free, inodes, err := durable.FreeBytesAndInodes(dir)
	if err != nil {
		report("disk", Bad, "%s: %v", dir, err)
		return
	}
	available := fmt.Sprintf("%.1f GB", float64(free)/1e9)
	if inodes >= 0 && inodes*durable.BytesPerInode < free {
		free = inodes * durable.BytesPerInode
		available += fmt.Sprintf(" and %d inodes", inodes)
	}
	verdict, remedy := verdicts[health.DiskStatus(free, cfg.Limits.MinFree)], ""
	if verdict != Good {
		remedy = ": free some disk space, because uploads are refused below limits.min_free"
	}
	report("disk", verdict, "%s free at %s%s", available, dir, remedy)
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
func checkPort(cfg config.Config, report reportFunc) {
	l, err := net.Listen("tcp", cfg.Listen)
	if err != nil {
		report("port", Bad, "%v: stop the program that uses this address, or choose another address with --listen", err)
		return
	}
	if err := l.Close(); err != nil {
		report("port", Warn, "%v", err)
		return
	}
	report("port", Good, "%s is free", cfg.Listen)
}

// checkRunningStore reports the store that the running node uses, and returns false if cfg names another store.
func checkRunningStore(cfg config.Config, status client.Status, report reportFunc) (asConfigured bool) {
	switch configured := node.StoreLocation(cfg).String(); status.Store {
	case configured:
		report("blobs", Good, "the running node stores originals in %s", status.Store)
	default:
		report("blobs", Warn, "the running node stores originals in %s, but this configuration stores them in %s: "+
			"run doctor with the node's --config and environment, or restart the node if you changed its configuration", status.Store, configured)
		return false
	}
	return true
}

// checkDiskEncryption reports whether the data directory's disk is encrypted, as far as Linux exposes that.
func checkDiskEncryption(cfg config.Config, report reportFunc) {
	dir, err := filepath.Abs(cfg.Data)
	if err != nil {
		return
	}
	switch health.DiskEncryption(dir).State {
	case health.Encrypted:
		report("encryption", Good, "the disk of %s is encrypted", dir)
	case health.NotEncrypted:
		report("encryption", Warn, "the disk of %s is not encrypted: anyone who removes the disk can read all documents", dir)
	default:
		report("encryption", Good, "cannot determine whether the disk of %s is encrypted", dir)
	}
}

// checkBlobStore checks that the configured S3 or Azure store can be written and read. A store of local files is
// not tested, because the node checks that store itself.
func checkBlobStore(ctx context.Context, cfg config.Config, report reportFunc) {
	if cfg.Blob.Kind == "files" {
		return
	}
	store, err := node.OpenBucket(ctx, cfg)
	var other string
	if err == nil {
		other, err = node.OtherOwner(ctx, cfg, store)
	}
	if other != "" { // not a failure, because the node may be about to join
		report("blobs", Warn, "%s belongs to %s, so this node cannot use it: join that cluster, configure another bucket or, "+
			"after a disaster, take the store over as the error of recto up describes", node.StoreLocation(cfg), other)
		return
	}
	if err == nil {
		err = blob.Check(ctx, store)
	}
	if err != nil {
		report("blobs", Bad, "%v", err)
		return
	}
	if cfg.Blob.Kind == "azure" {
		report("blobs", Good, "%s can be written and read; Azure keeps erased files where versioning or soft delete of blobs is on", cfg.Blob.Azure.URL)
		return
	}
	report("blobs", Good, "bucket %s at %s can be written and read", cfg.Blob.S3.Bucket, cfg.Blob.S3.Endpoint)
	if bucket, ok := store.(*blob.S3); ok {
		for _, permission := range bucket.MissingPermissions(ctx) {
			report("blobs", Warn, "key id %s lacks %s, which erasure uses to find the versions that remain: add it to the key's policy", cfg.Blob.S3.AccessKey, permission)
		}
	}
	if s3err.IsGoogle(cfg.Blob.S3.Endpoint) {
		report("blobs", Good, "Google keeps erased files for 7 days unless soft delete is off: gcloud storage buckets update gs://%s --clear-soft-delete", cfg.Blob.S3.Bucket)
	}
}

// checkRefusedRevisions reports a warning for each document revision that the node failed to archive or copy. It
// reads the list of these failures from the data folder.
func checkRefusedRevisions(cfg config.Config, report reportFunc) {
	refused, err := record.ReadRejections(cfg.Data)
	if err != nil {
		report("records", Warn, "%v", err)
	}
	for _, r := range refused {
		report("records", Warn, "%s refuses revision %d of document %s since %s, tried %d times: %s", r.Sink, r.Revision, r.ID, r.Since.Format(time.DateTime), r.Tries, r.Reason)
	}
}

// checkOCRModels runs OCR on a small dummy image, which loads the runtime library and the text detector. This
// fails on systems that forbid executing anonymous files.
func checkOCRModels(ctx context.Context, cfg config.Config, report reportFunc) {
	testImage := image.NewGray(image.Rect(0, 0, 320, 64))
	for i := range testImage.Pix {
		testImage.Pix[i] = 0xff
	}
	draw.Draw(testImage, image.Rect(20, 20, 300, 44), image.Black, image.Point{}, draw.Src) // so that it is not blank
	var file bytes.Buffer
	err := png.Encode(&file, testImage)
	if err == nil {
		err = extractOnce(ctx, cfg, file.Bytes())
	}
	if err != nil {
		report("models", Bad, "%v", err)
		return
	}
	report("models", Good, "loaded, and OCR ran on a test image; the AVX2 kernel is %s", readerConfig(cfg).AVX2KernelState())
}

// readerConfig returns the settings of the temporary readers that the checks open.
func readerConfig(cfg config.Config) reader.Config {
	return reader.Config{
		Limits: cfg.Limits.Reading(), Languages: cfg.Reading.Languages, Parallel: 1, DisableAVX2Kernel: cfg.Reading.DisableAVX2Kernel,
	}
}

// extractOnce opens a temporary reader and runs extraction on file, discarding the result.
func extractOnce(ctx context.Context, cfg config.Config, file []byte) error {
	r, err := reader.Open(readerConfig(cfg))
	if err != nil {
		return err
	}
	_, err = r.Read(ctx, extract.Input{Name: "doctor.png", R: bytes.NewReader(file), Size: int64(len(file)), Question: extract.Question{Types: types.Shipped()}})
	return errors.Join(err, r.Close())
}
