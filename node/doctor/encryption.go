package doctor

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/node/config"
)

// lookEncryption says whether the disk of the data folder is encrypted, as far as Linux tells.
func lookEncryption(cfg config.Config, say sayFunc) {
	dir, err := filepath.Abs(cfg.Data)
	if err != nil {
		return
	}
	device := deviceOf(dir)
	switch {
	case device == "":
		say("encryption", Good, "this system does not tell whether the disk of %s is encrypted", dir)
	case encrypted(device):
		say("encryption", Good, "the disk of %s is encrypted", dir)
	default:
		say("encryption", Warn, "the disk of %s is not encrypted: who takes it away can read all documents", dir)
	}
}

// deviceOf gives the folder of /sys that describes the block device on which dir lies, or "".
func deviceOf(dir string) string {
	f, err := os.Open("/proc/self/mountinfo")
	if err != nil {
		return ""
	}
	defer f.Close()
	source := sourceOf(f, dir)
	var s syscall.Stat_t
	if !strings.HasPrefix(source, "/dev/") || syscall.Stat(source, &s) != nil {
		return ""
	}
	major, minor := s.Rdev>>8&0xfff, s.Rdev&0xff|s.Rdev>>12&0xfff00
	found, err := filepath.EvalSymlinks(fmt.Sprintf("/sys/dev/block/%d:%d", major, minor))
	if err != nil {
		return ""
	}
	return found
}

// sourceOf gives what is mounted where dir really lies, by a table in the form of mountinfo.
func sourceOf(mounts io.Reader, dir string) (source string) {
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		dir = target
	}
	longest := -1
	for lines := bufio.NewScanner(mounts); lines.Scan(); {
		before, after, ok := strings.Cut(lines.Text(), " - ")
		mount, what := strings.Fields(before), strings.Fields(after)
		if !ok || len(mount) < 5 || len(what) < 2 {
			continue
		}
		at := strings.ReplaceAll(strings.TrimSuffix(mount[4], "/"), `\040`, " ")
		if len(at) >= longest && (dir == at || strings.HasPrefix(dir, at+"/")) { // a later one covers an earlier one
			longest, source = len(at), what[1]
		}
	}
	return source
}

// encrypted says whether dm-crypt (LUKS) stands anywhere between a device and its disks.
func encrypted(device string) bool {
	if uuid, err := os.ReadFile(filepath.Join(device, "dm", "uuid")); err == nil && strings.HasPrefix(string(uuid), "CRYPT-") {
		return true
	}
	below, err := filepath.Glob(filepath.Join(device, "slaves", "*"))
	if err != nil || len(below) == 0 {
		return false
	}
	for _, b := range below {
		if at, err := filepath.EvalSymlinks(b); err != nil || !encrypted(at) {
			return false
		}
	}
	return true
}
