package api

import (
	"context"
	"io"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
)

// Maintenance is the way to copies of everything the node keeps.
type Maintenance interface {
	// Backup writes a backup to w; with after, of what came since one that was begun then.
	Backup(ctx context.Context, w io.Writer, after time.Time) error
	// Restore brings a backup into the running node. A backup that was cut, or is
	// none, is Invalid. An incremental backup whose base is missing is a Conflict.
	Restore(ctx context.Context, r io.Reader, opts recovery.RestoreOptions) (Restored, error)
}

// Restored says what a restore brought back.
type Restored struct {
	Objects   int `json:"objects"`   // in the backup
	Documents int `json:"documents"` // in the blob store now
	Returned  int `json:"returned"`  // documents the log did not know

	Report *recovery.RestoreReport `json:"report,omitempty"` // what the node kept, and what must be set up again
}

const tarMedia = "application/x-tar"

func (s *Server) maintenanceRoutes() []route {
	return []route{
		{
			method: "POST", path: prefix + "/backup", perm: auth.Maintain, handler: s.backup, long: true, action: "backup",
			summary: "everything the node keeps, as a tar stream", media: tarMedia,
			params: []param{query("after", "only what came since a backup that was begun then, its at in end.json: 2026-12-20T02:00:00Z", openapi3.NewDateTimeSchema())},
		},
		{
			method: "POST", path: prefix + "/restore", perm: auth.Maintain, handler: s.restore, long: true, action: "restore",
			summary: "bring a backup into the running node", upload: tarMedia, answer: Restored{},
			params: []param{
				query("more", "what was saved after this one follows: leave settings and lists as they are until then", openapi3.NewBoolSchema()),
				query("without_base", "accept an incremental backup whose base has not been restored", openapi3.NewBoolSchema()),
			},
		},
	}
}

func (s *Server) backup(c *call) error {
	var after time.Time
	if text := c.Query("after"); text != "" {
		var err error
		if after, err = time.Parse(time.RFC3339Nano, text); err != nil {
			return doc.Errorf(doc.Invalid, "after: write the time as 2026-12-20T02:00:00Z")
		}
	}
	return c.stream(tarMedia, "recto-backup.tar", func(ctx context.Context, w io.Writer) error {
		return s.ports.Maintenance.Backup(ctx, w, after)
	})
}

func (s *Server) restore(c *call) error {
	opts := recovery.RestoreOptions{More: c.QueryBool("more"), WithoutBase: c.QueryBool("without_base")}
	out, err := s.ports.Maintenance.Restore(c.ctx, c.in, opts)
	if out.Report != nil {
		c.detail = out.Report.Summary()
	}
	if opts.WithoutBase {
		c.detail = strings.TrimSuffix("without base; "+c.detail, "; ")
	}
	if err != nil {
		return err
	}
	return c.JSON(out)
}
