// Package filing writes each finished document to a folder or an S3 bucket, as a searchable PDF and a short result. It
// keeps those files in step with the document, and leaves a notice for a receiver that has collected them.
//
// What was filed under which name is recorded in a ledger at the destination; see node/connect/DESIGN.md. Recto's own state holds only
// a position in the document log and document IDs, so it neither grows nor has anything to erase.
package filing

import (
	"context"
	"embed"
	"encoding/json"
	"maps"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json *.html
var texts embed.FS

const defaultPattern = "{type}/{received} {file}"

// Kind is the connection kind for filing.
var Kind = newKind()

var named = connect.Named[Filing]{
	Name: connect.FilingKind, Summary: "write finished documents to a folder or bucket, as searchable PDF and JSON", Texts: texts,
	Listing: connect.Listing{Group: connect.Outputs, Icon: "folder", Manual: "reference/outputs.md#filing"},
	Fields: []connect.Field{
		{Name: "address", Example: "/mnt/dms", Form: connect.Text, About: "folder or bucket URL"},
		{
			Name: "pattern", Flag: "name", Example: "{patient}/{date} {number}", Form: connect.Text,
			About: "pattern of the file names, with fields in braces (default: " + defaultPattern + ")",
		},
		{Name: "types", Flag: "type", Form: connect.List, Control: connect.TypeChoices, About: "only documents of these comma-separated types"},
		{Name: "existing", Form: connect.Switch, About: "also file the documents that are already finished"},
		{
			Name: "leave_files", Form: connect.Switch, Fold: "more",
			About: "change the address although the files stay at the former one, where they follow no correction or erasure",
		},
		{Name: "access_key", Example: "recto", Form: connect.Text, Fold: "bucket", About: "access key ID for the bucket"},
		{Name: "secret", Form: connect.Secret, Fold: "bucket", About: "secret access key for the bucket"},
		{
			Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network",
			About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16",
		},
		{
			Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network",
			About: "certificate (PEM) of the server's certificate authority",
		},
	},
	Actions: actions, Template: "filing", ExtendPage: addHeldLists,
	Prepare: func(updated, _ Filing) Filing {
		updated.isLeaving, updated.LeaveFiles = updated.LeaveFiles, false
		return updated
	},
	CheckOnNode:   checkOnNode,
	TestWithState: testWithState,
	Awaits:        awaits,
	Figures: map[string]string{
		"failed": "Documents that cannot be filed and are being retried.",
		"held":   "Documents whose files are newer than a restored backup, and await a decision.",
	},
	Measure: func(state json.RawMessage) map[string]float64 {
		p := decodeProgress(state)
		return map[string]float64{"failed": float64(len(p.Failed)), "held": float64(len(p.Held))}
	},
}

// Filing holds the settings of one filing.
type Filing struct {
	Address string `json:"address"` // an absolute path, or https://SERVER/BUCKET/PREFIX
	// Pattern names the files; see package filename.
	Pattern string `json:"pattern,omitempty"`
	// Types lists the document types to file. Empty: all.
	Types []string `json:"types,omitempty"`
	// Existing also files the documents that were finished before the filing or their type was added.
	Existing  bool   `json:"existing,omitempty"`
	AccessKey string `json:"access_key,omitempty"`
	Secret    string `json:"secret,omitempty"`
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the server's certificate authority.
	Trust string `json:"trust,omitempty"`
	// LeaveFiles confirms a change of the address. It is not stored; isLeaving has its value while the change is checked.
	LeaveFiles bool `json:"leave_files,omitempty"`
	isLeaving  bool
}

// DisplayAddress implements connect.System.
func (s Filing) DisplayAddress() string { return s.Address }

func (s Filing) target() outbound.Target { return outbound.Target{Private: s.Private, CA: s.Trust} }

func (s Filing) selectsType(name string) bool {
	return len(s.Types) == 0 || slices.Contains(s.Types, name)
}

// Check implements connect.System.
func (s Filing) Check() error {
	u, err := url.Parse(s.Address)
	isBucket := err == nil && (u.Scheme == "https" || u.Scheme == "http")
	switch {
	case !isBucket && (!filepath.IsAbs(s.Address) || filepath.Clean(s.Address) == "/"),
		isBucket && (u.Host == "" || u.User != nil || strings.Trim(u.Path, "/") == ""):
		return doc.Errorf(doc.Invalid, "invalid address: use a folder like /mnt/dms, or a bucket like https://minio.example:9000/dms/inbox/")
	case isBucket && u.Scheme == "http" && len(s.Private) == 0:
		return outbound.PrivateAddressRequired("http works only inside your network: use https, or also enter the server's IP address")
	}
	return s.target().Check()
}

// checkOnNode returns Invalid if the named filing has an unknown type or field, or a destination that is used otherwise.
// It returns Conflict while another node cannot file documents.
func checkOnNode(site connect.Site, name string, all map[string]Filing) error {
	if site.CheckUpgraded != nil {
		if err := site.CheckUpgraded(); err != nil { // as the leader, that node would file nothing, and report no problem
			return err
		}
	}
	s := all[name]
	for _, t := range s.Types {
		if !site.KnownType(t) {
			return doc.Errorf(doc.Invalid, "there is no document type %q", t)
		}
	}
	types, err := site.Types(context.Background())
	if err != nil {
		return err
	}
	if _, err := parsePattern(s.pattern(), types); err != nil {
		return err
	}
	if err := s.checkFields(types); err != nil {
		return doc.Errorf(doc.Invalid, "%w", err)
	}
	if reservedFolder.MatchString(s.Pattern) {
		return doc.Errorf(doc.Invalid, "the file name pattern begins with a folder that Recto uses itself: choose another folder")
	}
	stored := connect.StoredSettings[Filing](site.State, connect.FilingKind)
	for _, other := range slices.Sorted(maps.Keys(stored)) {
		if address := stored[other].Address; other != name && address != "" && connect.Location(address) == connect.Location(s.Address) {
			return doc.Errorf(doc.Invalid, "the filing %s already writes there: choose another folder, or a subfolder", other)
		}
	}
	if err := s.checkOverlap(site); err != nil {
		return err
	}
	return s.checkMove(site, name)
}

// checkMove returns Conflict if s would abandon the files of the named filing, and nobody has confirmed that.
func (s Filing) checkMove(site connect.Site, name string) error {
	former, err := connect.StoredSystem[Filing](site.State, connect.FilingKind, name)
	address := former.Setting.Address
	wasAdopted := err == nil && decodeProgress(former.State).Address == filepath.Clean(address)
	if !wasAdopted || s.isLeaving || connect.Location(address) == connect.Location(s.Address) {
		return nil
	}
	isUsed := func(s Filing) (bool, error) {
		ctx, cancel := context.WithTimeout(context.Background(), noteTimeout)
		defer cancel()
		d, err := s.destination(ownerName(site, name))
		if err != nil {
			return false, err
		}
		return d.isUsed(ctx)
	}
	if isMoved, _ := isUsed(s); isMoved {
		return nil
	}
	if hasFiles, err := isUsed(former.Setting); !hasFiles && err == nil {
		return nil
	}
	return doc.Errorf(doc.Conflict, "the files in %s would no longer follow corrections and erasures: "+
		"pause the filing and move them with the folder .recto, or confirm that they stay, under More settings or with --leave-files", address)
}

// checkOverlap returns Invalid if a file name could lead into the data folder, or to where Recto imports files.
func (s Filing) checkOverlap(site connect.Site) error {
	location := connect.Location(s.Address)
	overlaps := func(other string) bool { return connect.IsWithin(location, other) || connect.IsWithin(other, location) }
	if data := site.Deliver.DataFolder; data != "" && overlaps(connect.ResolvePath(data)) {
		return doc.Errorf(doc.Invalid, "documents cannot be filed in or above the data folder %s: choose another folder", data)
	}
	inputs := site.WatchedFolders()
	for _, c := range site.How() {
		if c.Kind == doc.KindBucket && c.At != "" {
			inputs = append(inputs, connect.Location(c.At))
		}
	}
	if i := slices.IndexFunc(inputs, overlaps); i >= 0 {
		return doc.Errorf(doc.Invalid, "documents cannot be filed in or above %s, from where Recto imports files: choose another folder", inputs[i])
	}
	return nil
}

// Test implements connect.System for a destination that is not in use yet.
func (s Filing) Test(ctx context.Context) error { return s.test(ctx, "") }

// testWithState tests a destination. One that is in use must have its marker, or nothing is written.
func testWithState(ctx context.Context, site connect.Site, system connect.SystemState[Filing]) error {
	if decodeProgress(system.State).Address != filepath.Clean(system.Setting.Address) {
		return system.Setting.Test(ctx)
	}
	return system.Setting.test(ctx, ownerName(site, system.Name))
}

func (s Filing) test(ctx context.Context, owner string) error {
	d, err := s.destination(owner)
	if err != nil {
		return err
	}
	return d.use(ctx, func(l ledger) error { return l.test(ctx) })
}

// ownerName returns the content of the marker of the named filing.
func ownerName(site connect.Site, name string) string { return site.Cluster.ID() + "/" + name }
