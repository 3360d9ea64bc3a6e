package documents

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/export/files"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// nameUsage describes the flag --name.
const nameUsage = "pattern of the file names, with {date}, {supplier}, {number}, {type}, {id}, {file} or any field, such as {due_date}; / starts a subfolder"

// filesOutcome is the result of an export of PDF, text or Markdown files.
type filesOutcome struct {
	Path    string         `json:"file"`
	Files   int            `json:"files"`
	Omitted []fileOmission `json:"omitted"`
	Notes   []fileOmission `json:"notes,omitempty"`
}

// fileOmission is a document that an export of files left out, or an exported file with a note.
type fileOmission struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Reason string `json:"reason"`
}

// exportFiles saves one file for each selected document in the folder or ZIP file at path. It lists the documents that
// are left out, and then fails unless skip is set.
func exportFiles(ctx context.Context, s cli.Session, c *client.Client, request client.FileExport, path string, skip bool) error {
	if formatOfPath(path) != "" {
		return s.UsageError("--format " + request.Format + " writes one file for each document: name a folder or a ZIP file")
	}
	request.Archive = "tar"
	in, err := c.ExportFiles(ctx, request)
	if err != nil {
		return err
	}
	defer in.Close()
	outcome := filesOutcome{Path: path, Omitted: []fileOmission{}}
	if path == cli.Stdio || strings.EqualFold(filepath.Ext(path), ".zip") {
		err = outcome.saveZIP(s, in)
	} else {
		err = outcome.saveFolder(in)
	}
	if err != nil {
		return err
	}
	for _, o := range outcome.Notes {
		_, _ = terminal.Fprintf(s.Err, "%s: note: %s\n", o.Name, o.Reason)
	}
	for _, o := range outcome.Omitted {
		_, _ = terminal.Fprintf(s.Err, "Left out %s (%s): %s\n", o.Name, o.ID, o.Reason)
	}
	if err := s.Report(outcome, "Exported %s.\n", cli.Plural(outcome.Files, "file")); err != nil || skip || len(outcome.Omitted) == 0 {
		return err
	}
	return fmt.Errorf("%s could not be exported: narrow the selection, or add --skip to accept that", cli.Plural(len(outcome.Omitted), "document"))
}

// saveZIP converts the tar archive in to a ZIP file at o.Path.
func (o *filesOutcome) saveZIP(s cli.Session, in io.Reader) error {
	write := func(w io.Writer) error {
		archive := files.NewZIP(w)
		if err := o.unpack(in, archive.Add); err != nil {
			return err
		}
		return archive.Close()
	}
	if o.Path != cli.Stdio {
		return cli.SaveFile(o.Path, 0o640, write)
	}
	out, err := s.Stdout(cli.Binary)
	if err != nil {
		return err
	}
	return write(out)
}

// saveFolder unpacks the documents of the tar archive in into the folder o.Path.
func (o *filesOutcome) saveFolder(in io.Reader) error {
	folder, err := openOutputFolder(o.Path)
	if err != nil {
		return err
	}
	defer folder.close()
	return o.unpack(in, func(e files.Entry, content io.Reader) error {
		if e.Name == files.ReportName || e.Name == files.NotesName { // it would outlive the next export into this folder
			return nil
		}
		staged, err := folder.stage(func(w io.Writer) error {
			_, err := io.Copy(w, content)
			return err
		})
		if err == nil {
			_, err = folder.save(staged, e.Name)
		}
		return err
	})
}

// unpack calls add for each file of the tar archive in, counts the documents and reads the report.
func (o *filesOutcome) unpack(in io.Reader, add func(files.Entry, io.Reader) error) error {
	for archive := tar.NewReader(in); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = o.addEntry(files.Entry{Name: header.Name, Size: header.Size, Modified: header.ModTime}, archive, add)
		}
		if err != nil {
			return fmt.Errorf("the export is incomplete: %w", err)
		}
	}
}

func (o *filesOutcome) addEntry(e files.Entry, content io.Reader, add func(files.Entry, io.Reader) error) error {
	list := map[string]*[]fileOmission{files.ReportName: &o.Omitted, files.NotesName: &o.Notes}[e.Name]
	if list == nil {
		o.Files++
		return add(e, content)
	}
	report, err := io.ReadAll(content)
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(report)) {
		id, rest, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		name, reason, _ := strings.Cut(rest, "\t")
		*list = append(*list, fileOmission{id, name, reason})
	}
	return add(e, strings.NewReader(string(report)))
}
