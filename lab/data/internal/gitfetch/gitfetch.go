// Package gitfetch downloads single files of one commit with the git command, without the history or the other files.
package gitfetch

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// Commit is a commit of a remote repository.
type Commit struct {
	dir   string
	blobs map[string]string // object IDs by path
}

// Open downloads the file names of a commit into a new bare repository in dir, which the caller removes.
func Open(ctx context.Context, dir, url, id string) (*Commit, error) {
	c := &Commit{dir: dir, blobs: map[string]string{}}
	for _, args := range [][]string{
		{"init", "--quiet", "--bare", "--template=", "--object-format=sha1"},
		{"remote", "add", "origin", url},
		{"fetch", "--quiet", "--no-tags", "--filter=blob:none", "--depth=1", "origin", id},
	} {
		if _, err := c.git(ctx, args...); err != nil {
			return nil, err
		}
	}
	tree, err := c.git(ctx, "ls-tree", "-r", "-z", id)
	if err != nil {
		return nil, err
	}
	for entry := range strings.SplitSeq(string(tree), "\x00") {
		header, path, _ := strings.Cut(entry, "\t")
		if _, object, ok := strings.Cut(header, " blob "); ok {
			c.blobs[path] = object
		}
	}
	return c, nil
}

// Prefetch downloads files in one request, where ReadFile would send a request for each. It ignores unknown paths.
func (c *Commit) Prefetch(ctx context.Context, paths []string) error {
	var objects []string
	for _, path := range paths {
		if object, ok := c.blobs[path]; ok {
			objects = append(objects, object)
		}
	}
	if len(objects) == 0 {
		return nil
	}
	_, err := c.git(ctx, append([]string{"fetch", "--quiet", "--no-tags", "--no-write-fetch-head", "--filter=blob:none", "origin"}, objects...)...)
	return err
}

// ReadFile returns a file as it was committed, without converting line endings or running filters.
func (c *Commit) ReadFile(ctx context.Context, path string) ([]byte, error) {
	object, ok := c.blobs[path]
	if !ok {
		return nil, fmt.Errorf("the commit has no file %q", path)
	}
	content, err := c.git(ctx, "cat-file", "blob", object)
	if bytes.HasPrefix(content, []byte("version https://git-lfs.github.com/spec/")) {
		return nil, fmt.Errorf("%q is stored with Git LFS, which is not supported", path)
	}
	return content, err
}

// settings end a transfer that stalls for a minute, and prevent background maintenance. Without negotiation, the server
// does not assume that a client with the commit also has its files.
var settings = []string{
	"-c", "http.lowSpeedLimit=1", "-c", "http.lowSpeedTime=60", "-c", "gc.auto=0", "-c", "maintenance.auto=false",
	"-c", "fetch.negotiationAlgorithm=noop",
}

func (c *Commit) git(ctx context.Context, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "git", slices.Concat([]string{"--git-dir=" + c.dir}, settings, args)...)
	// GitHub requests a password for a repository that no longer exists.
	cmd.Env = append(slices.DeleteFunc(os.Environ(), selectsRepository), "GIT_TERMINAL_PROMPT=0", "GIT_ASKPASS=")
	var messages bytes.Buffer
	cmd.Stderr, cmd.WaitDelay = &messages, 5*time.Second
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("git %s: %w: %s", args[0], err, strings.Join(strings.Fields(messages.String()), " "))
	}
	return out, nil
}

// selectsRepository reports whether an environment entry would direct git to the caller's repository, as in a hook.
func selectsRepository(entry string) bool {
	name, _, _ := strings.Cut(entry, "=")
	return slices.Contains([]string{"GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY", "GIT_INDEX_FILE"}, name)
}
