package blob

import (
	"net/http"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
)

// Google lists versions in a form of its own. Who erases a document there learns what is left to do.
func TestStays_AtGoogle(t *testing.T) {
	t.Parallel()
	s := &S3{bucket: "papers", cfg: S3Config{Endpoint: "storage.googleapis.com", Prefix: "recto/"}}
	err := s.versionsRemainError("originals/ab", permListVersions, minio.ErrorResponse{StatusCode: http.StatusBadRequest, Code: "InvalidArgument", Message: "unrecognized option:Marker"})
	if doc.CodeOf(err) != doc.Forbidden || !strings.Contains(err.Error(), "gs://papers/recto/originals/ab") {
		t.Errorf("got %v", err)
	}
}
