package node

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect/folders"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/store/setting"
)

// kindConfiguredFolders holds the paths of the folders in each node's configuration file, by node ID. A rule for such a
// folder must stay valid on the other nodes, even while that node is down.
const kindConfiguredFolders = "configured_folders"

const (
	folderSourcePrefix = doc.KindFolder + ":"
	// sourceLookupTimeout limits the search for the deliveries of a document.
	sourceLookupTimeout = 10 * time.Second
	// sourceCountLifetime is how long the node remembers whether a removed source has documents.
	sourceCountLifetime = time.Minute
)

// selectors returns the types and sources that settings may name.
func (n *Node) selectors() selector.Catalogue {
	return selector.Catalogue{
		Types: n.types.List, Names: n.sourceNames, HasDocuments: n.hasDocumentsFrom,
		Sources: func() []string { return append(n.inputSources(), n.auth.Sources()...) },
	}
}

// inputSources returns the buckets, mailboxes and folders as sources, sorted. It includes those that are paused.
func (n *Node) inputSources() (sources []string) {
	for _, kind := range []string{doc.KindBucket, "mailbox"} {
		for name := range n.secrets.List(kind) {
			sources = append(sources, kind+":"+name)
		}
	}
	paths := n.configuredFolders()
	for _, m := range n.members.Control().Members() {
		if m.ID != n.id.Node && m.State != cluster.Removed {
			published, _ := n.publishedFolders(m.ID).Lookup()
			paths = append(paths, published...)
		}
	}
	for _, f := range folders.All(n.secrets) {
		paths = append(paths, f.DisplayAddress())
	}
	for _, path := range paths {
		sources = append(sources, folderSourcePrefix+path)
	}
	slices.Sort(sources)
	return slices.Compact(sources)
}

func (n *Node) configuredFolders() (paths []string) {
	for _, f := range n.cfg.Folder {
		paths = append(paths, f.Path)
	}
	return paths
}

func (n *Node) publishedFolders(nodeID string) setting.Setting[[]string] {
	return setting.New[[]string](n.members.State(), kindConfiguredFolders, nodeID)
}

// publishFolders stores the paths of this node's configured folders for the other nodes.
func (n *Node) publishFolders(ctx context.Context) error {
	stored := n.publishedFolders(n.id.Node)
	if published, _ := stored.Lookup(); slices.Equal(published, n.configuredFolders()) {
		return nil
	}
	return stored.Set(ctx, n.configuredFolders())
}

// sourceNames implements selector.Catalogue.Names.
func (n *Node) sourceNames(source string) (names []string) {
	path, isFolder := strings.CutPrefix(source, folderSourcePrefix)
	if !isFolder {
		return []string{source}
	}
	for _, p := range folders.PathsOf(n.secrets, path) {
		names = append(names, folderSourcePrefix+p)
	}
	return names
}

// sourceCount is whether a source had stored documents at some time.
type sourceCount struct {
	hasDocuments bool
	at           time.Time
}

// hasDocumentsFrom implements selector.Catalogue.HasDocuments. Health checks repeat the search, which reads the whole index.
func (n *Node) hasDocumentsFrom(ctx context.Context, source string) bool {
	if known, ok := n.sourceCounts.Load(source); ok && time.Since(known.(sourceCount).at) < sourceCountLifetime {
		return known.(sourceCount).hasDocuments
	}
	found, err := n.record.List(accessscope.NewContext(ctx, accessscope.Scope{Sources: []string{source}}), doc.Query{Limit: 1})
	if err != nil || !n.record.IsIndexComplete() {
		return true // not known to be missing
	}
	n.sourceCounts.Store(source, sourceCount{len(found.Documents) > 0, time.Now()})
	return len(found.Documents) > 0
}

// documentSources implements service.Config.Sources.
func (n *Node) documentSources(a doc.Arrival) []doc.DocumentSource {
	ctx, cancel := context.WithTimeout(context.Background(), sourceLookupTimeout)
	defer cancel()
	all, err := n.record.Sources(ctx, a)
	for i, names := range all {
		for _, name := range names {
			all[i] = append(all[i], n.sourceNames(name)...)
		}
	}
	if err != nil {
		n.log.Warn("cannot look up the sources of a document; the restrictions of all sources apply", "id", a.ID, "error", err)
		all = append(all, nil)
	}
	return all
}

// findRuleForSource returns a rule of the language models that names source.
func (n *Node) findRuleForSource(source string) (rule string, found bool) {
	settings, _ := n.gate.Settings().Get() // the gate reports settings that cannot be read
	for _, r := range egress.Selectors(settings) {
		if slices.ContainsFunc(n.sourceNames(source), func(name string) bool { return doc.IsFromSource(r.Source, name) }) {
			return r.String(), true
		}
	}
	return "", false
}

// checkConnectionRemoval implements connect.Site.CheckRemoval.
func (n *Node) checkConnectionRemoval(kind, name string) error {
	source := kind + ":" + name
	if f, ok := folders.All(n.secrets)[name]; ok && kind == folders.Kind.Name {
		source = folderSourcePrefix + f.DisplayAddress()
	}
	if rule, found := n.findRuleForSource(source); found && slices.Contains(n.inputSources(), source) {
		return doc.Errorf(doc.Conflict, "%s was not removed, because the rule %q of the language models names it: remove that rule first", name, rule)
	}
	return nil
}

// findDeadRules returns health.Facts.DeadRules.
func (n *Node) findDeadRules(ctx context.Context) (dead []health.DeadRule) {
	settings, _ := n.gate.Settings().Get() // the gate reports settings that cannot be read
	for _, r := range n.gate.Settings().DeadRules(ctx, settings) {
		if r.IsRoute() {
			dead = append(dead, health.DeadRule{Kind: health.DeadRoute, Missing: r.Type})
		} else {
			dead = append(dead, health.DeadRule{Kind: health.DeadModelRule, Name: r.String()})
		}
	}
	known := n.selectors()
	known.Sources = sync.OnceValue(known.Sources)
	add := func(kind health.DeadRuleKind, name string, scope accessscope.Scope) {
		if missing := known.FindMissing(ctx, scope); len(missing) > 0 {
			dead = append(dead, health.DeadRule{Kind: kind, Name: name, Missing: strings.Join(missing, ", ")})
		}
	}
	scopes := n.auth.StoredScopes()
	for _, principal := range slices.Sorted(maps.Keys(scopes)) {
		add(health.DeadScope, principal, scopes[principal])
	}
	for _, f := range n.cfg.Folder {
		add(health.DeadConnection, folderSourcePrefix+f.Path, accessscope.Scope{Types: []string{f.Type}})
	}
	for _, k := range n.kinds {
		entries := n.secrets.List(k.Name)
		for _, name := range slices.Sorted(maps.Keys(entries)) {
			add(health.DeadConnection, k.Name+" "+name, selectorsOfConnection(entries[name]))
		}
	}
	return dead
}

// selectorsOfConnection returns the types and sources in the filter or the group scopes of a stored connection.
func selectorsOfConnection(stored []byte) accessscope.Scope {
	var entry struct {
		Types   []string `json:"types"` // of a webhook
		Setting struct {
			Types []string `json:"types"`
			Sees  string   `json:"sees"`
		} `json:"setting"`
	}
	_ = json.Unmarshal(stored, &entry) // the connection reports settings that cannot be read
	named := auth.Groups{Sees: entry.Setting.Sees}.Named()
	named.Types = slices.Concat(named.Types, entry.Types, entry.Setting.Types)
	return named
}
