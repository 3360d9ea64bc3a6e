package migrate

// FormerIndexBuckets names the buckets of the document index that only earlier releases maintain. A rebuild deletes them,
// because an erasure would not reach the supplier names in their keys.
func FormerIndexBuckets() [][]byte { return [][]byte{[]byte("places")} }
