package local

import (
	"bufio"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/llm/local/convert"
)

// SystemDir is the default folder for models that root installs.
const SystemDir = "/var/lib/recto-llm"

// workSuffix turns the name of a GGUF file into that of the folder with its downloads and temporary files.
const workSuffix = ".partial"

// diskReserve is the number of bytes that an installation leaves free, because a node may use the same disk.
const diskReserve = 256_000_000

// Store is a folder of verified GGUF files.
type Store struct {
	dir      string
	progress Progress
	// files and freeBytes access the disk. Tests replace them.
	files     durable.Store
	freeBytes func(dir string) (int64, error)
}

// NewStore returns the store in dir, which need not exist yet.
func NewStore(dir string, progress Progress) Store {
	return Store{dir: dir, progress: progress, freeBytes: durable.FreeBytes}
}

// Path returns the location of the GGUF file of m.
func (s Store) Path(m Model) string { return filepath.Join(s.dir, m.GGUF.Name) }

// Verify returns an error unless the store has an intact GGUF file of m.
func (s Store) Verify(ctx context.Context, m Model) error {
	return m.GGUF.verify(ctx, s.Path(m), s.progress)
}

// Download adds m to the store by downloading and converting its makers' files, which it deletes afterwards. It
// resumes an interrupted download, and does nothing if the store has an intact copy.
func (s Store) Download(ctx context.Context, m Model, hub Hub) error {
	return s.add(ctx, m, func(workDir string) error {
		if len(m.Sources) == 0 {
			return fmt.Errorf("%s has no model with this digest: name its GGUF file with --from", s.dir)
		}
		needed := m.GGUF.Size
		for _, f := range m.Sources {
			needed += max(0, f.Size-fileSize(filepath.Join(workDir, f.Name)))
		}
		if err := s.checkFreeSpace(needed); err != nil {
			return err
		}
		for _, f := range m.Sources {
			if err := hub.download(ctx, m, f, filepath.Join(workDir, f.Name), s.progress); err != nil {
				return err
			}
		}
		return s.convertSources(ctx, m, workDir, workDir)
	})
}

// Import adds m to the store from a local path: its GGUF file, a folder that contains that file, or a folder with
// its makers' files. It does nothing if the store has an intact copy.
func (s Store) Import(ctx context.Context, m Model, from string) error {
	return s.add(ctx, m, func(workDir string) error {
		info, err := os.Stat(from)
		switch prepared := filepath.Join(from, m.GGUF.Name); {
		case err != nil:
			return fmt.Errorf("read the model: %w", err)
		case !info.IsDir():
			return s.copyGGUF(ctx, m, from, workDir)
		case fileSize(prepared) > 0:
			return s.copyGGUF(ctx, m, prepared, workDir)
		case len(m.Sources) == 0:
			return fmt.Errorf("%s is a folder: name the GGUF file itself", from)
		}
		if err := s.checkFreeSpace(m.GGUF.Size); err != nil {
			return err
		}
		for _, f := range m.Sources {
			if err := f.verify(ctx, filepath.Join(from, f.Name), s.progress); err != nil {
				return fmt.Errorf("%w: copy %s from revision %s of %s", err, f.Name, m.Revision, m.Repository)
			}
		}
		return s.convertSources(ctx, m, from, workDir)
	})
}

// add calls produce to write the GGUF file of m, unless the store has an intact copy. The work folder that produce
// receives survives a failure, so that the next attempt can resume.
func (s Store) add(ctx context.Context, m Model, produce func(workDir string) error) error {
	if err := s.Verify(ctx, m); !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, errWrongDigest) {
		return err
	}
	workDir := s.Path(m) + workSuffix
	if err := makePublicDir(workDir); err != nil {
		return fmt.Errorf("create the model folder: %w: choose another with --dir", err)
	}
	unlock, err := s.lock()
	if err != nil {
		return err
	}
	defer unlock()
	if err := removeTemporaryFiles(workDir); err != nil {
		return err
	}
	if err := produce(workDir); err != nil {
		_ = os.Remove(workDir) // succeeds only if there is nothing to resume
		if durable.IsFull(err) {
			return fmt.Errorf("%w: free some space and run the command again, or choose another folder with --dir", err)
		}
		return err
	}
	return os.RemoveAll(workDir)
}

// lock excludes other processes that change the store, until unlock is called.
func (s Store) lock() (unlock func(), err error) {
	dir, err := os.Open(s.dir)
	if err != nil {
		return nil, err
	}
	// Some network file systems cannot lock a folder. The digests still protect the result there.
	if err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); errors.Is(err, syscall.EWOULDBLOCK) {
		_ = dir.Close()
		return nil, fmt.Errorf("another installation is writing to %s: wait until it ends", s.dir)
	}
	return func() { _ = dir.Close() }, nil
}

func (s Store) checkFreeSpace(needed int64) error {
	free, err := s.freeBytes(s.dir)
	if err != nil {
		return err
	}
	if needed += diskReserve; free < needed {
		return fmt.Errorf("%s has %s free, but the installation needs %s: free some space, or choose another folder with --dir", s.dir, FormatSize(free), FormatSize(needed))
	}
	return nil
}

// convertSources writes the GGUF file of m from the verified source files in sourceDir.
func (s Store) convertSources(ctx context.Context, m Model, sourceDir, workDir string) error {
	var weightFiles []string
	for _, f := range m.Sources {
		if strings.HasSuffix(f.Name, ".safetensors") {
			weightFiles = append(weightFiles, f.Name)
		}
	}
	written := &meter{ctx: ctx, progress: s.progress, step: "converting to " + m.GGUF.Name, total: m.GGUF.Size}
	err := s.writeGGUF(m, workDir, func(w io.Writer) error {
		return convert.ToGGUF(ctx, io.MultiWriter(w, written), sourceDir, weightFiles)
	})
	if errors.Is(err, errWrongDigest) {
		return fmt.Errorf("the converted model has the %w: run the command again, or prepare the file on another machine with --download-only", err)
	}
	if err != nil {
		return fmt.Errorf("convert the model: %w", err)
	}
	return nil
}

// copyGGUF copies the GGUF file of m from path.
func (s Store) copyGGUF(ctx context.Context, m Model, path, workDir string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	source, size := bufio.NewReader(file), fileSize(path)
	if magic, _ := source.Peek(len(convert.Magic)); string(magic) != convert.Magic {
		return fmt.Errorf("%s is not a GGUF file: name a GGUF file, or the folder with the makers' files", path)
	}
	if err := s.checkFreeSpace(size); err != nil {
		return err
	}
	written := &meter{ctx: ctx, progress: s.progress, step: "copying " + filepath.Base(path), total: size}
	err = s.writeGGUF(m, workDir, func(w io.Writer) error {
		_, err := io.Copy(io.MultiWriter(w, written), source)
		return err
	})
	if errors.Is(err, errWrongDigest) {
		return fmt.Errorf("%s has the %w: copy the file again, or, for a model of your own, give its digest with --sha256", path, err)
	}
	return err
}

// writeGGUF stores the output of write as the GGUF file of m. The file appears only if its digest is right.
func (s Store) writeGGUF(m Model, workDir string, write func(io.Writer) error) error {
	pending, err := s.files.Begin(workDir)
	if err != nil {
		return err
	}
	defer pending.Discard()
	sum := sha256.New()
	if err := write(io.MultiWriter(pending, sum)); err != nil {
		return err
	}
	if err := m.GGUF.checkDigest(sum); err != nil {
		return err
	}
	return commitPublic(pending, s.Path(m))
}

// RemoveAll deletes all models and unfinished downloads, and the store's folder if it holds nothing else. It returns
// the paths of the deleted models and downloads.
func (s Store) RemoveAll() (removed []string, err error) {
	unlock, err := s.lock()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer unlock()
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		name := strings.TrimSuffix(entry.Name(), workSuffix)
		if !customFilePattern.MatchString(name) && !slices.ContainsFunc(models, func(m Model) bool { return m.GGUF.Name == name }) {
			continue
		}
		path := filepath.Join(s.dir, entry.Name())
		if err := os.RemoveAll(path); err != nil {
			return removed, err
		}
		removed = append(removed, path)
	}
	_ = syscall.Rmdir(s.dir) // fails if other files remain
	return removed, nil
}
