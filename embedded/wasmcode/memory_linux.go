package wasmcode

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// reserve maps size bytes of anonymous memory without reserving swap space. It returns nil on failure.
func reserve(size uint64) []byte {
	b, err := syscall.Mmap(-1, 0, int(size), syscall.PROT_READ|syscall.PROT_WRITE,
		syscall.MAP_ANON|syscall.MAP_PRIVATE|syscall.MAP_NORESERVE)
	if err != nil {
		return nil
	}
	// The memory is emptied after each document. With small pages, faulting it in again takes a tenth of PDFium's time.
	_ = unix.Madvise(b, unix.MADV_HUGEPAGE)
	return b
}

// empty returns the pages of b to the kernel and keeps the mapping.
func empty(b []byte) {
	if b != nil {
		_ = syscall.Madvise(b, syscall.MADV_DONTNEED)
	}
}

// release unmaps b.
func release(b []byte) { _ = syscall.Munmap(b) }

// keep copies b to an anonymous file and maps that file over b, copy-on-write, so that discarding modified pages
// restores the saved content. It reports whether it succeeded.
func keep(b []byte) bool {
	fd, err := unix.MemfdCreate("recto-kept", unix.MFD_CLOEXEC)
	if err != nil {
		return false
	}
	defer unix.Close(fd)
	for done := 0; done < len(b); {
		n, err := unix.Write(fd, b[done:])
		if err != nil {
			return false
		}
		done += n
	}
	_, err = unix.MmapPtr(fd, 0, unsafe.Pointer(&b[0]), uintptr(len(b)), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_FIXED)
	return err == nil
}
