package config

import "syscall"

// totalMemory returns the machine's memory in bytes, or unknownMemory.
func totalMemory() uint64 {
	var info syscall.Sysinfo_t
	if syscall.Sysinfo(&info) != nil {
		return unknownMemory
	}
	return uint64(info.Totalram) * uint64(info.Unit)
}
