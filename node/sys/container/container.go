// Package container recognises what a container engine has set up for this process.
package container

import (
	"os"
	"path"
	"slices"
	"strings"
)

// IsID reports whether hostName is a container ID: 12 lower-case hexadecimal digits. Docker and Podman use the ID as
// the default host name, which therefore changes whenever the container is recreated.
func IsID(hostName string) bool {
	return len(hostName) == 12 && strings.Trim(hostName, "0123456789abcdef") == ""
}

// RunsCommand reports whether the container's first process runs the given recto command, such as "nodes worker".
func RunsCommand(command string) bool {
	cmdline, _ := os.ReadFile("/proc/1/cmdline") // an unreadable process counts as another program
	return hasCommand(string(cmdline), command)
}

// hasCommand reports whether the words of command follow the program recto in cmdline, whose arguments are separated
// by NUL. Earlier arguments belong to an init process, such as that of "docker run --init".
func hasCommand(cmdline, command string) bool {
	args, words := strings.Split(cmdline, "\x00"), strings.Fields(command)
	start := 1 + slices.IndexFunc(args, func(arg string) bool { return path.Base(arg) == "recto" })
	end := start + len(words)
	return start > 0 && end <= len(args) && slices.Equal(args[start:end], words)
}
