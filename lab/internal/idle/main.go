// Command idle fails if other programs use the processors. A timed benchmark runs it first, because a busy machine can
// double even CPU times.
package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"
)

const (
	interval       = 3 * time.Second
	ticksPerSecond = 100 // USER_HZ, the unit of /proc/stat
	maxBusyCores   = 0.5
)

func main() {
	before, firstErr := os.ReadFile("/proc/stat")
	time.Sleep(interval)
	after, secondErr := os.ReadFile("/proc/stat")
	if err := errors.Join(firstErr, secondErr, checkIdle(string(before), string(after))); err != nil {
		fmt.Fprintln(os.Stderr, "The benchmark cannot measure time:", err)
		os.Exit(1)
	}
}

// checkIdle compares the contents of /proc/stat before and after the interval.
func checkIdle(before, after string) error {
	first, firstErr := countBusyTicks(before)
	second, secondErr := countBusyTicks(after)
	if err := errors.Join(firstErr, secondErr); err != nil {
		return fmt.Errorf("parse /proc/stat: %w", err)
	}
	if cores := (second - first) / ticksPerSecond / interval.Seconds(); cores > maxBusyCores {
		return fmt.Errorf("other programs use %.1f cores, and the limit is %.1f; stop them, and run it again", cores, maxBusyCores)
	}
	return nil
}

// countBusyTicks returns the time that all processors have worked, or have lost to other virtual machines.
func countBusyTicks(stat string) (float64, error) {
	var user, nice, system, idle, iowait, irq, softIRQ, steal float64
	_, err := fmt.Sscan(strings.TrimPrefix(stat, "cpu "), &user, &nice, &system, &idle, &iowait, &irq, &softIRQ, &steal)
	return user + nice + system + irq + softIRQ + steal, err
}
