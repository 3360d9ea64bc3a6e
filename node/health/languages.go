package health

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// LanguageFacts describes a node's languages that need Tesseract.
type LanguageFacts struct {
	Configured []string `json:"configured,omitempty"` // codes of those in use
	Missing    []string `json:"missing,omitempty"`    // those of Configured that the node cannot read
	Packages   []string `json:"packages,omitempty"`   // the Debian packages that provide Missing

	InUse []string `json:"in_use,omitempty"` // all languages, including the built-in ones
	// FollowsSetting is always set; some nodes display a node that does not declare it as outdated.
	FollowsSetting bool `json:"follows_setting,omitempty"`
}

// checkLanguages reports the nodes and remote workers that cannot read a language that any node has configured. Nodes that
// are starting are skipped.
func (l *problemList) checkLanguages(f Facts) {
	nodes := slices.DeleteFunc(slices.Clone(f.Cluster.Members), func(n doc.Node) bool {
		return !n.Up || n.State == doc.MemberRemoved || f.Nodes[n.ID].Languages == nil
	})
	var wanted []string
	for _, node := range nodes {
		wanted = append(wanted, f.Nodes[node.ID].Languages.Configured...)
	}
	wanted = slices.Compact(slices.Sorted(slices.Values(wanted)))
	for _, node := range nodes {
		own := f.Nodes[node.ID].Languages
		if len(own.Missing) > 0 {
			l.add(Languages, Warning, "language_missing", &node, "%s cannot read scans in some configured languages (%s): "+
				"install these packages on that node, and reprocess the scans that wait: %s", node.Name, strings.Join(own.Missing, ", "), strings.Join(own.Packages, " "))
		}
		if absent := slices.DeleteFunc(slices.Clone(wanted), func(code string) bool { return slices.Contains(own.Configured, code) }); len(absent) > 0 {
			l.add(Languages, Warning, "languages_differ", &node, "%s does not read scans in languages that other nodes have configured (%s): "+
				"save the languages under Settings, OCR languages.",
				node.Name, strings.Join(absent, ", "))
		}
	}
	for _, worker := range f.Cluster.Workers {
		if worker.MissingPackages != "" {
			l.add(Languages, Warning, "worker_language_missing", nil, "The remote worker %s cannot read scans in some configured languages: "+
				"install these packages on that machine: %s", worker.Name, worker.MissingPackages).ID += worker.Name
		}
	}
}
