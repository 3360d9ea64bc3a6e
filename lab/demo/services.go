package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/recto-edge/recto/node/doc"
)

const (
	bucketName  = "inbox"
	minioUser   = "recto-demo"
	objectCount = 5
)

// resultQuery selects the invoices that came from the bucket.
const resultQuery = "SELECT object, vendor, number, gross, currency FROM recto.invoices WHERE object IS NOT NULL ORDER BY object"

// showServices connects MinIO and Postgres to the cluster, and follows documents from the bucket to the database.
func (d *demo) showServices(ctx context.Context) error {
	c, err := d.newClient(0)
	if err != nil {
		return err
	}
	database, err := d.startPostgres(ctx)
	if err != nil {
		return err
	}
	if _, err := c.SetPostgres(ctx, doc.PostgresSetting{DSN: database}); err != nil {
		return fmt.Errorf("connect Postgres: %w", err)
	}
	d.announce("Postgres is running, and the cluster replicates its results there.")

	bucket, err := d.startMinIO(ctx)
	if err != nil {
		return err
	}
	if _, err := c.SetBucket(ctx, bucketName, bucket); err != nil {
		return fmt.Errorf("connect the bucket: %w", err)
	}
	d.announce("MinIO is running, and the cluster imports %d invoices from %s.", objectCount, bucket.URL)

	err = d.retry(ctx, "the results in Postgres", func() error {
		count, err := d.query(ctx, database, "SELECT count(*) FROM recto.headers WHERE state IN ('done', 'review')", "--tuples-only", "--no-align")
		if want := strconv.Itoa(uploadCount + objectCount); err == nil && count != want {
			return fmt.Errorf("the database has %s of %s documents", count, want)
		}
		return err
	})
	if err != nil {
		return err
	}
	table, err := d.query(ctx, database, resultQuery)
	if err != nil {
		return err
	}
	d.announce("Postgres has all %d results.\n\n%s/psql '%s' \\\n  -c '%s'\n\n%s", uploadCount+objectCount, d.postgres, database, resultQuery, table)
	return nil
}

// startMinIO starts a server with a bucket of invoices, and returns the settings that import them.
func (d *demo) startMinIO(ctx context.Context) (doc.BucketSetting, error) {
	port, err := findPorts(firstPort)
	if err != nil {
		return doc.BucketSetting{}, err
	}
	bucket := doc.BucketSetting{URL: "http://" + loopback(port) + "/" + bucketName + "/", Key: minioUser, Secret: rand.Text()}
	home := filepath.Join(d.dir, "minio")
	cmd := command(context.WithoutCancel(ctx), d.minio, "server", filepath.Join(home, "data"), "--address", loopback(port), "--quiet")
	cmd.Env = append(cmd.Env, "MINIO_ROOT_USER="+bucket.Key, "MINIO_ROOT_PASSWORD="+bucket.Secret, "HOME="+home,
		"MINIO_BROWSER=off", "MINIO_UPDATE=off", "MINIO_CI_CD=1") // the last one allows data on the root file system
	if _, err := d.start("minio", cmd); err != nil {
		return bucket, err
	}
	s3, err := minio.New(loopback(port), &minio.Options{Creds: credentials.NewStaticV4(bucket.Key, bucket.Secret, ""), MaxRetries: 1})
	if err != nil {
		return bucket, err
	}
	if err := d.retry(ctx, "MinIO", func() error { return s3.MakeBucket(ctx, bucketName, minio.MakeBucketOptions{}) }); err != nil {
		return bucket, err
	}
	for _, file := range generateInvoices(uploadCount, objectCount) {
		_, err := s3.PutObject(ctx, bucketName, file.Name, bytes.NewReader(file.Content), int64(len(file.Content)), minio.PutObjectOptions{})
		if err != nil {
			return bucket, fmt.Errorf("put %s into the bucket: %w", file.Name, err)
		}
	}
	return bucket, nil
}

// startPostgres starts a server that listens only on a socket in a private folder, and returns its connection string.
// The folder is temporary, because a socket's path must be short and, for root, another user must reach it. The link
// postgres.tmp names the folder for packaging/demo-stop.sh.
func (d *demo) startPostgres(ctx context.Context) (string, error) {
	dir, err := os.MkdirTemp("", "recto-demo-")
	if err != nil {
		return "", err
	}
	if err := os.Symlink(dir, filepath.Join(d.dir, "postgres.tmp")); err != nil {
		return "", err
	}
	owner, err := assignToServerUser(dir)
	if err != nil {
		return "", err
	}
	server := func(ctx context.Context, program string, args ...string) *exec.Cmd {
		cmd := command(ctx, filepath.Join(d.postgres, program), append(args, "-D", filepath.Join(dir, "data"))...)
		cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{Credential: owner}
		return cmd
	}
	if _, err := output(server(ctx, "initdb", "--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync")); err != nil {
		return "", err
	}
	if _, err := d.start("postgres", server(context.WithoutCancel(ctx), "postgres", "-k", dir, "-c", "listen_addresses=")); err != nil {
		return "", err
	}
	database := "host=" + dir + " user=postgres dbname=postgres"
	return database, d.retry(ctx, "Postgres", func() error {
		_, err := d.query(ctx, database, "SELECT 1")
		return err
	})
}

// assignToServerUser makes the user "nobody" the owner of dir if the demo runs as root, which Postgres refuses. It returns that
// user, or nil for the current one.
func assignToServerUser(dir string) (*syscall.Credential, error) {
	if os.Getuid() != 0 {
		return nil, nil
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		return nil, err
	}
	uid, uidErr := strconv.Atoi(nobody.Uid)
	gid, gidErr := strconv.Atoi(nobody.Gid)
	if err := errors.Join(uidErr, gidErr); err != nil {
		return nil, err
	}
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, os.Chown(dir, uid, gid)
}

// query runs one statement with psql.
func (d *demo) query(ctx context.Context, database, sql string, flags ...string) (string, error) {
	return output(command(ctx, filepath.Join(d.postgres, "psql"), append(flags, "--no-psqlrc", "--dbname", database, "--command", sql)...))
}
