// Package pagenumbers measures the check of printed page numbers on real documents. Run it with make bench NAME=page-numbers.
package pagenumbers
