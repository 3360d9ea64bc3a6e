package main

import (
	"testing"

	"github.com/recto-edge/recto/internal/ocrcache"
)

func TestMain(m *testing.M) {
	ocrcache.Enable()
	m.Run()
}
