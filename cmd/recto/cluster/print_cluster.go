package cluster

import (
	"fmt"
	"io"
	"math"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// printCluster prints the members, what is wrong, and what is being done.
func printCluster(out io.Writer, v doc.ClusterView) error {
	names := map[string]string{}
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "NAME\tSTATE\tROLE\tUP\tVERSION\tDISK\tWORK\tLOG\tADDRESS\tID\t")
	gone := 0
	for _, m := range v.Members {
		names[m.ID] = m.Name
		if m.State == doc.MemberRemoved {
			gone++
			continue
		}
		name := m.Name
		if m.ID == v.Self {
			name += " *"
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t\n", name, m.State, m.Role, upText(m), m.Version, diskText(m), workText(m), logText(m), m.Peer, m.ID)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, m := range v.Members {
		if m.State != doc.MemberRemoved {
			printMember(out, m)
		}
	}
	for _, x := range v.Workers {
		terminal.Fprintf(out, "worker %s: %d of %d busy, version %s\n", x.Name, x.Busy, x.Slots, x.Version)
	}
	fmt.Fprintln(out)
	for _, a := range v.Alarms {
		who := a.Member
		if name, ok := names[who]; ok {
			who = name
		}
		if who != "" {
			who = " " + who
		}
		terminal.Fprintf(out, "%s%s: %s\n", a.Severity, who, a.Text)
	}
	terminal.Fprintf(out, "log: %d of %d copies, %s\n", health.ReachableLogCopies(v), v.Log.Want, map[bool]string{true: "writable", false: "CANNOT BE WRITTEN"}[v.Log.Works])
	if v.Copies.Kind == "files" {
		fmt.Fprintf(out, "files: %s of each required, %d waiting to be copied or compared, %d repaired\n", cli.Plural(v.Copies.Want, "copy"), v.Copies.Due, v.Copies.Healed)
		if !v.Copies.Whole && len(v.Steps) == 0 {
			fmt.Fprintln(out, v.Copies.Progress())
		}
	}
	if gone > 0 {
		terminal.Fprintf(out, "%s removed and barred from rejoining\n", cli.Plural(gone, "node"))
	}
	if v.LevelUp > v.Level {
		fmt.Fprintln(out, "an upgrade is pending: recto nodes upgrade finalise enables its features permanently")
	}
	for _, text := range []string{v.Goal, v.Advice} {
		if text != "" {
			fmt.Fprintln(out, text)
		}
	}
	for _, step := range v.Steps {
		terminal.Fprintf(out, "  %s%s\n", step.Text, stepText(step))
	}
	return nil
}

// printMember prints what does not fit the table and somebody should know.
func printMember(out io.Writer, m doc.Node) {
	for _, missing := range m.Missing {
		terminal.Fprintf(out, "  %s is not ready: %s\n", m.Name, missing)
	}
	if math.Abs(m.ClockSkew) >= 0.5 {
		terminal.Fprintf(out, "  %s: its clock is off by %+.1f s\n", m.Name, m.ClockSkew)
	}
	if m.Note != "" {
		terminal.Fprintf(out, "  %s: %s\n", m.Name, m.Note)
	}
}

func stepText(s doc.ClusterStep) string {
	switch {
	case s.Error != "":
		return ": " + s.Error
	case s.Done >= 0:
		return fmt.Sprintf(" (%.0f %%)", s.Done*100)
	}
	return ""
}

func upText(m doc.Node) string {
	switch {
	case m.Up && m.Ready && m.Behind != "":
		return "catching up"
	case m.Up && m.Ready:
		return "up"
	case m.Up:
		return "not ready"
	case m.SeenAt.IsZero():
		return "down"
	}
	return "down since " + m.SeenAt.Local().Format(time.DateTime)
}

func diskText(m doc.Node) string {
	if m.DiskUsed+m.DiskFree <= 0 {
		return "-"
	}
	return fmt.Sprintf("%.0f%% of %.0f GB", 100*float64(m.DiskUsed)/float64(m.DiskUsed+m.DiskFree), float64(m.DiskUsed+m.DiskFree)/1e9)
}

func workText(m doc.Node) string {
	if !m.Up {
		return "-"
	}
	return fmt.Sprintf("%d/%d", m.Busy, m.Workers)
}

func logText(m doc.Node) string {
	switch {
	case m.LogBehind > 0:
		return fmt.Sprintf("%d behind", m.LogBehind)
	case !m.Up:
		return "-"
	case m.LogCopy:
		return "whole"
	}
	return "none"
}
