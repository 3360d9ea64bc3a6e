// Package container recognises what a container engine has set up for this process.
package container

import (
	"os"
	"path"
	"strings"
)

// IsID reports whether hostName is a container ID: 12 lower-case hexadecimal digits. Docker and Podman use the ID as
// the default host name, which therefore changes whenever the container is recreated.
func IsID(hostName string) bool {
	return len(hostName) == 12 && strings.Trim(hostName, "0123456789abcdef") == ""
}

// MainCommand returns the recto command that the container's first process runs, such as "up" or "worker". It
// returns "" if that process runs another program.
func MainCommand() string {
	cmdline, _ := os.ReadFile("/proc/1/cmdline") // an unreadable process counts as another program
	return parseCommand(string(cmdline))
}

// parseCommand returns the argument after the program recto in cmdline, whose arguments are separated by NUL.
// Earlier arguments belong to an init process, such as that of "docker run --init".
func parseCommand(cmdline string) string {
	args := strings.Split(cmdline, "\x00")
	for i, arg := range args[:len(args)-1] {
		if path.Base(arg) == "recto" {
			return args[i+1]
		}
	}
	return ""
}
