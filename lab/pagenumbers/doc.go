// Package pagenumbers measures the check of printed page numbers on real documents. It has only tests.
package pagenumbers
