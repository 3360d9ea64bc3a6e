package e2e_test

import (
	"testing"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

func TestMain(m *testing.M) {
	defer browser.Close()
	m.Run()
}
