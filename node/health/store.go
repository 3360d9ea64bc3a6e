package health

import (
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// checkStore checks that a reachable node uses the cluster's store and finds the originals there.
func (l *problemList) checkStore(node *doc.Node, f Facts) {
	switch facts := f.Nodes[node.ID]; {
	case facts.NewOwner != "":
		l.add(Integrity, Critical, "store_taken_over", node, "%s accepts no documents and erases nothing, because another cluster (%s) has "+
			"taken over %s: stop this cluster. If the takeover was a mistake, stop the other cluster, set blob.take_over to %s and restart the node.",
			node.Name, facts.NewOwner, facts.Store, facts.NewOwnerID)
	case facts.ClusterStore != "" && facts.ClusterStore == facts.Store:
		l.add(Integrity, Critical, "store_mismatch", node, "%s does not find the object check/store-%s in %s, so the bucket was emptied "+
			"or the address leads to another server: correct that. If only this object was deleted, set blob.replaces to %s and restart the node.",
			node.Name, facts.ClusterStoreID, facts.Store, facts.ClusterStoreID)
	case facts.ClusterStore != "" && facts.Bucket:
		l.add(Integrity, Critical, "store_mismatch", node, "%s stores originals in %s, but the cluster stores them in %s, so downloads fail "+
			"and backups are incomplete: copy the node's objects to the cluster's store, give the node the cluster's [blob] settings and restart it.",
			node.Name, facts.Store, facts.ClusterStore)
	case facts.ClusterStore != "":
		l.add(Integrity, Critical, "store_mismatch", node, "%s stores originals in its data folder, but the cluster stores them in %s, so "+
			"downloads fail and backups are incomplete: give the node the cluster's [blob] settings and restart it. It then uploads its files.",
			node.Name, facts.ClusterStore)
	case facts.MissingOriginals > 0 && f.Cluster.Copies.Damaged == 0: // damaged files are set aside, and have their own problem
		l.add(Integrity, Critical, "originals_missing", node, "%s cannot find the originals of some documents (at least %d), which its log "+
			"names: restore them from a backup, or upload the files again.", node.Name, facts.MissingOriginals).grace = copyGrace
	}
}

// checkErasure reports that erasure is suspended because legal holds may be missing, or that erasures cannot
// complete.
func (l *problemList) checkErasure(f Facts) {
	switch {
	case f.HoldsMissing:
		l.add(Integrity, Warning, "erasure_suspended", nil, "Erasure is suspended, because this cluster took over its store without the former "+
			"owner's legal holds: restore a backup of that cluster, or waive the missing holds under Settings, Retention or with recto retention waive-holds.")
	case f.FolderCopied:
		l.add(Integrity, Warning, "erasure_suspended", nil, "Erasure is suspended, because the data folder is a copy and may lack legal holds. "+
			"If the original node still runs, stop this one. Otherwise waive the missing holds under Settings, Retention or with recto retention waive-holds.")
	case f.Erasures.Blocked > 0:
		l.add(Integrity, Warning, "erasure_blocked", nil, "Some erasures (%d) are not complete: %s", f.Erasures.Blocked, f.Erasures.Cause)
	}
}

// notes returns the facts that an administrator should know, although they are no problems.
func notes(f Facts) (out []string) {
	if f.Erasures.Locked > 0 {
		out = append(out, fmt.Sprintf("The bucket locks objects of erased documents (%d). Recto deletes them as the locks end, the last on %s UTC.",
			f.Erasures.Locked, f.Erasures.Until.UTC().Format(time.DateTime)))
	}
	if f.Mislisted > 0 {
		out = append(out, fmt.Sprintf("Before the upgrade, the proof of erasure listed replaced documents (%d) that were still stored. "+
			"Download the proof again. Automatic erasure now covers them, and recto ls --role replaced lists those that remain.", f.Mislisted))
	}
	return out
}
