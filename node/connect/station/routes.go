package station

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
)

// StationsView is the API's overview of uploads from scanners and copiers (stations): the enabled protocols, the
// configured devices and the most recent upload attempts.
type StationsView struct {
	// Ways lists the enabled protocols and their ports.
	Ways     []ProtocolPort     `json:"ways"`
	Stations []auth.StationView `json:"stations"`
	Latest   []UploadAttempt    `json:"latest"` // on the responding node, newest first
}

// ProtocolPort is an enabled delivery protocol and its port.
type ProtocolPort struct {
	Name string `json:"name"` // smtp, sftp or ftp
	Port int    `json:"port"` // 0 if the server is not listening
}

// NewPassword holds a station's new credentials. The password is shown only once.
type NewPassword struct {
	Login    string `json:"login"`
	Password string `json:"password"`
}

// Routes returns the pages and API routes for setting up scanners and copiers and for checking their uploads.
func (s *Stations) Routes() []api.Route {
	const base = "/api/v1/stations"
	return append(s.pageRoutes(), []api.Route{
		{Method: "GET", Path: base, Perm: auth.Maintain, Summary: "List scan stations and their upload protocols", Answer: StationsView{}, Handle: func(r *api.Request) error {
			v, err := s.view()
			if err != nil {
				return err
			}
			return r.JSON(v)
		}},
		{Method: "POST", Path: base + "/:key/password", Perm: auth.Keys, Action: "station.password", Summary: "Reset a scan station's password", Answer: NewPassword{}, Handle: func(r *api.Request) error {
			key, err := r.Param("key")
			if err != nil {
				return err
			}
			login, password, err := s.site.Deliver.Auth.IssueStationLogin(r.Context(), key, nil)
			if err != nil {
				return err
			}
			return r.JSON(NewPassword{login, password})
		}},
	}...)
}

// view returns the enabled protocols, the stations and the most recent deliveries.
func (s *Stations) view() (v StationsView, err error) {
	v.Ways = []ProtocolPort{}
	for _, w := range s.enabledServers() {
		v.Ways = append(v.Ways, ProtocolPort{w.name, w.port()})
	}
	v.Latest = s.latest.all()
	v.Stations, err = s.site.Deliver.Auth.Stations()
	return v, err
}
