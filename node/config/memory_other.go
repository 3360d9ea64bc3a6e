//go:build !linux

package config

// totalMemory returns unknownMemory, because nodes run only on Linux.
func totalMemory() uint64 { return unknownMemory }
