package scanner

import (
	"encoding/xml"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
)

// cannedScanner is an HTTP transport that accepts every job and returns a fixed status. It uses no network.
type cannedScanner struct{ status, location string }

func (s cannedScanner) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodPost {
		return &http.Response{StatusCode: http.StatusCreated, Header: http.Header{"Location": {s.location}}, Body: http.NoBody}, nil
	}
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(s.status))}, nil
}

// FuzzESCL checks that any capabilities yield usable scan settings, and that a job stays on the scanner's host.
func FuzzESCL(f *testing.F) {
	const status = `<ScannerStatus><State>Idle</State><AdfState>ScannerAdfLoaded</AdfState>` +
		`<Jobs><JobInfo><JobUri>/eSCL/ScanJobs/1</JobUri><JobState>Aborted</JobState></JobInfo></Jobs></ScannerStatus>`
	for _, n := range []string{"300", "2.4e2", "0", "-300", "high"} {
		source := `<MaxWidth>` + n + `</MaxWidth><MaxHeight>4200</MaxHeight><SettingProfiles><SettingProfile><ColorModes><ColorMode>RGB24</ColorMode></ColorModes>` +
			`<SupportedResolutions><DiscreteResolutions><DiscreteResolution><XResolution>` + n + `</XResolution></DiscreteResolution></DiscreteResolutions>` +
			`</SupportedResolutions></SettingProfile></SettingProfiles>`
		f.Add(`<Caps><MakeAndModel>EPSON X</MakeAndModel><Platen><PlatenInputCaps>`+source+`</PlatenInputCaps></Platen><Adf><AdfDuplexInputCaps/></Adf></Caps>`,
			status, "http://other.invalid//eSCL/ScanJobs/1")
	}
	f.Fuzz(func(t *testing.T, capabilitiesXML, status, location string) {
		base := &url.URL{Scheme: "http", Host: "scanner.invalid", Path: "/eSCL"}
		d := &esclClient{base: base, client: &http.Client{Transport: cannedScanner{status, location}}}
		if decodeXML(strings.NewReader(capabilitiesXML), &d.capabilities) != nil {
			return
		}
		for _, source := range d.sourceNames() {
			options := scanOptions{From: source, DPI: 300, Whole: true}
			var settings ticket
			if err := xml.Unmarshal([]byte(d.scanSettingsXML(options)), &settings); err != nil || settings.DPI < 1 || settings.Width < 0 || settings.Height < 0 {
				t.Fatalf("invalid scan settings %+v: %v", settings, err)
			}
			job, err := d.createJob(t.Context(), options)
			if err != nil {
				continue
			}
			if job.Scheme != base.Scheme || job.Host != base.Host || job.User != nil {
				t.Fatalf("the job %s is not on the scanner", job)
			}
			if s := d.fetchStatus(t.Context()); s.jobAborted(job) && s.feederEmpty() {
				t.Fatalf("a job with an empty feeder counts as aborted: %+v", s)
			}
		}
	})
}
