//go:build !linux

package reader

func requestHugePages([]byte) {}
