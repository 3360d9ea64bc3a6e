package dataset

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/recto-edge/recto/lab/data/internal/convert"
	"github.com/recto-edge/recto/lab/data/internal/gitfetch"
)

// batchSize is the number of files in a request, and so the most that an interruption loses.
const batchSize = 50

// Installer downloads data sets. It keeps each verified file under its hash in Dir/.downloads, and builds the sets from
// those files in every run. A later run thus downloads only what is missing, and follows changed lists and converters.
type Installer struct {
	BaseURL  string // the prefix of the repositories' names
	Dir      string // receives a folder for each complete set
	Progress io.Writer
}

func (in Installer) scratch() string { return filepath.Join(in.Dir, ".scratch") }

func (in Installer) cachePath(b Blob) string { return filepath.Join(in.Dir, ".downloads", b.SHA256) }

// Install installs as many of the sets as possible. Its error names each set and repository that failed.
func (in Installer) Install(ctx context.Context, sets []Set) error {
	if err := os.MkdirAll(in.scratch(), 0o777); err != nil {
		return err
	}
	lock, err := os.Open(in.Dir)
	if err != nil {
		return err
	}
	defer lock.Close()
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return fmt.Errorf("cannot lock %s; another make data may be running: %w", in.Dir, err)
	}
	defer os.RemoveAll(in.scratch())

	var failures []error
	for i, set := range sets {
		fmt.Fprintf(in.Progress, "==> %s (%d of %d)\n    Licence: %s\n    Labels: %s\n", set.Name, i+1, len(sets), set.Licence, set.Labels)
		err := in.installSet(ctx, set)
		if ctx.Err() != nil {
			return fmt.Errorf("the download was interrupted; run make data again to resume: %w", ctx.Err())
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("%s was not installed:\n%w", set.Name, err))
		}
	}
	fmt.Fprintf(in.Progress, "%d of %d sets are ready in %s.\n", len(sets)-len(failures), len(sets), in.Dir)
	if len(failures) > 0 {
		return fmt.Errorf("%w\nRun make data again to resume, or choose other sets with SETS", errors.Join(failures...))
	}
	return nil
}

func (in Installer) installSet(ctx context.Context, set Set) error {
	var failures []error
	for _, source := range set.Sources {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := in.download(ctx, source); err != nil {
			in.report(source, "failed")
			failures = append(failures, fmt.Errorf("  %s at %.8s: %w", source.Repository, source.Commit, err))
		}
	}
	if len(failures) > 0 {
		return errors.Join(failures...)
	}
	files, err := in.assemble(set)
	if err != nil {
		return err
	}
	return files.publish(filepath.Join(in.Dir, set.Name), in.scratch())
}

func (in Installer) report(source Source, status string) {
	name := source.Repository
	if source.Licence != "" {
		name += " (" + source.Licence + ")"
	}
	fmt.Fprintf(in.Progress, "    %s: %s\n", name, status)
}

// download adds the missing files of a source to the cache.
func (in Installer) download(ctx context.Context, source Source) error {
	all := source.blobs()
	missing := slices.DeleteFunc(slices.Clone(all), func(b Blob) bool {
		content, err := os.ReadFile(in.cachePath(b))
		return err == nil && b.verify(content) == nil
	})
	if len(missing) == 0 {
		in.report(source, "already downloaded")
		return nil
	}
	dir, err := os.MkdirTemp(in.scratch(), "git")
	if err != nil {
		return err
	}
	commit, err := gitfetch.Open(ctx, dir, in.BaseURL+source.Repository, source.Commit)
	if err != nil {
		return err
	}
	done := len(all) - len(missing)
	for batch := range slices.Chunk(missing, batchSize) {
		if err := in.downloadBatch(ctx, commit, batch); err != nil {
			return err
		}
		done += len(batch)
		in.report(source, fmt.Sprintf("%d/%d files", done, len(all)))
	}
	return nil
}

func (in Installer) downloadBatch(ctx context.Context, commit *gitfetch.Commit, batch []Blob) error {
	var paths []string
	for _, b := range batch {
		paths = append(paths, b.Path)
	}
	if err := commit.Prefetch(ctx, paths); err != nil {
		return err
	}
	for _, b := range batch {
		content, err := commit.ReadFile(ctx, b.Path)
		if err != nil {
			return err
		}
		if err := b.verify(content); err != nil {
			return err
		}
		if err := writeFile(in.cachePath(b), content); err != nil {
			return err
		}
	}
	return nil
}

func (b Blob) verify(content []byte) error {
	if got := fmt.Sprintf("%x", sha256.Sum256(content)); got != b.SHA256 {
		return fmt.Errorf("%q has the SHA-256 %s, but the list has %s", b.Path, got, b.SHA256)
	}
	return nil
}

// assemble returns all files of a set whose downloads are in the cache.
func (in Installer) assemble(set Set) (files tree, err error) {
	files = tree{}
	maps.Copy(files, set.own)
	var documents []convert.Document
	for _, source := range set.Sources {
		contents := tree{}
		for _, b := range source.blobs() {
			if contents[b.Path], err = os.ReadFile(in.cachePath(b)); err != nil {
				return nil, err
			}
		}
		for _, f := range source.Files {
			d := convert.Document{Name: f.Name, Content: contents[f.Path], Line: f.Line, Attachment: f.Attachment}
			if f.Labels != nil {
				d.Labels = contents[f.Labels.Path]
			}
			files[f.Name], documents = d.Content, append(documents, d)
		}
	}
	if set.Converter == "" {
		return files, nil
	}
	converted, err := convert.Converters[set.Converter].Convert(documents)
	maps.Copy(files, converted)
	return files, err
}
