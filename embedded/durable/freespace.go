package durable

import (
	"fmt"
	"syscall"
)

// BytesPerInode is the free space that each free inode counts for. Most file systems are created with one inode
// per 16 KiB, so small files exhaust the inodes long before the bytes.
const BytesPerInode = 16 << 10

// FreeBytesAndInodes returns the free bytes and free inodes of the file system that holds dir. files is -1 if the
// file system has no inode limit.
func FreeBytesAndInodes(dir string) (bytes, files int64, err error) {
	var st syscall.Statfs_t
	if err := syscall.Statfs(dir, &st); err != nil {
		return 0, 0, fmt.Errorf("query free space: %w", err)
	}
	files = -1
	if st.Files > 0 {
		files = int64(st.Ffree)
	}
	return int64(st.Bavail) * int64(st.Bsize), files, nil
}

// FreeBytes returns the number of bytes that can still be written to the file system that holds dir. Running out of
// inodes also fills a disk, so the result is at most BytesPerInode for each free inode.
func FreeBytes(dir string) (int64, error) {
	bytes, files, err := FreeBytesAndInodes(dir)
	if err == nil && files >= 0 {
		bytes = min(bytes, files*BytesPerInode)
	}
	return bytes, err
}
