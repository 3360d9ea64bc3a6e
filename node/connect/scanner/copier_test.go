package scanner

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

// copier is a scanner with a feeder and a glass, which speaks eSCL, and which can have the faults of real ones. That
// it speaks as real ones do is proven by a client that others wrote: see TestCopier_IsUnderstoodByOthers.
type copier struct {
	*httptest.Server
	t *testing.T

	model    string
	noGlass  bool
	noDouble bool
	location string        // what stands before the path of a job
	host     string        // that a job must name
	notReady int           // how often each page is not ready at first
	code     int           // and how it says so
	end      int           // how it says that there are no more pages; 0: 404
	hurry    time.Duration // who asks for the next page sooner is told that there is none
	jam      int           // at this page
	cut      int           // this page breaks off
	late     int           // this page is answered with 404 once
	quits    int           // the job ends before this page, with paper in the feeder
	mute     bool          // status requests fail
	blind    bool          // it always reports an empty feeder
	keeps    bool          // it counts as wrong to delete a job that is over

	mu     sync.Mutex
	paper  int // in the feeder
	job    ticket
	number int
	given  int // pages of the job
	asked  int // for the next one
	last   time.Time
	over   bool
	wrong  []string
}

// ticket is what a client asked for.
type ticket struct {
	Source string `xml:"InputSource"`
	Mode   string `xml:"ColorMode"`
	DPI    int    `xml:"XResolution"`
	Duplex bool   `xml:"Duplex"`
	Width  int    `xml:"ScanRegions>ScanRegion>Width"`
	Height int    `xml:"ScanRegions>ScanRegion>Height"`
}

// NewCopier gives the address of one with paper in its feeder, for tests of a whole node, and a way to put more in.
func NewCopier(t *testing.T, paper int) (address string, more func(paper int)) {
	t.Helper()
	c := newCopier(t, &copier{paper: paper, noDouble: true, model: "Test copier"})
	return c.URL, func(paper int) {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.paper = paper
	}
}

func newCopier(t *testing.T, c *copier) *copier {
	t.Helper()
	c.t = t
	mux := http.NewServeMux()
	mux.HandleFunc("GET /eSCL/ScannerCapabilities", c.capabilities)
	mux.HandleFunc("GET /eSCL/ScannerStatus", c.status)
	mux.HandleFunc("POST /eSCL/ScanJobs", c.begin)
	mux.HandleFunc("GET /eSCL/ScanJobs/{job}/NextDocument", c.next)
	mux.HandleFunc("DELETE /eSCL/ScanJobs/{job}", c.delete)
	c.Server = httptest.NewServer(mux)
	t.Cleanup(c.Close)
	return c
}

const profile = `<scan:SettingProfiles><scan:SettingProfile><scan:ColorModes><scan:ColorMode>Grayscale8</scan:ColorMode><scan:ColorMode>RGB24</scan:ColorMode></scan:ColorModes>
<scan:DocumentFormats><pwg:DocumentFormat>image/jpeg</pwg:DocumentFormat><scan:DocumentFormatExt>image/jpeg</scan:DocumentFormatExt></scan:DocumentFormats>
<scan:SupportedResolutions><scan:DiscreteResolutions><scan:DiscreteResolution><scan:XResolution>75</scan:XResolution><scan:YResolution>75</scan:YResolution></scan:DiscreteResolution>
<scan:DiscreteResolution><scan:XResolution>300</scan:XResolution><scan:YResolution>300</scan:YResolution></scan:DiscreteResolution></scan:DiscreteResolutions></scan:SupportedResolutions></scan:SettingProfile></scan:SettingProfiles>`

func (c *copier) capabilities(w http.ResponseWriter, _ *http.Request) {
	part := func(name string) string {
		return "<scan:" + name + "><scan:MinWidth>16</scan:MinWidth><scan:MaxWidth>2550</scan:MaxWidth><scan:MinHeight>16</scan:MinHeight><scan:MaxHeight>3508</scan:MaxHeight>" + profile + "</scan:" + name + ">"
	}
	w.Header().Set("Content-Type", "text/xml")
	fmt.Fprintf(w, `<?xml version="1.0" encoding="UTF-8"?><scan:ScannerCapabilities xmlns:pwg="http://www.pwg.org/schemas/2010/12/sm" xmlns:scan="http://schemas.hp.com/imaging/escl/2011/05/03"><pwg:Version>2.6</pwg:Version><pwg:MakeAndModel>%s</pwg:MakeAndModel>`, c.model)
	if !c.noGlass {
		fmt.Fprint(w, "<scan:Platen>"+part("PlatenInputCaps")+"</scan:Platen>")
	}
	fmt.Fprint(w, "<scan:Adf>"+part("AdfSimplexInputCaps"))
	if !c.noDouble {
		fmt.Fprint(w, part("AdfDuplexInputCaps"))
	}
	fmt.Fprint(w, "</scan:Adf></scan:ScannerCapabilities>")
}

func (c *copier) status(w http.ResponseWriter, _ *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mute {
		w.WriteHeader(http.StatusInternalServerError)
		return
	}
	state, feeder := "Idle", "ScannerAdfLoaded"
	if c.number > 0 && !c.over {
		state = "Processing"
	}
	switch {
	case c.jam > 0 && c.given == c.jam-1 && c.number > 0:
		feeder = "ScannerAdfJam"
	case c.paper == 0, c.blind, c.hurry > 0 && time.Since(c.last) < c.hurry:
		feeder = "ScannerAdfEmpty"
	}
	w.Header().Set("Content-Type", "text/xml")
	fmt.Fprintf(w, `<?xml version="1.0" encoding="UTF-8"?><scan:ScannerStatus xmlns:pwg="http://www.pwg.org/schemas/2010/12/sm" xmlns:scan="http://schemas.hp.com/imaging/escl/2011/05/03"><pwg:Version>2.6</pwg:Version><pwg:State>%s</pwg:State><scan:AdfState>%s</scan:AdfState></scan:ScannerStatus>`, state, feeder)
}

func (c *copier) begin(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.host != "" && !strings.HasPrefix(r.Host, c.host) {
		c.wrong = append(c.wrong, "a job for the host "+r.Host)
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	c.job = ticket{}
	if err := xml.NewDecoder(r.Body).Decode(&c.job); err != nil || c.job.Duplex && c.noDouble || c.job.Source == "Feeder" && c.paper == 0 {
		c.wrong = append(c.wrong, fmt.Sprintf("it hangs now, after %+v %v", c.job, err))
		w.WriteHeader(http.StatusInternalServerError)
		return
	}
	c.number, c.given, c.asked, c.over = c.number+1, 0, 0, false
	location := c.location
	if location == "" {
		location = c.URL
	}
	w.Header().Set("Location", fmt.Sprintf("%s/eSCL/ScanJobs/%d", location, c.number))
	w.WriteHeader(http.StatusCreated)
}

func (c *copier) next(w http.ResponseWriter, _ *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	left := c.paper
	if c.job.Source == "Platen" {
		left = 1 - c.given
	}
	switch c.asked++; {
	case left == 0, c.given == c.quits-1:
		c.over = true
		w.WriteHeader(max(c.end, http.StatusNotFound))
		return
	case c.jam > 0 && c.given == c.jam-1:
		w.WriteHeader(http.StatusConflict)
		return
	case c.given == c.late-1 && c.asked == 1:
		w.WriteHeader(http.StatusNotFound)
		return
	case c.asked <= c.notReady:
		w.WriteHeader(c.code)
		return
	case c.hurry > 0 && time.Since(c.last) < c.hurry:
		w.WriteHeader(http.StatusNotFound)
		return
	}
	c.asked = 0
	c.given++
	if c.job.Source != "Platen" {
		c.paper--
	}
	page := picture(c.number, c.given, c.job)
	w.Header().Set("Content-Type", "image/jpeg")
	if c.cut == c.given {
		w.Header().Set("Content-Length", fmt.Sprint(len(page)))
		page = page[:len(page)/2]
	}
	time.Sleep(4 * c.hurry) // scanning takes longer than the rest after it
	c.last = time.Now()
	_, _ = w.Write(page) // who hangs up has a reason
}

func (c *copier) delete(http.ResponseWriter, *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.over && c.keeps {
		c.wrong = append(c.wrong, "a job that was over is deleted")
	}
	c.over = true
}

// picture is a page whose width tells its number, and whose grey tells its pass.
func picture(pass, number int, job ticket) []byte {
	area := image.Rect(0, 0, job.Width*job.DPI/300/10+number, job.Height*job.DPI/300/10)
	var img image.Image
	if job.Mode == "RGB24" {
		rgb := image.NewRGBA(area)
		for i := range rgb.Pix {
			rgb.Pix[i] = uint8(200 + pass)
		}
		img = rgb
	} else {
		grey := image.NewGray(area)
		for i := range grey.Pix {
			grey.Pix[i] = color.Gray{Y: uint8(200 + pass)}.Y
		}
		img = grey
	}
	var out bytes.Buffer
	if err := jpeg.Encode(&out, img, nil); err != nil {
		panic(err) // into memory
	}
	return out.Bytes()
}
