package floors

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/recto-edge/recto/embedded/durable"
)

// Record replaces the values of the floors in the file at path with the figures in a benchmark's output, and names the
// release. Tolerances and goals stay, and a figure without a floor is ignored.
func Record(path string, output io.Reader, release string) error {
	log, logErr := io.ReadAll(output)
	text, textErr := os.ReadFile(path)
	if err := errors.Join(logErr, textErr); err != nil {
		return err
	}
	figures := map[string]string{}
	for line := range strings.Lines(string(log)) {
		if m := figureLine.FindStringSubmatch(line); m != nil {
			figures[m[1]] = m[2]
		}
	}
	lines, isRecorded := strings.Split(string(text), "\n"), false
	for i, line := range lines {
		m := floorLine.FindStringSubmatch(line)
		if m == nil || figures[m[1]] == "" {
			continue
		}
		nameWidth := strings.Index(line, " "+m[2]+" ")
		lines[i] = strings.TrimSpace(fmt.Sprintf("%-*s %s %-6s %3s%%  %s  %s", nameWidth, m[1], m[2], figures[m[1]], m[4], release, m[6]))
		isRecorded = true
	}
	if !isRecorded {
		return errors.New("nothing was recorded, because the input has no figure with a floor")
	}
	changed := strings.Join(lines, "\n")
	if _, err := parseTable(changed); err != nil {
		return err
	}
	return durable.WriteFile(path, strings.NewReader(changed))
}
