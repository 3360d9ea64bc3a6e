package client

import (
	"errors"
	"net/url"
	"syscall"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestUnreachableNamesTheCauseOnceAndANextStep(t *testing.T) {
	t.Parallel()
	err := unreachable("127.0.0.1:8480", &url.Error{Op: "Get", URL: "http://127.0.0.1:8480/readyz", Err: syscall.ECONNREFUSED})
	const want = "cannot reach the node at 127.0.0.1:8480 (connection refused): check the address, and that Recto is running there"
	if err.Error() != want {
		t.Errorf("got %q, want %q", err, want)
	}
	if !errors.Is(err, syscall.ECONNREFUSED) || doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("%v has lost its cause or its code", err)
	}
}
