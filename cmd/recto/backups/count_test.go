package backups

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
)

func TestNewDocumentsAreCountedOverAllFiles(t *testing.T) {
	t.Parallel()
	if text := formatRestored(client.Restored{Documents: 204, Returned: 0}, false, 4); !strings.Contains(text, "200 of them new") {
		t.Errorf("got %q", text)
	}
}
