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
func empty(b []byte) { _ = syscall.Madvise(b, syscall.MADV_DONTNEED) }

// release unmaps b.
func release(b []byte) { _ = syscall.Munmap(b) }

// keep copies the start of b to an anonymous file and maps that file over b, copy-on-write, so that discarding modified
// pages restores the saved content. It returns the number of bytes mapped, or 0 on failure. The mapping ends at the
// boundary of a huge page if possible: the start of the heap would otherwise be faulted in with hundreds of small pages.
func keep(b []byte) int {
	const hugePage = 2 << 20
	if rest := int((uintptr(unsafe.Pointer(&b[0])) + uintptr(len(b))) % hugePage); rest < len(b) {
		b = b[:len(b)-rest]
	}
	fd, err := unix.MemfdCreate("recto-kept", unix.MFD_CLOEXEC)
	if err != nil {
		return 0
	}
	defer unix.Close(fd)
	for done := 0; done < len(b); {
		n, err := unix.Write(fd, b[done:])
		if err != nil {
			return 0
		}
		done += n
	}
	_, err = unix.MmapPtr(fd, 0, unsafe.Pointer(&b[0]), uintptr(len(b)), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_FIXED)
	if err != nil {
		return 0
	}
	return len(b)
}
