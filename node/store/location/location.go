// Package location makes all nodes of a cluster use the same store for originals and records.
//
// The cluster state records the store. A bucket is identified by a marker object rather than by its URL, so that
// nodes may reach the bucket through different names or proxies, and a complete copy of the bucket can replace it.
// A node is refused if it joins with another store, or if its settings were changed to another store. A node whose
// settings are unchanged passes these checks, and reports a difference through Guard.Status. Package owner keeps other
// clusters out of the store.
package location

import (
	"fmt"
	"net/url"
	"strings"
)

// KindFiles is the kind of store that keeps objects in the nodes' data folders.
const KindFiles = "files"

// Location is the address of a store, as a node's configuration gives it. It holds no credentials.
type Location struct {
	Kind      string `json:"kind"`               // files, s3 or azure
	Endpoint  string `json:"endpoint,omitempty"` // S3: host and port; Azure: the URL of the container
	Bucket    string `json:"bucket,omitempty"`
	Prefix    string `json:"prefix,omitempty"`
	Region    string `json:"region,omitempty"`
	PlainHTTP bool   `json:"plain_http,omitempty"`
}

// Azure returns the location of the container at a URL. It drops the query, which may hold an access signature.
func Azure(containerURL string) Location {
	l := Location{Kind: "azure"}
	if u, err := url.Parse(containerURL); err == nil {
		l.Endpoint = u.Scheme + "://" + u.Host + strings.TrimSuffix(u.Path, "/")
	}
	return l
}

// IsBucket reports whether the store is an object store.
func (l Location) IsBucket() bool { return l.Kind != KindFiles }

// String describes the store as the object of "stores originals in".
func (l Location) String() string {
	switch l.Kind {
	case KindFiles:
		return "the data folder"
	case "azure":
		return "the Azure container " + l.Endpoint
	}
	return fmt.Sprintf("the S3 bucket %s at %s", strings.TrimSuffix(l.Bucket+"/"+l.Prefix, "/"), l.Endpoint)
}

// Settings returns the configuration that selects the store, in one line.
func (l Location) Settings() string {
	switch l.Kind {
	case KindFiles:
		return `blob.kind = "files"`
	case "azure":
		return fmt.Sprintf(`blob.kind = "azure", blob.azure.url = %q and the access key`, l.Endpoint)
	}
	text := fmt.Sprintf(`blob.kind = "s3", blob.s3.endpoint = %q, blob.s3.bucket = %q`, l.Endpoint, l.Bucket)
	if l.Prefix != "" {
		text += fmt.Sprintf(", blob.s3.prefix = %q", l.Prefix)
	}
	if l.Region != "" {
		text += fmt.Sprintf(", blob.s3.region = %q", l.Region)
	}
	if l.PlainHTTP {
		text += ", blob.s3.plain_http = true"
	}
	return text + " and the access keys"
}

// sameAddress reports whether two locations name a store in the same way.
func (l Location) sameAddress(other Location) bool {
	return l.Kind == other.Kind && l.Endpoint == other.Endpoint && l.Bucket == other.Bucket && l.Prefix == other.Prefix
}

// Record is the cluster's entry about its store.
type Record struct {
	Location
	// ID is random, and names the marker object of a bucket.
	ID string `json:"id"`
	// Replaced is the ID of the previous store, if an administrator replaced that store with blob.replaces.
	Replaced string `json:"replaced,omitempty"`
}

// MarkerPrefix begins the key of the object that identifies a bucket; a Record's ID follows. Backups of every release
// omit keys below "check/", so a restore never copies a marker into another store.
const MarkerPrefix = "check/store-"

func (r Record) markerKey() string { return MarkerPrefix + r.ID }
