package admin

import (
	"strings"

	"github.com/recto-edge/recto/node/auth"
)

// parseRole returns the API's name of a role. It also accepts the name that the web interface shows, such as "Device".
func parseRole(name string) (string, error) {
	role := auth.Role(strings.ToLower(name))
	if role == "device" {
		role = auth.Station
	}
	return string(role), role.Validate()
}
