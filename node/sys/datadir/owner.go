package datadir

import (
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// RestoreOwner gives the files that root created in dir to the owner of dir. A maintenance command that root runs
// calls it last, because the node's own user could not open those files. It does nothing for any other user.
func RestoreOwner(dir string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	if err := chownRootFiles(dir); err != nil {
		return fmt.Errorf("give the files in %s back to the folder's owner: %w; run chown -R before you start the node", dir, err)
	}
	return nil
}

// chownRootFiles changes the owner of root's files and folders below dir to the owner of dir. It skips symbolic
// links and files with several hard links, which may lead to files outside dir.
func chownRootFiles(dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	top, err := root.Stat(".")
	if err != nil {
		return err
	}
	owner, ok := top.Sys().(*syscall.Stat_t)
	if !ok || owner.Uid == 0 {
		return nil
	}
	return fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := root.Lstat(name)
		if err != nil {
			return err
		}
		stat, ok := info.Sys().(*syscall.Stat_t)
		if ok && stat.Uid == 0 && (info.IsDir() || info.Mode().IsRegular() && stat.Nlink == 1) {
			return root.Lchown(name, int(owner.Uid), int(owner.Gid))
		}
		return nil
	})
}
