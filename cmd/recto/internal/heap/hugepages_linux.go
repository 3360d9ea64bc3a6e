package heap

import "golang.org/x/sys/unix"

// requestHugePages asks the kernel to back b with huge pages. A refusal only costs time.
func requestHugePages(b []byte) { _ = unix.Madvise(b, unix.MADV_HUGEPAGE) }
