package api_test

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/core"
)

func init() { api.NewServer = core.NewServer }
