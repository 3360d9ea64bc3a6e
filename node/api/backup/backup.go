// Package backup serves the API routes that download a backup and restore one into a running node.
package backup

import (
	"context"
	"io"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
)

// server holds the services that the handlers of Routes call.
type server struct {
	ports api.Ports
}

// Routes returns the backup and restore routes.
func Routes(ports api.Ports) []api.Route {
	s := &server{ports: ports}
	return s.maintenanceRoutes()
}

const tarMedia = "application/x-tar"

// maintenanceRoutes returns the API routes that download and restore a backup.
func (s *server) maintenanceRoutes() []api.Route {
	return []api.Route{
		{
			Method: "POST", Path: api.Prefix + "/backup", Perm: auth.Maintain, Handle: s.backup, Long: true, Action: "backup",
			Summary: "Download a backup", Media: tarMedia,
			Query: []api.Query{{Name: "after", About: "Makes the backup incremental: the start time of the previous backup, which is at in its end.json.", Schema: openapi3.NewDateTimeSchema()}},
		},
		{
			Method: "POST", Path: api.Prefix + "/restore", Perm: auth.Maintain, Handle: s.restore, Long: true, Action: "restore",
			Summary: "Restore a backup", Upload: tarMedia, Answer: api.Restored{},
			Query: []api.Query{
				{Name: "more", About: "If true, a later incremental backup will follow, so only objects are restored and settings are left unchanged.", Schema: openapi3.NewBoolSchema()},
				{Name: "without_base", About: "If true, an incremental backup is accepted although its base has not been restored.", Schema: openapi3.NewBoolSchema()},
			},
		},
	}
}

// backup streams a backup as a tar file. The query parameter "after", a timestamp, makes the backup incremental.
func (s *server) backup(c *api.Request) error {
	var after time.Time
	if text := c.Query("after"); text != "" {
		var err error
		if after, err = time.Parse(time.RFC3339Nano, text); err != nil {
			return doc.Errorf(doc.Invalid, "after: write the time as 2026-12-20T02:00:00Z")
		}
	}
	return c.Stream(tarMedia, "recto-backup.tar", func(ctx context.Context, w io.Writer) error {
		return s.ports.Maintenance.Backup(ctx, w, after)
	})
}

// restore restores the backup in the request body and responds with a JSON report.
func (s *server) restore(c *api.Request) error {
	opts := recovery.RestoreOptions{More: c.QueryBool("more"), WithoutBase: c.QueryBool("without_base")}
	out, err := s.ports.Maintenance.Restore(c.Context(), c.Body(), opts)
	detail := ""
	if out.Report != nil {
		detail = out.Report.Summary()
	}
	if opts.WithoutBase {
		detail = strings.TrimSuffix("without base; "+detail, "; ")
	}
	c.SetAuditDetail(detail)
	if err != nil {
		return err
	}
	return c.JSON(out)
}
