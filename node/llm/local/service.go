package local

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"text/template"

	"github.com/recto-edge/recto/embedded/durable"
)

// ServiceName is the name of the systemd service that runs llama-server.
const ServiceName = "recto-llm"

//go:embed recto-llm.service.tmpl
var unitText string

var unitTemplate = template.Must(template.New(ServiceName).Parse(unitText))

// hiddenDirs are the folders that the unit's sandbox hides from the service.
var hiddenDirs = []string{"/home", "/root", "/run/user", "/tmp", "/var/tmp", "/etc/recto"}

// Service manages the systemd service that runs llama-server.
type Service struct {
	// Root is the root folder of the system that gets the service. Empty means the running system. In any other
	// system, the service is enabled but not started.
	Root string
}

// CanManageServices reports whether systemd is running and this process has root privileges.
func CanManageServices() bool {
	_, err := os.Stat("/run/systemd/system")
	return err == nil && os.Geteuid() == 0
}

// UnitPath returns the location of the unit file.
func (s Service) UnitPath() string {
	return filepath.Join(s.Root, "/etc/systemd/system", ServiceName+".service")
}

// CheckAccess returns an error if the service would be unable to read the file at the absolute path. It ignores the
// parts of the path that do not exist yet.
func (s Service) CheckAccess(path string) error {
	paths := []string{path}
	if target, err := filepath.EvalSymlinks(path); err == nil && s.Root == "" {
		paths = append(paths, target)
	}
	for _, p := range paths {
		for _, dir := range hiddenDirs {
			if strings.HasPrefix(p, dir+"/") {
				return fmt.Errorf("the service cannot read %s, because its sandbox hides %s: use a folder below /opt or /var/lib, or add --no-service", p, dir)
			}
		}
		// The file must be readable by others, and each folder above it searchable.
		for needed := fs.FileMode(0o004); p != filepath.Dir(p); p, needed = filepath.Dir(p), 0o001 {
			if info, err := os.Stat(filepath.Join(s.Root, p)); err == nil && info.Mode()&needed == 0 {
				return fmt.Errorf("the service cannot read %s, because it runs as a user of its own: run chmod o+rX %s", path, p)
			}
		}
	}
	return nil
}

// Install writes the unit for server, enables it and starts it. A running service is restarted only if the unit has
// changed.
func (s Service) Install(ctx context.Context, server Server) error {
	changed, err := s.writeUnit(server)
	if err != nil {
		return fmt.Errorf("write %s: %w", s.UnitPath(), err)
	}
	if s.Root != "" {
		return systemctl(ctx, "--root", s.Root, "enable", ServiceName)
	}
	return activate(ctx, changed)
}

// activate loads, enables and starts the unit in the running system.
func activate(ctx context.Context, restart bool) error {
	start := "start"
	if restart {
		start = "restart"
	}
	for _, arguments := range [][]string{{"daemon-reload"}, {"enable", ServiceName}, {start, ServiceName}} {
		if err := systemctl(ctx, arguments...); err != nil {
			return fmt.Errorf("%w: see journalctl -u %s", err, ServiceName)
		}
	}
	return nil
}

// writeUnit writes the unit file for server, and reports whether its content has changed.
func (s Service) writeUnit(server Server) (changed bool, err error) {
	unit, err := renderUnit(server)
	if err != nil {
		return false, err
	}
	if current, _ := os.ReadFile(s.UnitPath()); bytes.Equal(current, unit) {
		return false, nil
	}
	dir := filepath.Dir(s.UnitPath())
	if err := makePublicDir(dir); err != nil {
		return false, err
	}
	pending, err := durable.Begin(dir)
	if err != nil {
		return false, err
	}
	defer pending.Discard()
	if _, err := pending.Write(unit); err != nil {
		return false, err
	}
	return true, commitPublic(pending, s.UnitPath())
}

// CheckRunning returns an error unless the service is running.
func (s Service) CheckRunning(ctx context.Context) error {
	if systemctl(ctx, "is-active", "--quiet", ServiceName) != nil {
		return fmt.Errorf("the service %s has stopped: see journalctl -u %[1]s for the cause", ServiceName)
	}
	return nil
}

// Remove stops and disables the service and deletes its unit. It reports whether the service was installed.
func (s Service) Remove(ctx context.Context) (bool, error) {
	if _, err := os.Stat(s.UnitPath()); errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	disable := []string{"disable", "--now", ServiceName}
	if s.Root != "" {
		disable = []string{"--root", s.Root, "disable", ServiceName}
	}
	if err := systemctl(ctx, disable...); err != nil {
		return true, err
	}
	if err := durable.Remove(s.UnitPath()); err != nil || s.Root != "" {
		return true, err
	}
	return true, systemctl(ctx, "daemon-reload")
}

func systemctl(ctx context.Context, arguments ...string) error {
	output, err := exec.CommandContext(ctx, "systemctl", arguments...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("systemctl %s failed (%w): %s", strings.Join(arguments, " "), err, bytes.TrimSpace(output))
	}
	return nil
}

var plainWord = regexp.MustCompile(`^[\w./=-]+$`)

// renderUnit returns the unit file that runs server.
func renderUnit(server Server) ([]byte, error) {
	words := append([]string{server.Program}, server.arguments(loopback)...)
	for i, word := range words {
		if !plainWord.MatchString(word) { // systemd reads Go's escapes, but also expands % and $
			words[i] = strings.NewReplacer("%", "%%", "$", "$$").Replace(strconv.Quote(word))
		}
	}
	var unit bytes.Buffer
	err := unitTemplate.Execute(&unit, map[string]any{"Command": strings.Join(words, " "), "Niceness": niceness})
	return unit.Bytes(), err
}
