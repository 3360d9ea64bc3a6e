package datadir

import (
	"errors"
	"os"
	"syscall"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

func TestRestoreOwner(t *testing.T) {
	testenv.Root(t)
	const service = 61234
	t.Chdir(t.TempDir())
	err := errors.Join(
		os.MkdirAll("private/broker", 0o700), os.Chown("private", service, service), os.Symlink("private", "data"),
		os.WriteFile("private/broker/log", nil, 0o600), os.WriteFile("outside", nil, 0o600),
		os.Symlink("../outside", "private/symlink"), os.Link("outside", "private/hardlink"),
	)
	if err = errors.Join(err, RestoreOwner("data")); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]uint32{"data/broker": service, "data/broker/log": service, "outside": 0} {
		var stat syscall.Stat_t
		if err := syscall.Stat(name, &stat); err != nil || stat.Uid != want {
			t.Errorf("%s belongs to user %d, want %d (%v)", name, stat.Uid, want, err)
		}
	}
}
