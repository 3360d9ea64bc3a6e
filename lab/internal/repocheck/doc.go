// Package repocheck holds the tests that enforce the repository's rules: the layers of docs/architecture.md, the one
// owner of each library and decision, the sizes of files and functions, and working links.
//
// The tests only parse the source code, and import none of the product, so they run in seconds.
package repocheck
