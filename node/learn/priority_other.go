//go:build !linux

package learn

// atLowPriority runs fn at normal priority, because per-thread priority is supported only on Linux.
func atLowPriority(fn func()) { fn() }
