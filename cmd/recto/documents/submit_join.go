package documents

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

const joinUsage = "make one document of the files, in the order given: append, interleave (fronts, then backs) or " +
	"interleave_reversed (the last back comes first); the files of a folder or ZIP file are sorted by name"

// groupUploads returns the files of each upload, and the number of paths that cannot be read. Without join, each file is
// an upload. With join, all files are one upload, or none if any cannot be read.
func groupUploads(s cli.Session, paths []string, join doc.JoinOrder) (uploads [][]string, failed int) {
	if join == "" {
		files, failed := findUploads(paths, s.Err)
		return slices.Collect(slices.Chunk(files, 1)), failed
	}
	var all []string
	for _, path := range paths {
		files, unreadable := findUploads([]string{path}, s.Err)
		slices.SortStableFunc(files, func(a, b string) int { return decode.CompareNames(filepath.ToSlash(a), filepath.ToSlash(b)) })
		all, failed = append(all, files...), failed+unreadable
	}
	if failed > 0 {
		return nil, failed
	}
	return [][]string{all}, 0
}

// submitUpload uploads the files at paths, of which there is one unless join is set. Standard input has the name stdinName.
func submitUpload(
	ctx context.Context, s cli.Session, c *client.Client, paths []string, stdinName string, join doc.JoinOrder, o client.SubmitOptions,
) (doc.Receipt, error) {
	if join == "" {
		return submitFile(ctx, s, c, paths[0], stdinName, o)
	}
	var files []client.JoinedFile
	for _, path := range paths {
		name, f, err := openUpload(s, path, stdinName)
		if err != nil {
			return doc.Receipt{}, err
		}
		defer f.Close()
		files = append(files, client.JoinedFile{Name: name, Content: f})
	}
	return c.SubmitJoined(ctx, files, join, o)
}

// openUpload opens the file at path, or standard input, and returns the name under which it is uploaded.
func openUpload(s cli.Session, path, stdinName string) (name string, f *os.File, err error) {
	if name = filepath.Base(path); path == cli.Stdio {
		name = stdinName
	}
	// Standard input is read before the upload starts, because a node does not wait for a slow source such as a scanner.
	if err := s.InputPath(&path); err != nil {
		return "", nil, err
	}
	f, err = os.Open(path)
	return name, f, err
}
